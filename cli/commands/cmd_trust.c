/* SPDX-License-Identifier: Apache-2.0 */
/* assay trust: whose verdicts count here. */
#include <inttypes.h>
#include <stdio.h>

#include "../context.h"
#include "../partners/rooms.h"
#include "../render/json.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "store/chain/item.h"
#include "store/desk/reports.h"
#include "store/teams/drop.h"
#include "store/teams/drop_plan.h"
#include "store/teams/follows.h"
#include "store/teams/hosted.h"
#include "store/teams/trust.h"
#include "store/url/split.h"
#include "store/write/batch_end.h"
#include "workflow/notices/channels.h"

/* A team that is not held yet can be trusted by its whole id. */
static enum cli_exit find_team(struct cli_context *context, const char *text,
                               struct assay_id *team_out)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_context_any_team(view, text, team_out);
    }
    store_view_end(view);
    return code;
}

static enum cli_exit change(struct cli_context *context, const char *text,
                            enum assay_err (*how)(struct store_batch *batch,
                                                  const struct assay_id *team),
                            const char *already)
{
    struct store_batch *batch = NULL;
    struct assay_id team;
    enum cli_exit code = cli_context_open(context, STORE_WRITE);
    enum assay_err err;

    if (code == CLI_DONE) {
        code = find_team(context, text, &team);
    }
    if (code != CLI_DONE) {
        return code;
    }
    err = store_batch_begin(context->ledger, context->now_s, &batch);
    if (err == ASSAY_OK) {
        err = how(batch, &team);
        err = store_batch_end(batch, err);
    }
    if (err == ASSAY_E_EXISTS || err == ASSAY_E_NOT_FOUND) {
        cli_report("%s %s", text, already);
        return CLI_NO;
    }
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(text, err, NULL);
}

/* Who trusts a team that is not known here waits for its records. */
static void tell_what_comes(struct cli_context *context, const char *text)
{
    struct store_view *view = NULL;
    struct store_row row;
    struct assay_id team;

    if (find_team(context, text, &team) == CLI_DONE &&
        cli_context_view(context, STORE_NOW, &view) == CLI_DONE &&
        store_view_by_id(view, &team, &row) == ASSAY_E_NOT_FOUND) {
        cli_note("This ledger has no records of the team yet. A running node "
                 "fetches them within a minute. Without a node: assay sync "
                 "NODE@HOST:PORT");
    }
    store_view_end(view);
}

static enum cli_exit run_add(struct cli_context *context,
                             const struct cli_args *args)
{
    const char *text = cli_args_positional(args, 0);

    if (store_url_begins(assay_bytes_of(text), 0)) {
        return cli_rooms_add(context, args, NULL);
    }
    enum cli_exit code =
        change(context, text, store_trust_add, "is already trusted.");

    if (code == CLI_DONE) {
        tell_what_comes(context, text);
    }
    return code;
}

/* Teams of one's own count whatever the list says. */
static enum cli_exit refuse_own(struct cli_context *context,
                                const struct assay_id *team, const char *text)
{
    struct store_teams own = {NULL, 0};
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);
    enum assay_err err = ASSAY_OK;

    if (code == CLI_DONE) {
        err = store_own_teams(context->ledger, view, &own);
        code = err == ASSAY_OK ? CLI_DONE
                               : cli_context_keys_err(context, NULL, err);
    }
    if (code == CLI_DONE && store_teams_have(&own, team)) {
        cli_report("%s is your own team, so its records stay.", text);
        code = CLI_NO;
    }
    store_teams_clear(&own);
    store_view_end(view);
    return code;
}

/* No partner has a desk's drafts, so this may be the only copy. */
static enum cli_exit refuse_drafts(struct cli_context *context,
                                   const struct assay_id *team,
                                   const char *text)
{
    struct assay_buffer lsns = {0};
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code =
            cli_context_err(context, store_drop_find_drafts(view, team, &lsns));
    }
    if (code == CLI_DONE && lsns.len > 0) {
        cli_report("%s has drafts here, perhaps the only copy. Nothing was "
                   "changed. To delete them as well, add --drafts. To save "
                   "them first, see: assay help desk backup",
                   text);
        code = CLI_REFUSED;
    }
    assay_buffer_clear(&lsns);
    store_view_end(view);
    return code;
}

