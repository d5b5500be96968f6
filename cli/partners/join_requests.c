/* SPDX-License-Identifier: Apache-2.0 */
#include "join_requests.h"

#include "../report.h"
#include "../write/admission.h"
#include "join_link.h"
#include "protocol/reading/ascii.h"
#include "store/acts/successors.h"
#include "store/teams/grants.h"
#include "store/view_rules.h"
#include "workflow/partners/joining.h"

#include <ctype.h>
#include <termios.h>
#include <unistd.h>

struct request {
    struct store_admission admission; /* Its name is the one below. */
    char name[ASSAY_NAME_MAX + 1];
    char fingerprint[PARTNERS_FINGERPRINT_SIZE];
};

/* The node has checked the signature. A stranger has chosen the name. If it is
 * not one short line, the role is used as the name. */
static void read_request(const json_t *kept, struct request *request)
{
    const struct assay_bytes text = fmt_doc_text(kept, "text");
    json_t *said = json_loadb((const char *)text.data, text.len, 0, NULL);
    const char *name = json_string_value(json_object_get(said, "name"));
    struct store_admission *admission = &request->admission;

    *admission = (struct store_admission){
        .role = assay_role_by_name(fmt_doc_text(kept, "role"))};
    (void)fmt_doc_id(kept, "key", ASSAY_ID_KEY, admission->key.bytes);
    if (!cli_join_is_name(name)) {
        name = assay_role_name(admission->role);
    }
    (void)snprintf(request->name, sizeof(request->name), "%s", name);
    admission->name = assay_bytes_of(request->name);
    partners_join_fingerprint(&admission->key, request->fingerprint);
    json_decref(said);
}

/* The grant with which a key signs in a role, or since it had that role. */
static const struct assay_authority *
find_in_role(struct store_view *view, const struct assay_id *team,
             const struct store_admission *admission)
{
    const struct store_log_query query = {team, &admission->key};
    const struct assay_authority *found = NULL;
    const struct assay_authority *next = NULL;
    uint64_t after = 0;

    while (store_view_next_signer(view, &query, &after, &next) == ASSAY_OK) {
        found = next->role == admission->role ? next : found;
    }
    return store_successor_latest(view, found);
}

static enum cli_exit refuse_role(struct cli_context *context,
                                 const struct assay_authority *member,
                                 const struct store_admission *admission)
{
    const char *role = assay_role_name(member->role);

    cli_report("%.*s is a member already, as %s, and an invitation changes no "
               "role. To add their computer on those terms, give --confirm "
               "with --role %s. To admit them as %s:",
               (int)admission->name.len, (const char *)admission->name.data,
               role, role, assay_role_name(admission->role));
    const enum cli_exit code =
        cli_admission_suggest(context, &member->team, admission);

    return code == CLI_DONE ? CLI_REFUSED : code;
}

/* A member who asks for another device keeps their terms. */
static enum cli_exit find_terms(struct cli_context *context,
                                const struct assay_id *team,
                                struct store_admission *admission)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code != CLI_DONE) {
        return code;
    }
    const struct assay_authority *member =
        store_team_newest_grant(view, team, &admission->key);
    const struct assay_authority *in_role = find_in_role(view, team, admission);

    if (in_role != NULL) {
        admission->is_for_device = true;
        admission->role = in_role->role;
        admission->signoffs = in_role->signoffs;
    } else {
        code = cli_context_err(
            context, cli_admission_signoffs(view, team, &admission->signoffs));
    }
    if (code == CLI_DONE && member != NULL && in_role == NULL) {
        code = refuse_role(context, member, admission);
    }
    store_view_end(view);
    return code;
}

static enum cli_exit admit(struct cli_context *context, struct cli_signer *root,
                           struct request *request)
{
    struct store_admission *admission = &request->admission;
    enum cli_exit code = cli_signer_unlock(context, root);

    if (code == CLI_DONE) {
        code =
            cli_team_act_sign(&(struct cli_team_act){.context = context,
                                                     .signer = *root,
                                                     .plan = cli_admission_plan,
                                                     .request = admission});
    }
    if (code == CLI_DONE) {
        cli_note("%s is admitted as %s, and their verdicts need %s. "
                 "Keep your node running, so that their drafts reach you.",
                 request->name, assay_role_name(admission->role),
                 cli_admission_needs(admission->signoffs).text);
    }
    return code;
}

static enum cli_exit decline(struct cli_context *context,
                             const struct assay_id *team,
                             const struct assay_key *key)
{
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_batch(context, &batch);

    if (code == CLI_DONE) {
        code = cli_context_err(context, partners_join_close(batch, team, key));
    }
    code = cli_context_batch_end(context, batch, code);
    if (code != CLI_DONE) {
        return code;
    }
    cli_note("The request is declined. If the characters differed, somebody "
             "else has used the link. For a new one: assay team invite");
    return CLI_NO;
}

