/* SPDX-License-Identifier: Apache-2.0 */
#include "../context.h"
#include "../render/json.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "present/json/record.h"
#include "store/order_terms.h"
#include "store/public/late_list.h"
#include "store/public/visibility.h"
#include "system/array.h"
#include "web/room/domain.h"
#include "workflow/takedown_reason.h"

static json_t *team_of(struct fmt_doc *doc, struct store_visibility *visibility,
                       const struct assay_id *team)
{
    struct web_domain domain = web_domain_of(visibility->view, team);
    unsigned shows = store_visibility_of_team(visibility, team);
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_id(doc, object, "id", ASSAY_ID_TEAM, team->hash);
    fmt_doc_put_text(doc, object, "name",
                     store_team_name(visibility->view, team));
    fmt_doc_put_bool(doc, object, "shows_verdicts",
                     (shows & STORE_SHOWS_VERDICTS) != 0);
    fmt_doc_put_bool(doc, object, "shows_objections",
                     (shows & STORE_SHOWS_OBJECTIONS) != 0);
    fmt_doc_put_bool(doc, object, "takes_reports",
                     (shows & STORE_SHOWS_OURS) != 0);
    fmt_doc_put_text(doc, object, "confirmed_by",
                     domain.confirmed_s > 0 ? domain.host : ASSAY_BYTES_NONE);
    return object;
}

static json_t *teams_of(struct fmt_doc *doc,
                        struct store_visibility *visibility)
{
    struct store_choice entry = {0};
    json_t *list = fmt_doc_list(doc);
    size_t count = 0;
    const struct assay_id *teams = store_visibility_teams(visibility, &count);

    for (size_t index = 0; index < count; index++) {
        fmt_doc_add(doc, list, team_of(doc, visibility, &teams[index]));
    }
    while (store_visibility_is_ok(
        visibility,
        store_choice_next(visibility->view, STORE_CHOICE_TEAM, &entry))) {
        if ((store_visibility_of_team(visibility, &entry.id) &
             STORE_SHOWS_VERDICTS) == 0) {
            fmt_doc_add(doc, list, team_of(doc, visibility, &entry.id));
        }
    }
    /* A desk may have brought the choice from another ledger. */
    for (size_t index = 0; index < visibility->chosen.count; index++) {
        const struct assay_id *team = &visibility->chosen.ids[index];

        if ((store_visibility_of_team(visibility, team) &
             STORE_SHOWS_VERDICTS) == 0 &&
            !store_visibility_has(visibility, STORE_CHOICE_TEAM, team) &&
            !store_visibility_has(visibility, STORE_CHOICE_HIDDEN, team)) {
            fmt_doc_add(doc, list, team_of(doc, visibility, team));
        }
    }
    return list;
}

static json_t *records_of(struct fmt_doc *doc,
                          struct store_visibility *visibility,
                          enum store_choice_list which)
{
    struct store_choice entry = {0};
    json_t *list = fmt_doc_list(doc);

    while (store_visibility_is_ok(
        visibility, store_choice_next(visibility->view, which, &entry))) {
        const struct assay_bytes reason =
            store_order_terms_read(entry.value).reason;
        json_t *object = fmt_doc_object(doc);

        present_record_put_id(doc, object, "id", visibility->view, &entry.id);
        fmt_doc_put_time(doc, object, "since", entry.since_s);
        fmt_doc_put_text(doc, object, "reason",
                         reason.len > 0 ? reason : ASSAY_BYTES_NONE);
        fmt_doc_add(doc, list, object);
    }
    return list;
}

static json_t *takedowns_of(struct fmt_doc *doc,
                            struct store_visibility *visibility)
{
    struct store_view *view = visibility->view;
    struct store_takedown takedown = {0};
    json_t *list = fmt_doc_list(doc);

    while (store_visibility_is_ok(visibility,
                                  store_takedown_next(view, NULL, &takedown))) {
        json_t *object = fmt_doc_object(doc);

        present_record_put_id(doc, object, "id", view, &takedown.on);
        fmt_doc_put_time(doc, object, "since", takedown.time_s);
        fmt_doc_put(doc, object, "reason",
                    workflow_takedown_reason(view, &takedown));
        fmt_doc_put_id(doc, object, "by", ASSAY_ID_RECORD, takedown.id.hash);
        fmt_doc_put_id(doc, object, "team", ASSAY_ID_TEAM, takedown.team.hash);
        fmt_doc_put_text(doc, object, "team_name",
                         store_team_name(view, &takedown.team));
        fmt_doc_add(doc, list, object);
    }
    return list;
}

/* Other desks' late records are for their own editors. */
static json_t *late_of(struct fmt_doc *doc, struct store_visibility *visibility)
{
    struct assay_buffer found = {0};
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < visibility->own.count; i++) {
        store_late_list_team(visibility, &visibility->own.ids[i], &found);
    }
    const struct store_late_item *items = system_array_items(&found);

    for (size_t i = 0; i < found.len / sizeof(*items); i++) {
        if (!items[i].is_bare) {
            json_t *object = fmt_doc_object(doc);

            present_record_put_id(doc, object, "id", visibility->view,
                                  &items[i].id);
            fmt_doc_put_bool(doc, object, "needs_editor",
                             items[i].needs_editor);
            fmt_doc_add(doc, list, object);
        }
    }
    assay_buffer_clear(&found);
    return list;
}

