/* SPDX-License-Identifier: Apache-2.0 */
#include "../help.h"
#include "../report.h"
#include "../write/choices.h"
#include "../write/covers.h"
#include "../write/room_choice.h"
#include "formats/text/display.h"
#include "present/item_id.h"
#include "present/readers/visit.h"
#include "store/acts/orders.h"
#include "store/chain/claim_copy.h"
#include "store/chain/withheld.h"
#include "store/chain/wordings.h"
#include "store/fact_check/parts.h"
#include "store/fact_check/whole.h"
#include "store/lists.h"
#include "store/public/late_list.h"
#include "store/refs.h"
#include "system/array.h"

/* Bytes of a reason: a paragraph. */
#define REASON_MAX 1024

#define WRITE_AGAIN                                                            \
    "If you serve static files, write them again with assay site."

/* Whether a claim or a source of another check names a capture. */
static bool is_used_elsewhere(struct present_visit *visit,
                              const struct store_check *check,
                              const struct assay_id *capture, uint64_t kind)
{
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(visit->view, capture, kind, &lsn, &row) ==
           ASSAY_OK) {
        const struct assay_id *claim =
            kind == ASSAY_KIND_CLAIM
                ? &row.record.id
                : assay_record_about(&row.record, ASSAY_REL_ON);

        if (claim != NULL && !store_check_has(check, claim) &&
            present_visit_shows(visit, &row)) {
            return true;
        }
    }
    return false;
}

static void warn_of_file(struct present_visit *visit,
                         const struct store_check *check,
                         const struct store_place *place)
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    char text[ASSAY_ID_TEXT_MAX];
    struct store_row row;
    uint64_t lsn = 0;

    memcpy(query.id.hash, place->about.sha256, ASSAY_HASH_SIZE);
    while (store_list_next(visit->view, &query, &lsn, &row) == ASSAY_OK) {
        if (is_used_elsewhere(visit, check, &row.record.id, ASSAY_KIND_CLAIM) ||
            is_used_elsewhere(visit, check, &row.record.id,
                              ASSAY_KIND_SOURCE)) {
            present_item_id(place->capture, 0, text);
            cli_note("Another check still has this claim's saved file. To hide "
                     "the file in all: assay hide %s",
                     text);
            return;
        }
    }
}

/* Notes a claim's published versions, and warns if another check has its file.
 */
static void look_at_check(struct cli_context *context,
                          const struct assay_id *id,
                          struct assay_buffer *versions)
{
    const struct present_room room = {.ledger = context->ledger};
    const struct store_check_options options = {0};
    struct store_check *check = NULL;
    struct present_visit visit;

    const enum assay_err err = present_visit_begin(&visit, &room, STORE_NOW);

    if (err == ASSAY_OK) {
        visit.visibility->shows_damaged_checks = true;
    }
    if (err == ASSAY_OK &&
        present_visit_check(&visit, id, &options, &check) == ASSAY_OK) {
        for (size_t i = 1; i < check->statement_count; i++) {
            const struct store_item *version = check->statements[i].item;

            /* The id of a blacked-out one names its copy. */
            if (!version->is_waiting && !version->is_blacked_out) {
                SYSTEM_ARRAY_ADD(versions, version->id);
            }
        }
        for (size_t i = 0; i < check->statements->place_count; i++) {
            if (check->statements->places[i].capture != NULL) {
                warn_of_file(&visit, check, &check->statements->places[i]);
            }
        }
    }
    store_check_free(check);
    present_visit_end(&visit);
}

/* A corrected or joined claim may have the same words. */
static void tell_of_versions(struct store_visibility *room,
                             const struct assay_buffer *versions)
{
    const struct assay_id *ids = system_array_items(versions);
    char other[ASSAY_ID_TEXT_MAX];

    for (size_t i = 0; i < versions->len / sizeof(*ids); i++) {
        struct store_cover cover;

        (void)store_cover_find_id(room, &ids[i], &cover);
        fmt_id_short(ASSAY_ID_CLAIM, ids[i].hash, 0, other);
        if (cover.is_replaced) {
            cli_note("An earlier wording is hidden with this one, since it "
                     "would take its place. To show it: assay hide %s --undo",
                     other);
        } else if (!cover.is_hidden) {
            cli_note("Another version of this claim stays visible, with its "
                     "own verdicts and sources, but not those that were added "
                     "to this one. To hide it, too: assay hide %s",
                     other);
        }
    }
}

static void tell_of_threads(struct store_visibility *room,
                            const struct assay_id *id)
{
    struct assay_buffer files = {0};
    char text[ASSAY_ID_TEXT_MAX];

    store_late_list_files(room, id, &files);
    const struct assay_id *ids = system_array_items(&files);

    for (size_t i = 0; i < files.len / sizeof(*ids); i++) {
        fmt_id_short(ASSAY_ID_CAPTURE, ids[i].hash, 0, text);
        cli_note("The claim's words stay in a saved file or thread. To hide "
                 "that, too: assay hide %s",
                 text);
    }
    assay_buffer_clear(&files);
}