/* One batch: the team leaves the list, and some of its records go. */
static enum assay_err drop_some(struct cli_context *context,
                                const struct assay_id *team, bool *was_trusted,
                                size_t *count_out)
{
    struct store_batch *batch = NULL;
    enum assay_err err =
        store_batch_begin(context->ledger, context->now_s, &batch);

    if (err != ASSAY_OK) {
        return err;
    }
    err = store_trust_remove(batch, team);
    *was_trusted = *was_trusted || err == ASSAY_OK;
    if (err == ASSAY_OK || err == ASSAY_E_NOT_FOUND) {
        err = store_batch_drop_team(batch, team, count_out);
    }
    if (err == ASSAY_E_NOT_FOUND) {
        *count_out = 0;
        err = ASSAY_OK;
    }
    return store_batch_end(batch, err);
}

static bool keeps_all(struct cli_context *context, const struct assay_id *team)
{
    struct store_drop_plan plan = {.logs = NULL};
    struct store_view *view = NULL;
    const bool keeps =
        store_view_begin(context->ledger, STORE_NOW, &view) == ASSAY_OK &&
        store_drop_plan_make(view, team, &plan) == ASSAY_OK && plan.keeps_all;

    store_drop_plan_clear(&plan);
    store_view_end(view);
    return keeps;
}

static enum cli_exit drop_all(struct cli_context *context,
                              const struct assay_id *team, const char *text)
{
    bool was_trusted = false;
    uint64_t all = 0;
    size_t count = 0;
    enum assay_err err = ASSAY_OK;

    do {
        err = drop_some(context, team, &was_trusted, &count);
        all += err == ASSAY_OK ? count : 0;
    } while (err == ASSAY_OK && count > 0);
    if (err == ASSAY_E_LIMIT) {
        cli_report("%s has too many records to drop at once.", text);
        return CLI_REFUSED;
    }
    if (err != ASSAY_OK) {
        return cli_report_err(text, err, NULL);
    }
    if (keeps_all(context, team)) {
        cli_note("The texts of %" PRIu64 " unpublished records were deleted. "
                 "Other teams refer to this team's work, so its published "
                 "records and files stay, with their corrections and removals. "
                 "To keep all of them from readers: assay hide TEAM",
                 all);
        return CLI_DONE;
    }
    if (all == 0 && !was_trusted) {
        cli_report(
            "%s is not a trusted team, and there are no records of it to drop.",
            text);
        return CLI_NO;
    }
    cli_note("%" PRIu64 " of its records were deleted.", all);
    return CLI_DONE;
}

static enum assay_err remove_trust(struct store_batch *batch,
                                   const struct assay_id *team)
{
    const bool was_hosted = store_hosted_has(store_batch_view(batch), team);
    const enum assay_err err = store_trust_remove(batch, team);

    if (was_hosted && !store_hosted_has(store_batch_view(batch), team)) {
        cli_note("The desk was created with a setup code, so this also ends "
                 "its hosting. To host it without counting its verdicts: assay "
                 "host open TEAM");
    }
    return err;
}

static enum cli_exit run_remove(struct cli_context *context,
                                const struct cli_args *args)
{
    const char *text = cli_args_positional(args, 0);
    struct assay_id team;
    enum cli_exit code = CLI_DONE;

    if (!cli_args_has(args, "drop") && cli_args_has(args, "drafts")) {
        cli_report(
            "--drafts works only with --drop. See: assay help trust remove");
        return CLI_USAGE;
    }
    if (!cli_args_has(args, "drop")) {
        return change(context, text, remove_trust,
                      "is not on the list of \"assay trust list\". To end a "
                      "partnership: assay partner remove");
    }
    code = cli_context_open(context, STORE_WRITE);
    if (code == CLI_DONE) {
        code = find_team(context, text, &team);
    }
    if (code == CLI_DONE) {
        code = refuse_own(context, &team, text);
    }
    if (code == CLI_DONE && !cli_args_has(args, "drafts")) {
        code = refuse_drafts(context, &team, text);
    }
    if (code == CLI_DONE) {
        code = drop_all(context, &team, text);
    }
    if (code != CLI_DONE || !cli_args_has(args, "drafts")) {
        return code;
    }
    enum assay_err err = store_reports_drop(context->ledger, &team);

    if (err == ASSAY_OK) {
        err = notice_channels_drop(context->ledger, &team);
    }
    return cli_context_err(context, err);
}