static void print_late(struct cli_term *term, const json_t *record)
{
    cli_put(term, CLI_PLAIN,
            "it may repeat what was removed, so read it first");
    cli_dot(term);
    cli_put(term, CLI_PLAIN,
            json_is_true(json_object_get(record, "needs_editor"))
                ? "let it out: assay publish ID --late"
                : "show it: assay hide ID --undo");
    cli_dot(term);
    cli_put(term, CLI_PLAIN, "remove it: assay retract ID --erase");
}

static void print_team(struct cli_term *term, const json_t *team)
{
    static const char *const parts[][2] = {
        {"shows_verdicts", "verdicts"},
        {"shows_objections", "objections"},
        {"takes_reports", "readers' reports"}};
    struct assay_bytes host = fmt_doc_text(team, "confirmed_by");
    bool is_omitted = true;

    cli_put_text(term, CLI_BOLD, fmt_doc_text(team, "name"), CLI_LINE);
    for (size_t index = 0; index < sizeof(parts) / sizeof(parts[0]); index++) {
        if (json_is_true(json_object_get(team, parts[index][0]))) {
            cli_dot(term);
            cli_put(term, CLI_PLAIN, parts[index][1]);
            is_omitted = false;
        }
    }
    cli_dot(term);
    if (is_omitted) {
        cli_put(term, CLI_PLAIN, "not shown");
    } else {
        cli_put(term, CLI_PLAIN,
                host.len > 0 ? "confirmed by " : "name not confirmed");
        cli_put_text(term, CLI_PLAIN, host, CLI_LINE);
    }
}

static void print_record(struct cli_term *term, const json_t *record)
{
    cli_put(term, CLI_PLAIN, "since ");
    cli_put_text(term, CLI_PLAIN, fmt_doc_text(record, "since"), CLI_LINE);
    cli_dot(term);
    cli_put_text(term, CLI_PLAIN, fmt_doc_text(record, "reason"), CLI_LINE);
}

static void print_takedown(struct cli_term *term, const json_t *takedown)
{
    cli_put(term, CLI_PLAIN, "by ");
    cli_put_text(term, CLI_PLAIN, fmt_doc_text(takedown, "team_name"),
                 CLI_LINE);
    cli_dot(term);
    print_record(term, takedown);
}

static void print_list(struct cli_term *term, const char *heading,
                       const json_t *list,
                       void (*print)(struct cli_term *, const json_t *))
{
    size_t count = json_array_size(list);

    cli_putf(term, CLI_BOLD, "%s%s", heading, count == 0 ? ": none" : "");
    cli_end(term);
    for (size_t index = 0; index < count; index++) {
        const json_t *entry = json_array_get(list, index);

        cli_node_begin(term, index + 1 == count);
        cli_put_text(term, CLI_DIM, fmt_doc_text(entry, "id"), CLI_LINE);
        cli_end(term);
        print(term, entry);
        cli_end(term);
        cli_node_end(term);
    }
}

static void print_all(const json_t *document)
{
    const json_t *takedowns = json_object_get(document, "taken_down");
    const json_t *late = json_object_get(document, "late");
    struct cli_term term;

    cli_term_open(&term, stdout, NULL);
    print_list(&term, "Teams", json_object_get(document, "teams"), print_team);
    if (json_array_size(takedowns) > 0) {
        print_list(&term, "Taken down", takedowns, print_takedown);
    }
    if (json_array_size(late) > 0) {
        print_list(&term,
                   "Late edits of removed checks, which readers don't get",
                   late, print_late);
    }
    print_list(&term, "Hidden", json_object_get(document, "hidden"),
               print_record);
    print_list(&term, "Released pages", json_object_get(document, "released"),
               print_record);
    cli_term_close(&term);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct store_visibility visibility = {0};
    struct fmt_doc doc = {false};
    enum cli_exit code = cli_context_view(context, STORE_NOW, &visibility.view);

    (void)args;
    if (code != CLI_DONE) {
        return code;
    }
    visibility.ledger = context->ledger;
    json_t *document = fmt_doc_begin(&doc, "assay-room/1");
    fmt_doc_put(&doc, document, "teams", teams_of(&doc, &visibility));
    fmt_doc_put(&doc, document, "hidden",
                records_of(&doc, &visibility, STORE_CHOICE_HIDDEN));
    fmt_doc_put(&doc, document, "released",
                records_of(&doc, &visibility, STORE_CHOICE_RELEASED));
    fmt_doc_put(&doc, document, "taken_down", takedowns_of(&doc, &visibility));
    fmt_doc_put(&doc, document, "late", late_of(&doc, &visibility));
    if (visibility.err != ASSAY_OK || doc.has_failed) {
        code = cli_report_err("the reading room",
                              doc.has_failed ? ASSAY_E_NOMEM : visibility.err,
                              NULL);
    } else if (context->json) {
        code = cli_doc_print(&doc, json_incref(document));
    } else {
        print_all(document);
    }
    json_decref(document);
    store_view_end(visibility.view);
    store_visibility_clear(&visibility);
    return code;
}

const struct cli_command cli_cmd_room_list = {
    .name = "room",
    .sub = "list",
    .summary = "List what the reading room shows and hides.",
    .arguments = "",
    .example = "assay room list",
    .run = run,
};