static const char *why_it_stays(const struct store_part *part)
{
    if (part->is_foreign) {
        return "it is not by the claim's desk";
    }
    return part->is_shared ? "it also belongs to another claim"
                           : "you keep it or its whole";
}

static void tell_of_parts(struct store_visibility *room,
                          const struct store_order_request *order)
{
    struct store_part_list parts = {NULL, 0};
    struct assay_id current = order->id;
    char text[ASSAY_ID_TEXT_MAX];
    struct store_item item;
    struct store_row row;

    /* The parts stay as long as readers have the whole in a later wording. */
    (void)store_visibility_is_ok(
        room, store_wordings_public(room->view, &order->id, &current));
    if ((order->is_undo || store_cover_find_id(room, &current, NULL)) &&
        store_item_find(room->view, &order->id, &row, &item) == ASSAY_OK &&
        item.validity.authority != NULL) {
        const struct store_part_query query = {
            .team = item.validity.authority->team, .purpose = STORE_TO_HIDE};

        store_visibility_is_ok(
            room,
            store_whole_list_parts(room->view, &query, &order->id, &parts));
    }
    for (size_t i = 0; i < parts.count; i++) {
        const struct store_part *part = &parts.items[i];

        fmt_id_short(ASSAY_ID_CLAIM, part->id.hash, 0, text);
        if (store_cover_find_id(room, &part->id, NULL)) {
            cli_note(order->is_undo ? "The part %s stays kept from readers. "
                                      "See: assay room list"
                                    : "The part %s is kept from readers, too.",
                     text);
        } else if (!order->is_undo) {
            cli_note(
                "A part stays, since %s. To hide it, too: assay hide %s --all",
                why_it_stays(part), text);
        }
    }
    free(parts.items);
}

static void tell_of_verdicts(struct store_visibility *room,
                             const struct assay_id *id)
{
    struct store_lsn_set versions = {0};
    char text[ASSAY_ID_TEXT_MAX];
    struct store_row row;

    if (store_view_by_id(room->view, id, &row) == ASSAY_OK) {
        store_visibility_is_ok(room, store_parts_list_versions(
                                         room->view, &row.record, &versions));
    }
    for (size_t i = 0; i < versions.count; i++) {
        if (store_view_by_lsn(room->view, versions.list[i], &row) == ASSAY_OK &&
            row.record.body.data != NULL &&
            store_is_published(room->view, &row.record.id) &&
            !store_cover_find(room, &row.record, NULL)) {
            fmt_id_short(ASSAY_ID_VERDICT, row.record.id.hash, 0, text);
            cli_note("Another version of this verdict stays visible. To hide "
                     "it, too: assay hide %s",
                     text);
        }
    }
    store_lsn_set_clear(&versions);
}

static void tell_what_stays(struct cli_context *context,
                            const struct store_order_request *order,
                            const struct assay_buffer *versions)
{
    struct store_visibility room = {.ledger = context->ledger};

    if (cli_context_view(context, STORE_NOW, &room.view) == CLI_DONE) {
        tell_of_versions(&room, versions);
        tell_of_verdicts(&room, &order->id);
        tell_of_parts(&room, order);
        tell_of_threads(&room, &order->id);
    }
    store_view_end(room.view);
    store_visibility_clear(&room);
}

static void tell_of_hidden_wordings(struct cli_context *context,
                                    const struct store_order_request *order,
                                    const char *text)
{
    struct store_lineage wordings = {0};
    struct store_view *view = NULL;
    struct assay_id id = order->id;
    bool has_hidden = false;

    if (cli_context_view(context, STORE_NOW, &view) == CLI_DONE &&
        store_claim_copy_skip_drafts(view, &id) == ASSAY_OK &&
        store_wordings_list(view, &id, STORE_FOR_DESK, &wordings) == ASSAY_OK) {
        for (size_t i = 1; i < wordings.count; i++) {
            const struct assay_id *wording = &wordings.entries[i].id;
            const struct store_cover cover =
                store_cover_of(view, NULL, wording);

            /* No undoing shows a stale copy. */
            if (cover.is_stale_copy) {
                cli_cover_tell_takedown(context, view, wording);
            } else {
                has_hidden |= cover.is_hidden;
            }
        }
    }
    if (has_hidden && !order->takes_all) {
        cli_note("Another wording of this claim stays hidden, with the sources "
                 "and verdicts that were added to it. To show all wordings: "
                 "assay hide %s --all --undo",
                 text);
    }
    store_lineage_clear(&wordings);
    store_view_end(view);
}

