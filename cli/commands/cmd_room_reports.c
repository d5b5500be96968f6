/* SPDX-License-Identifier: Apache-2.0 */
#include "../context.h"
#include "../render/json.h"
#include "../report.h"
#include "../team_option.h"
#include "../terminal/term.h"
#include "present/desk/notes.h"
#include "present/readers/reports.h"
#include "protocol/buffer.h"
#include "store/chain/item.h"
#include "store/desk/reports.h"
#include "store/lists.h"

/* The desks whose reports are meant. */
struct desks {
    struct store_ledger *ledger;
    struct store_view *view;
    const struct assay_id *teams;
    size_t count;
};

static void print_closing(struct cli_term *term, const json_t *trace)
{
    const struct assay_bytes name = fmt_doc_text(trace, "closed_by_name");
    const struct assay_bytes key = fmt_doc_text(trace, "closed_by");

    cli_put(term, CLI_PLAIN, "Closed by ");
    if (key.len == 0) {
        cli_put(term, CLI_PLAIN, "the operator");
    } else {
        cli_put_text(term, CLI_PLAIN, name.len > 0 ? name : key, CLI_LINE);
    }
    cli_dot(term);
    cli_put_text(term, CLI_DIM, fmt_doc_text(trace, "closed"), CLI_LINE);
}

static void print_report(struct cli_term *term, struct assay_bytes desk,
                         const json_t *report)
{
    static const char *const details[] = {"time", "contact", "claim"};

    cli_put_text(term, CLI_BOLD, fmt_doc_text(report, "id"), CLI_LINE);
    cli_dot(term);
    cli_put_text(term, CLI_PLAIN, desk, CLI_LINE);
    for (size_t index = 0; index < sizeof(details) / sizeof(details[0]);
         index++) {
        if (json_object_get(report, details[index]) != NULL) {
            cli_dot(term);
            cli_put_text(term, CLI_DIM, fmt_doc_text(report, details[index]),
                         CLI_LINE);
        }
    }
    cli_end(term);
    cli_node_begin(term, true);
    if (json_object_get(report, "text") != NULL) {
        cli_put_text(term, CLI_PLAIN, fmt_doc_text(report, "text"), CLI_PROSE);
    } else {
        print_closing(term, report);
    }
    cli_end(term);
    cli_node_end(term);
}

static enum assay_err print_reports(const struct desks *desks,
                                    const struct assay_id *team,
                                    bool wants_closed)
{
    json_t *list = json_array();
    struct cli_term term;
    const enum assay_err err =
        wants_closed
            ? present_reports_list_closed(desks->view, team, NULL, list)
            : present_reports_list(desks->ledger, team, list);

    cli_term_open(&term, stdout, NULL);
    for (size_t i = 0; i < json_array_size(list); i++) {
        print_report(&term, store_team_name(desks->view, team),
                     json_array_get(list, i));
    }
    cli_term_close(&term);
    json_decref(list);
    return err;
}

static enum cli_exit list_all(const struct desks *desks, bool is_json,
                              bool wants_closed)
{
    struct fmt_doc doc = {false};
    json_t *open = fmt_doc_list(&doc);
    json_t *closed = fmt_doc_list(&doc);
    const json_t *list = wants_closed ? closed : open;
    enum assay_err err = ASSAY_OK;

    for (size_t index = 0; err == ASSAY_OK && index < desks->count; index++) {
        const struct assay_id *team = &desks->teams[index];

        err = present_reports_list(desks->ledger, team, open);
        if (err == ASSAY_OK) {
            err = present_reports_list_closed(desks->view, team, NULL, closed);
        }
        if (err == ASSAY_OK && !is_json) {
            err = print_reports(desks, team, wants_closed);
        }
    }
    enum cli_exit code = json_array_size(list) > 0 ? CLI_DONE : CLI_NO;
    if (err != ASSAY_OK) {
        code = cli_report_err("readers' reports", err, NULL);
    } else if (is_json) {
        json_t *document = fmt_doc_begin(&doc, "assay-reports/1");

        fmt_doc_put(&doc, document, "reports", json_incref(open));
        fmt_doc_put(&doc, document, "closed", json_incref(closed));
        enum cli_exit printed = cli_doc_print(&doc, document);
        code = printed == CLI_DONE ? code : printed;
    } else if (code == CLI_NO) {
        cli_note("No %s reports from readers.",
                 wants_closed ? "closed" : "open");
    }
    json_decref(open);
    json_decref(closed);
    return code;
}