static void print_team(struct store_view *view, const struct assay_id *team)
{
    char text[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, team->hash, text);
    cli_term_entry(stdout, text, store_team_name(view, team));
}

static void add_team(struct fmt_doc *doc, json_t *list, struct store_view *view,
                     const struct assay_id *team, uint64_t since_s)
{
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_id(doc, object, "id", ASSAY_ID_TEAM, team->hash);
    fmt_doc_put_text(doc, object, "name", store_team_name(view, team));
    fmt_doc_put_time(doc, object, "since", since_s);
    fmt_doc_add(doc, list, object);
}

/* doc is NULL for text. */
static enum assay_err list_teams(struct store_view *view, struct fmt_doc *doc,
                                 json_t *list, size_t *count_out)
{
    struct assay_id team = {{0}};
    uint64_t since_s = 0;
    enum assay_err err = store_trust_next(view, &team, &since_s);

    *count_out = 0;
    while (err == ASSAY_OK) {
        if (doc == NULL) {
            print_team(view, &team);
        } else {
            add_team(doc, list, view, &team, since_s);
        }
        ++*count_out;
        err = store_trust_next(view, &team, &since_s);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum cli_exit print_list(struct store_view *view, bool is_json)
{
    struct fmt_doc doc = {false};
    json_t *document = is_json ? fmt_doc_begin(&doc, "assay-trust/1") : NULL;
    json_t *list = is_json ? fmt_doc_list(&doc) : NULL;
    enum cli_exit code = CLI_DONE;
    size_t count = 0;
    enum assay_err err = list_teams(view, is_json ? &doc : NULL, list, &count);

    if (err != ASSAY_OK) {
        json_decref(document);
        json_decref(list);
        return cli_report_err("the list of trusted teams", err, NULL);
    }
    if (is_json) {
        fmt_doc_put(&doc, document, "teams", list);
        code = cli_doc_print(&doc, document);
    } else if (count == 0) {
        cli_note(
            "No team was added with \"assay trust add\". Your own teams, "
            "partners and allies count without that. See: assay team list");
    }
    return code == CLI_DONE && count == 0 ? CLI_NO : code;
}

static enum cli_exit run_list(struct cli_context *context,
                              const struct cli_args *args)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    (void)args;
    if (code == CLI_DONE) {
        code = print_list(view, context->json);
    }
    store_view_end(view);
    return code;
}

static const struct cli_option add_options[] = {CLI_ROOMS_OPTIONS, {0}};

static const struct cli_option remove_options[] = {
    {"drop", NULL, "delete the team's records from this ledger, too", false,
     false},
    {"drafts", NULL, "with --drop: delete its drafts and readers' reports, too",
     false, false},
    {NULL, NULL, NULL, false, false}};

const struct cli_command cli_cmd_trust_add = {
    .name = "trust",
    .sub = "add",
    .summary = "Count a team's verdicts here.",
    .arguments = "TEAM|URL",
    .positional_min = 1,
    .positional_max = 1,
    .options = add_options,
    .details = "Your own teams always count. For a team that is not in this "
               "ledger yet, give its whole id, or the address of its page at a "
               "room. A room's own address adds all teams that it shows. The "
               "room is remembered for assay sync.",
    .example = "assay trust add team1qxy...",
    .run = run_add,
};
const struct cli_command cli_cmd_trust_remove = {
    .name = "trust",
    .sub = "remove",
    .summary = "Stop counting a team's verdicts.",
    .arguments = "TEAM",
    .positional_min = 1,
    .positional_max = 1,
    .options = remove_options,
    .details = "The team's records stay in this ledger unless you add --drop. "
               "Even then, all that it has published stays if another team "
               "refers to any of it.",
    .example = "assay trust remove team1qxy... --drop",
    .run = run_remove,
};
const struct cli_command cli_cmd_trust_list = {
    .name = "trust",
    .sub = "list",
    .summary = "List the teams that were added with \"trust add\".",
    .arguments = "",
    .details = "The verdicts of your own teams, partners and allies count, "
               "too. To see all teams that count: assay team list",
    .example = "assay trust list",
    .run = run_list,
};