static void tell_of_undoing(struct cli_context *context,
                            const struct store_order_request *order,
                            const char *text)
{
    const struct store_cover cover = cli_cover_of(context, &order->id);

    if (cover.is_stale_copy) {
        cli_note("Readers still don't see the record, because another node "
                 "changed its original during a black-out. See: assay show %s",
                 text);
        return;
    }
    if (cover.is_hidden) {
        cli_note("Readers still don't see the record. It is hidden along with "
                 "another one, such as its claim. See: assay room list");
        return;
    }
    cli_note("The record is no longer hidden. " WRITE_AGAIN);
    tell_of_hidden_wordings(context, order, text);
    struct store_visibility room = {.ledger = context->ledger};

    if (cli_context_view(context, STORE_NOW, &room.view) == CLI_DONE) {
        tell_of_parts(&room, order);
    }
    store_view_end(room.view);
    store_visibility_clear(&room);
}

struct hiding {
    struct cli_context *context;
    struct store_order_request order;
    enum assay_err err;
};

static void plan(void *request, struct store_batch *batch)
{
    struct hiding *hiding = request;

    hiding->order.choosing = cli_choices_begin(hiding->context);
    hiding->err = store_order_hide(batch, &hiding->order);
}

/* CLI_NO if there was nothing to undo. */
static enum cli_exit change(struct hiding *hiding)
{
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_batch(hiding->context, &batch);

    if (code == CLI_DONE) {
        plan(hiding, batch);
        code = hiding->err == ASSAY_E_NOT_FOUND
                   ? CLI_NO
                   : cli_context_err(hiding->context, hiding->err);
    }
    if (code == CLI_DONE) {
        code = cli_choices_check(hiding->context, store_batch_view(batch));
    }
    return cli_context_batch_end(hiding->context, batch, code);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *text = cli_args_positional(args, 0);
    struct assay_bytes reason = assay_bytes_of(cli_args_value(args, "reason"));
    bool undoes = cli_args_has(args, "undo");
    struct store_order_request order = {.reason = reason,
                                        .takes_all = cli_args_has(args, "all"),
                                        .is_undo = undoes};
    struct assay_buffer versions = {0};
    enum cli_exit code;

    if (reason.len > REASON_MAX) {
        cli_report("--reason is too long. Keep it to %d bytes.", REASON_MAX);
        return CLI_REFUSED;
    }
    if (undoes && cli_args_has(args, "keep")) {
        cli_report(CLI_KEEP_WITH_UNDO);
        return CLI_USAGE;
    }
    code = cli_choice_find(context, text,
                           order.takes_all ? ASSAY_KIND_CLAIM : 0, &order.id);
    if (code == CLI_DONE && !undoes) {
        code = cli_choices_settle(context, args, plan,
                                  &(struct hiding){context, order, ASSAY_OK});
    }
    if (code != CLI_DONE) {
        return code;
    }
    if (!undoes) {
        look_at_check(context, &order.id, &versions);
    }
    code = change(&(struct hiding){context, order, ASSAY_OK});
    if (code == CLI_NO) {
        cli_report("%s is not hidden. See: assay room list", text);
    } else if (code == CLI_DONE && undoes) {
        tell_of_undoing(context, &order, text);
        (void)cli_cover_warn_if_local(context, &order.id);
    } else if (code == CLI_DONE) {
        cli_note("The record is hidden from readers of this room. Peers still "
                 "get it. " WRITE_AGAIN);
        (void)cli_cover_warn_if_local(context, &order.id);
        tell_what_stays(context, &order, &versions);
    }
    assay_buffer_clear(&versions);
    if (undoes && cli_cover_of(context, &order.id).is_taken_down) {
        cli_note("Its desk has taken it down, so readers still don't see it. "
                 "See: assay help takedown");
    }
    return code;
}

static const struct cli_option options[] = {
    {"reason", "WORDS", "your reason, which readers don't see", false, false},
    {"all", NULL, "a claim in all its wordings", false, false},
    CLI_KEEP_OPTION,
    {"undo", NULL, "show the record again", false, false},
    CLI_YES_OPTION,
    {0}};

const struct cli_command cli_cmd_hide = {
    .name = "hide",
    .summary = "Take a record or a team out of the reading room.",
    .arguments = "ID",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "The record leaves pages, feeds, search, cards, the API and static "
        "files, with everything that is said about it. Hiding a claim also "
        "hides wordings of it that arrive later, and its desk's parts of it. A "
        "part stays if it also belongs to another claim, or if you keep it; a "
        "terminal asks. A source takes along its earlier versions, and a "
        "verdict those before its minor edits and those with the same "
        "reasons.\n\nIf an editor of its desk has added this node, the desk's "
        "other nodes hide it, too. It stays in the ledger, and peers still get "
        "it. To delete its text, use assay erase. For a signed decision that "
        "partners follow, use assay takedown." CLI_HELP_REMOVING,
    .example = "assay hide claim1qqqqqqqq --reason 'names a minor'",
    .run = run,
};