/* ASSAY_E_NOT_FOUND if no team has such a report. */
static enum assay_err find_team_of(const struct desks *desks, const char *id,
                                   struct assay_id *team_out)
{
    struct store_report report = {.is_open = false};
    struct assay_buffer memory = {0};
    enum assay_err err = ASSAY_OK;

    if (!store_report_number(id, &report.number)) {
        return ASSAY_E_NOT_FOUND;
    }
    for (size_t i = 0; err == ASSAY_OK && !report.is_open && i < desks->count;
         i++) {
        *team_out = desks->teams[i];
        err = assay_allow_not_found(
            store_reports_get(desks->ledger, team_out, &report, &memory));
    }
    assay_buffer_clear(&memory);
    return err == ASSAY_OK && !report.is_open ? ASSAY_E_NOT_FOUND : err;
}

/* Reads the key of --as, which must be an editor's. */
static enum cli_exit find_editor(struct cli_context *context,
                                 struct store_view *view,
                                 const struct assay_id *team,
                                 struct store_key_info *key_out)
{
    const struct assay_authority *member = NULL;
    enum cli_exit code = cli_context_key(context, context->as_option, key_out);

    if (code == CLI_DONE) {
        code = cli_context_err(
            context,
            present_note_find_member(view, team, &key_out->key, &member));
    }
    if (code == CLI_DONE &&
        (member == NULL || member->role != ASSAY_ROLE_EDITOR)) {
        cli_report("only an editor of its desk can close a reader's report. "
                   "Name an editor's key with --as.");
        return CLI_REFUSED;
    }
    return code;
}

static enum cli_exit close_one(struct cli_context *context,
                               const struct desks *desks, const char *id)
{
    const struct assay_key *by = NULL;
    struct store_key_info editor;
    struct assay_id team;
    enum assay_err err = find_team_of(desks, id, &team);

    if (err == ASSAY_OK && context->as_option != NULL) {
        const enum cli_exit code =
            find_editor(context, desks->view, &team, &editor);

        if (code != CLI_DONE) {
            return code;
        }
        by = &editor.key;
    }
    if (err == ASSAY_OK) {
        err =
            present_reports_close(desks->ledger, &team, id, by, context->now_s);
    }
    if (err == ASSAY_E_NOT_FOUND) {
        cli_report("there is no open report \"%s\". See: assay room reports",
                   id);
        return CLI_NO;
    }
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(id, err, NULL);
}

/* Any team can have reports: one that a room showed once, too. */
static enum assay_err find_teams(struct store_view *view,
                                 struct assay_buffer *teams)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_FOUND};
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err;

    while ((err = store_list_next(view, &query, &cursor, &row)) == ASSAY_OK) {
        assay_buffer_add(teams, (struct assay_bytes){row.record.id.hash,
                                                     sizeof(row.record.id)});
    }
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(teams) : err;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const size_t count = cli_args_count(args, "done");
    struct cli_team_filter filter = {.is_set = false};
    struct assay_buffer all = {0};
    struct desks desks = {.teams = &filter.team, .count = 1};
    enum cli_exit code = cli_context_view(context, STORE_NOW, &desks.view);

    desks.ledger = context->ledger;
    if (code == CLI_DONE) {
        code = cli_team_filter_read(context, desks.view, &filter);
    }
    if (code == CLI_DONE && !filter.is_set) {
        code = cli_context_err(context, find_teams(desks.view, &all));
        desks.teams = (const struct assay_id *)all.data;
        desks.count = all.len / sizeof(struct assay_id);
    }
    if (code == CLI_DONE && count == 0) {
        code = list_all(&desks, context->json, cli_args_has(args, "closed"));
    }
    for (size_t index = 0; code == CLI_DONE && index < count; index++) {
        code =
            close_one(context, &desks, cli_args_value_at(args, "done", index));
    }
    assay_buffer_clear(&all);
    store_view_end(desks.view);
    return code;
}

static const struct cli_option options[] = {
    {"done", "REPORT", "close a report that you have dealt with", false, true},
    {"closed", NULL, "list who closed which report, and when", false, false},
    {0}};

const struct cli_command cli_cmd_room_reports = {
    .name = "room",
    .sub = "reports",
    .team = CLI_TEAM_HEEDED,
    .summary = "List the mistakes that readers have reported.",
    .arguments = "",
    .options = options,
    .details = "Reports come from \"Tell the desk about a mistake\" on a "
               "claim's page. They reach only the desk's own nodes, and "
               "backups of these or of the desk. Closing a report "
               "deletes its text and contact. The desk then sees that the "
               "operator has closed it, or the editor whose key --as names.",
    .example = "assay room reports",
    .run = run,
};