/* Either answer uses up the link, so it has to be a clear one. */
static enum cli_exit take_answer(struct cli_context *context,
                                 struct cli_signer *root,
                                 struct request *request)
{
    char line[64];

    do {
        (void)fputs("Does their screen show the same (y/n)? ", stderr);
        const struct assay_bytes answer =
            assay_ascii_trim(assay_bytes_of(fgets(line, sizeof(line), stdin)));

        if (assay_ascii_is(answer, "y") || assay_ascii_is(answer, "yes")) {
            return admit(context, root, request);
        }
        if (assay_ascii_is(answer, "n") || assay_ascii_is(answer, "no")) {
            return decline(context, &root->team, &request->admission.key);
        }
    } while (!feof(stdin) && !ferror(stdin));
    cli_note("\nThe request still waits.");
    return CLI_NO;
}

static enum cli_exit ask(struct cli_context *context, struct cli_signer *root,
                         const json_t *kept)
{
    struct request request;
    const struct store_admission *admission = &request.admission;

    read_request(kept, &request);
    const enum cli_exit code =
        find_terms(context, &root->team, &request.admission);

    if (code != CLI_DONE) {
        return code;
    }
    /* Discard input that was typed before the characters appeared. */
    (void)tcflush(STDIN_FILENO, TCIFLUSH);
    cli_note(
        "%s asks to %s as %s, whose verdicts need %s. Anybody with "
        "the link can give any name, so compare these characters with them, in "
        "person or by phone. Ctrl-C leaves the request for later.\n\n    %s\n",
        request.name, admission->is_for_device ? "add a device" : "join",
        assay_role_name(admission->role),
        cli_admission_needs(admission->signoffs).text, request.fingerprint);
    return take_answer(context, root, &request);
}

/* Spaces, hyphens and capitals don't count. */
static bool is_same_fingerprint(const char *typed, const char *fingerprint)
{
    for (;; typed++, fingerprint++) {
        typed += strspn(typed, " -");
        fingerprint += strspn(fingerprint, " ");
        if (tolower((unsigned char)*typed) != *fingerprint) {
            return false;
        }
        if (*typed == '\0') {
            return true;
        }
    }
}

static enum cli_exit find_request(const json_t *requests, const char *typed,
                                  struct request *request)
{
    for (size_t i = 0; i < json_array_size(requests); i++) {
        read_request(json_array_get(requests, i), request);
        if (is_same_fingerprint(typed, request->fingerprint)) {
            return CLI_DONE;
        }
    }
    if (json_array_size(requests) == 0) {
        cli_report("no request to join is waiting. Your colleague sends one "
                   "with: assay team join LINK");
    } else {
        cli_report("no request has the characters \"%s\", so nobody was "
                   "admitted. Ask your colleague for all 16 again. If they are "
                   "right, somebody else has used the link, and your colleague "
                   "needs a new one.",
                   typed);
    }
    return CLI_NO;
}

enum cli_exit cli_join_requests_list(struct cli_context *context,
                                     const struct assay_id *team,
                                     json_t **requests_out)
{
    struct store_view *view = NULL;
    json_t *requests = json_array();
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_context_err(
            context, partners_join_list(view, context->now_s, team, requests));
    }
    store_view_end(view);
    if (code != CLI_DONE) {
        json_decref(requests);
        return code;
    }
    *requests_out = requests;
    return CLI_DONE;
}

enum cli_exit cli_join_requests_ask(struct cli_context *context,
                                    struct cli_signer *root,
                                    const json_t *requests)
{
    enum cli_exit worst = CLI_DONE;

    for (size_t i = 0; worst <= CLI_NO && i < json_array_size(requests); i++) {
        const enum cli_exit code =
            ask(context, root, json_array_get(requests, i));

        worst = code > worst ? code : worst;
    }
    return worst;
}

enum cli_exit cli_join_requests_confirm(struct cli_context *context,
                                        const struct cli_args *args,
                                        struct cli_signer *root)
{
    struct request request;
    json_t *requests = NULL;
    enum cli_exit code =
        cli_join_requests_list(context, &root->team, &requests);

    if (code == CLI_DONE) {
        code =
            find_request(requests, cli_args_value(args, "confirm"), &request);
    }
    json_decref(requests);
    if (code == CLI_DONE) {
        code = cli_admission_role(args, &request.admission.role);
    }
    if (code == CLI_DONE) {
        code = find_terms(context, &root->team, &request.admission);
    }
    return code == CLI_DONE ? admit(context, root, &request) : code;
}
