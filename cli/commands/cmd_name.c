/* SPDX-License-Identifier: Apache-2.0 */
#include "../report.h"
#include "../write/act.h"
#include "../write/retractions.h"
#include "../write/team.h"
#include "protocol/rules/names.h"
#include "store/refs.h"

static enum cli_exit run_set(struct cli_context *context,
                             const struct cli_args *args)
{
    struct cli_builder builder;
    struct cli_signer signer = {.secret = NULL};
    const char *name = cli_args_positional(args, 0);
    struct fmt_remark remark;

    if (!fmt_typed_fits(name, FMT_TEXT_NAME, &remark)) {
        cli_report("the name %s", remark.words);
        return CLI_USAGE;
    }
    enum cli_exit code = cli_signer_choose(context, false, &signer);
    if (code == CLI_DONE && signer.is_root) {
        cli_report("the root key signs in the team's name. Choose a member's "
                   "key with --as.");
        code = CLI_REFUSED;
    }
    if (code == CLI_DONE) {
        code = cli_signer_unlock(context, &signer);
    }
    if (code == CLI_DONE) {
        cli_builder_begin(&builder, ASSAY_KIND_BYLINE);
        builder.store = store_draft_on(ASSAY_KIND_BYLINE, &signer.grant);
        assay_note_write(&(struct assay_note){assay_bytes_of(name)},
                         builder.salt, &builder.writer);
        code = cli_builder_end(&builder);
    }
    if (code == CLI_DONE) {
        code = cli_signer_write(context, &signer, &builder.store, NULL);
    }
    if (code == CLI_DONE) {
        cli_note("Anybody now sees this name beside what you sign, and what "
                 "you have signed. To take it out: assay name remove");
    }
    cli_signer_clear(&signer);
    return code;
}

/* Finds the key of the one member who is shown with a name. */
static size_t count_called(struct store_view *view, const struct assay_id *team,
                           const char *text, struct assay_key *key_out)
{
    const struct store_log_query query = {.team = team};
    const struct assay_authority *member = NULL;
    struct assay_validity *validity = NULL;
    struct assay_bytes name;
    struct store_log log;
    uint64_t after = 0;
    size_t count = 0;

    while (store_view_validity(view, &validity) == ASSAY_OK &&
           store_log_next_of(view, &query, &after, &log) == ASSAY_OK) {
        if (assay_validity_authority(validity, &log.grant, &member) ==
                ASSAY_OK &&
            member != NULL &&
            assay_names_of(store_view_logs(view), validity, member, &name) ==
                ASSAY_OK &&
            name.data != NULL &&
            assay_bytes_equal(name, assay_bytes_of(text)) &&
            (count == 0 || !assay_key_equal(key_out, &log.key))) {
            *key_out = log.key;
            count++;
        }
    }
    return count;
}

static enum cli_exit take_membership(struct store_view *view, const char *text,
                                     struct assay_key *key_out)
{
    struct store_log log;
    struct assay_id id;
    enum cli_exit code = cli_context_record(view, text, ASSAY_KIND_MEMBER, &id);

    if (code != CLI_DONE) {
        return code;
    }
    enum assay_err err = store_log_find(view, &id, &log);
    if (err != ASSAY_OK) {
        return cli_report_err(text, err, NULL);
    }
    *key_out = log.key;
    return CLI_DONE;
}

static enum cli_exit take_member(struct store_view *view,
                                 const struct assay_id *team, const char *text,
                                 struct assay_key *key_out)
{
    struct assay_id_prefix prefix;
    bool is_id =
        assay_id_parse(assay_bytes_of(text), &prefix, NULL) == ASSAY_OK;

    if (is_id && prefix.type != ASSAY_ID_KEY) {
        return take_membership(view, text, key_out);
    }
    if (is_id && prefix.bit_count == 8 * ASSAY_KEY_SIZE) {
        memcpy(key_out->bytes, prefix.bytes, ASSAY_KEY_SIZE);
        return CLI_DONE;
    }
    size_t count = count_called(view, team, text, key_out);
    if (count != 1) {
        cli_report("%s called \"%s\" here. Give the whole key or the id of the "
                   "membership. See: assay team show",
                   count == 0 ? "no member is" : "several members are", text);
        return CLI_NO;
    }
    return CLI_DONE;
}

/* Whether a retraction has erased a body, so that others drop it as well. */
static bool is_out(struct store_view *view, const struct store_row *row)
{
    struct store_erasure erasure;

    return row->is_erased &&
           store_view_erasure(view, row->lsn, &erasure) == ASSAY_OK &&
           erasure.has_by;
}

/* Adds a member record and the bylines under it. */
static enum assay_err add_names(struct store_view *view,
                                const struct store_log *log,
                                struct cli_retractions *taking)
{
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = store_view_by_id(view, &log->grant, &row);

    while (err == ASSAY_OK) {
        if ((cursor == 0 || row.log_lsn == log->log_lsn) &&
            !is_out(view, &row)) {
            err = cli_retractions_add(taking, &row.record.id);
        }
        if (err == ASSAY_OK) {
            err = store_refs_next(view, &log->grant, ASSAY_KIND_BYLINE, &cursor,
                                  &row);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum cli_exit find_names(struct store_view *view,
                                const struct cli_signer *signer,
                                const char *text,
                                struct cli_retractions *taking)
{
    struct assay_key key = signer->key.key;
    const struct store_log_query query = {&signer->team, &key};
    struct store_log log;
    uint64_t after = 0;
    enum assay_err err = ASSAY_OK;
    enum cli_exit code =
        text == NULL ? CLI_DONE : take_member(view, &signer->team, text, &key);

    if (code != CLI_DONE) {
        return code;
    }
    if (signer->role != ASSAY_ROLE_EDITOR &&
        !assay_key_equal(&key, &signer->key.key)) {
        cli_report("you can take out only your own name. Ask an editor.");
        return CLI_REFUSED;
    }
    while (err == ASSAY_OK) {
        err = store_log_next_of(view, &query, &after, &log);
        if (err == ASSAY_OK && !log.is_root) {
            err = add_names(view, &log, taking);
        }
    }
    if (err != ASSAY_E_NOT_FOUND) {
        return cli_report_err("the team", err, NULL);
    }
    if (taking->count == 0) {
        cli_report("your team has no name for this key. See: assay team show");
        return CLI_NO;
    }
    return CLI_DONE;
}

static enum cli_exit run_remove(struct cli_context *context,
                                const struct cli_args *args)
{
    struct cli_retractions taking = {.reason = "A name was taken out.",
                                     .erases = true};
    struct cli_signer signer = {.secret = NULL};
    struct store_view *view = NULL;
    enum cli_exit code = cli_signer_choose(context, false, &signer);

    if (code == CLI_DONE) {
        code = cli_context_view(context, STORE_NOW, &view);
    }
    if (code == CLI_DONE) {
        code = find_names(view, &signer, cli_args_positional(args, 0), &taking);
    }
    store_view_end(view);
    if (code == CLI_DONE) {
        code = cli_retractions_write(context, &signer, &taking);
    }
    if (code == CLI_DONE) {
        cli_note("The name is erased here, and other nodes erase it when they "
                 "hear of this. Files that were given out keep it, and so may "
                 "outdated nodes.");
    }
    cli_signer_clear(&signer);
    return code;
}

const struct cli_command cli_cmd_name_remove = {
    .name = "name",
    .sub = "remove",
    .team = CLI_TEAM_HEEDED,
    .summary = "Erase a member's name everywhere.",
    .arguments = "[MEMBER]",
    .positional_max = 1,
    .details =
        "MEMBER is a name as \"assay team show\" lists it, a whole key1..., or "
        "the id of a membership. Without it, the command erases your own name. "
        "An editor can erase anybody's, also after they have left.\n\nThe "
        "member stays a member, and all that they signed stays valid. They "
        "appear by their role from now on, also in the desk. Texts that "
        "mention the name are not changed.",
    .example = "assay name remove \"Ben Ito\"",
    .run = run_remove,
};

const struct cli_command cli_cmd_name_set = {
    .name = "name",
    .sub = "set",
    .team = CLI_TEAM_HEEDED,
    .summary = "Choose the name that readers see for you.",
    .arguments = "NAME",
    .positional_min = 1,
    .positional_max = 1,
    .details = "Outside the desk, members appear by their role unless they "
               "choose a name. It can be a pen name.",
    .example = "assay name set \"B. Ito\" --as ben",
    .run = run_set,
};
