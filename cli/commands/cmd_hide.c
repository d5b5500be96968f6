/* SPDX-License-Identifier: Apache-2.0 */
#include "../report.h"
#include "../write/covers.h"
#include "../write/orders.h"
#include "../write/room_choice.h"
#include "formats/text/display.h"
#include "store/chain/lineage.h"
#include "store/fact_check/parts.h"
#include "store/fact_check/wordings.h"
#include "store/lists.h"
#include "store/public/late_list.h"
#include "store/refs.h"
#include "system/array.h"
#include "web/item_id.h"
#include "web/room/visit.h"

/* Bytes of a reason: a paragraph. */
#define REASON_MAX 1024

/* Whether a claim or a source of another check names a capture. */
static bool is_used_elsewhere(struct web_visit *visit,
                              const struct store_chain *chain,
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

        if (claim != NULL && !store_chain_has(chain, claim) &&
            web_visit_shows(visit, &row)) {
            return true;
        }
    }
    return false;
}

static void warn_of_file(struct web_visit *visit,
                         const struct store_chain *chain,
                         const struct store_place *place)
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    char text[ASSAY_ID_TEXT_MAX];
    struct store_row row;
    uint64_t lsn = 0;

    memcpy(query.id.hash, place->about.sha256, ASSAY_HASH_SIZE);
    while (store_list_next(visit->view, &query, &lsn, &row) == ASSAY_OK) {
        if (is_used_elsewhere(visit, chain, &row.record.id, ASSAY_KIND_CLAIM) ||
            is_used_elsewhere(visit, chain, &row.record.id,
                              ASSAY_KIND_SOURCE)) {
            web_item_id(place->capture, 0, text);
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
    const struct web_room room = {.ledger = context->ledger};
    const struct store_chain_options options = {0};
    struct store_chain *chain = NULL;
    struct web_visit visit;

    const enum assay_err err = web_visit_begin(&visit, &room, STORE_NOW);

    if (err == ASSAY_OK) {
        visit.visibility->skips_damage = true;
    }
    if (err == ASSAY_OK &&
        web_visit_chain(&visit, id, &options, &chain) == ASSAY_OK) {
        for (size_t i = 0; i < chain->joined_count; i++) {
            if (!chain->joined[i].item.is_waiting) {
                SYSTEM_ARRAY_ADD(versions, chain->joined[i].item.id);
            }
        }
        for (size_t i = 0; i < chain->place_count; i++) {
            if (chain->places[i].capture != NULL) {
                warn_of_file(&visit, chain, &chain->places[i]);
            }
        }
    }
    store_chain_free(chain);
    web_visit_end(&visit);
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

static void tell_what_stays(struct cli_context *context,
                            const struct assay_id *id,
                            const struct assay_buffer *versions)
{
    struct store_visibility room = {.ledger = context->ledger};

    if (cli_context_view(context, STORE_NOW, &room.view) == CLI_DONE) {
        tell_of_versions(&room, versions);
        tell_of_threads(&room, id);
    }
    store_view_end(room.view);
    store_visibility_clear(&room);
}

static enum cli_exit put_order(struct cli_context *context,
                               const struct assay_id *id,
                               const struct assay_bytes *reason)
{
    struct assay_buffer stored = {0};
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_context_err(
            context,
            cli_order_reason(view, id, STORE_ORDER_WORDINGS, *reason, &stored));
    }
    store_view_end(view);
    if (code == CLI_DONE) {
        const struct assay_bytes value = assay_buffer_bytes(&stored);

        code = cli_choose(context, STORE_CHOICE_HIDDEN, id, &value);
    }
    assay_buffer_clear(&stored);
    return code;
}

/* A later wording or a late record is hidden without an entry of its own. */
static enum cli_exit show_again(struct cli_context *context,
                                const struct assay_id *id)
{
    enum cli_exit code = cli_choose(context, STORE_CHOICE_HIDDEN, id, NULL);
    const struct store_cover cover = cli_cover_of(context, id);
    struct store_decision shown = {.id = *id, .at_s = context->now_s};
    struct store_batch *batch = NULL;
    struct store_row row;

    if (code != CLI_NO || !cover.is_hidden) {
        return code;
    }
    if (shown.at_s <= cover.hidden_s) {
        shown.at_s = cover.hidden_s + 1;
    }
    code = cli_context_batch(context, &batch);
    if (code == CLI_DONE) {
        code = cli_context_err(
            context, store_view_by_id(store_batch_view(batch), id, &row));
    }
    if (code == CLI_DONE && row.record.payload.kind != ASSAY_KIND_CLAIM &&
        !cover.is_late) {
        code = CLI_NO;
    }
    if (code == CLI_DONE) {
        code = cli_context_err(
            context, store_choice_take(batch, STORE_CHOICE_HIDDEN, &shown));
    }
    return cli_context_batch_end(context, batch, code);
}

/* Hiding a claim anew gives the decision a new time. The wordings that it has
 * covered so far need entries of their own first. */
static enum cli_exit hide_one(struct cli_context *context,
                              const struct assay_id *id,
                              const struct assay_bytes *reason)
{
    struct store_lineage later = {NULL, 0};
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_context_err(
            context, store_lineage_find(view, id, STORE_LATER, &later));
    }
    store_view_end(view);
    for (size_t i = later.count; code == CLI_DONE && i > 1; i--) {
        const struct assay_id *wording = &later.entries[i - 1].id;
        const struct store_cover cover = cli_cover_of(context, wording);

        if (cover.is_hidden && !cover.is_replaced &&
            !assay_id_equal(&cover.hidden, wording)) {
            code = put_order(context, wording, reason);
        }
    }
    store_lineage_clear(&later);
    if (code == CLI_DONE) {
        code = cli_cover_spare_successors(context, id);
    }
    return code == CLI_DONE ? put_order(context, id, reason) : code;
}

/* Today's wordings with their drafts, and those that a retraction has cut off.
 */
static enum assay_err find_wordings(struct store_view *view,
                                    const struct assay_id *id,
                                    struct store_lineage *all_out)
{
    struct store_wordings wordings;
    enum assay_err err =
        store_wordings_find(view, id, STORE_FOR_DESK, &wordings);

    if (err == ASSAY_OK) {
        err = store_lineage_find(view, id, STORE_ALL_WORDINGS, all_out);
    }
    for (size_t i = 0; err == ASSAY_OK && i < wordings.all.count; i++) {
        const struct store_lineage_entry entry = {
            .id = wordings.all.claims[i].id};

        if (!store_lineage_has(all_out, &entry.id)) {
            err = SYSTEM_ARRAY_PUSH(all_out->entries, all_out->count, &entry);
        }
    }
    return err;
}

/* reason NULL shows them again. CLI_NO if none was hidden. */
static enum cli_exit choose_wordings(struct cli_context *context,
                                     const struct assay_id *id,
                                     const struct assay_bytes *reason)
{
    struct store_lineage all = {NULL, 0};
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);
    enum cli_exit result = CLI_NO;

    if (code == CLI_DONE) {
        code = cli_context_err(context, find_wordings(view, id, &all));
    }
    store_view_end(view);
    for (size_t i = 0; code == CLI_DONE && i < all.count; i++) {
        const struct assay_id *wording = &all.entries[i].id;
        const enum cli_exit one = reason == NULL
                                      ? show_again(context, wording)
                                      : put_order(context, wording, reason);

        result = one == CLI_DONE ? CLI_DONE : result;
        code = one == CLI_NO ? CLI_DONE : one;
    }
    store_lineage_clear(&all);
    return code == CLI_DONE ? result : code;
}

/* The earlier versions that are hidden and shown with a source or a verdict. */
static enum cli_exit list_mended(struct cli_context *context,
                                 const struct assay_id *id,
                                 struct assay_buffer *ids)
{
    struct store_visibility room = {.ledger = context->ledger};
    struct assay_id version = *id;
    const enum cli_exit code = cli_context_view(context, STORE_NOW, &room.view);

    if (code != CLI_DONE) {
        return code;
    }
    while (store_visibility_is_ok(
        &room, store_parts_move_to_mended(room.view, &version))) {
        if (!store_cover_is_hidden_apart(&room, &version, id)) {
            SYSTEM_ARRAY_ADD(ids, version);
        }
    }
    const enum assay_err err =
        room.err != ASSAY_OK ? room.err : assay_buffer_err(ids);

    store_view_end(room.view);
    store_visibility_clear(&room);
    return cli_context_err(context, err);
}

/* reason NULL shows them again. CLI_NO if the record was not hidden. */
static enum cli_exit choose_versions(struct cli_context *context,
                                     const struct assay_id *id,
                                     const struct assay_bytes *reason)
{
    struct assay_buffer mended = {0};
    enum cli_exit code = list_mended(context, id, &mended);
    const struct assay_id *ids = system_array_items(&mended);

    if (code == CLI_DONE) {
        code = reason == NULL ? show_again(context, id)
                              : hide_one(context, id, reason);
    }
    for (size_t i = 0; code == CLI_DONE && i < mended.len / sizeof(*ids); i++) {
        code = reason == NULL ? show_again(context, &ids[i])
                              : put_order(context, &ids[i], reason);
        code = code == CLI_NO ? CLI_DONE : code;
    }
    assay_buffer_clear(&mended);
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *text = cli_args_positional(args, 0);
    struct assay_bytes reason = assay_bytes_of(cli_args_value(args, "reason"));
    bool undoes = cli_args_has(args, "undo");
    const bool takes_all = cli_args_has(args, "all");
    struct assay_buffer versions = {0};
    struct assay_id id;
    enum cli_exit code;

    if (reason.len > REASON_MAX) {
        cli_report("--reason is too long. Keep it to %d bytes.", REASON_MAX);
        return CLI_REFUSED;
    }
    code =
        cli_choice_find(context, text, takes_all ? ASSAY_KIND_CLAIM : 0, &id);
    if (code != CLI_DONE) {
        return code;
    }
    if (!undoes) {
        look_at_check(context, &id, &versions);
    }
    if (takes_all) {
        code = choose_wordings(context, &id, undoes ? NULL : &reason);
    } else {
        code = choose_versions(context, &id, undoes ? NULL : &reason);
    }
    if (code == CLI_NO) {
        cli_report("%s is not hidden. See: assay room list", text);
    } else if (code == CLI_DONE) {
        cli_note(
            "%s If you serve static files, write them again with assay site.",
            undoes ? "The record is no longer hidden."
                   : "The record is hidden from readers of this room. Peers "
                     "still get it.");
        (void)cli_cover_warn_if_local(context, &id);
    }
    if (code == CLI_DONE && !undoes) {
        tell_what_stays(context, &id, &versions);
    }
    assay_buffer_clear(&versions);
    if (undoes && cli_cover_of(context, &id).is_taken_down) {
        cli_note("Its desk has taken it down, so readers still don't see it. "
                 "See: assay help takedown");
    }
    return code;
}

static const struct cli_option options[] = {
    {"reason", "WORDS", "your reason, which readers don't see", false, false},
    {"all", NULL, "a claim in all its wordings", false, false},
    {"undo", NULL, "show the record again", false, false},
    {0}};

const struct cli_command cli_cmd_hide = {
    .name = "hide",
    .team = CLI_TEAM_IGNORED,
    .summary = "Take a record or a team out of the reading room.",
    .arguments = "ID",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "The record leaves pages, feeds, search, cards, the API and "
               "static files, with everything that is said about it. Hiding a "
               "claim also hides wordings of it that arrive later. A "
               "source takes along its earlier versions, and a verdict "
               "those before its minor edits. If "
               "an editor of its desk has added this node, the desk's other "
               "nodes hide it, too. It stays in the ledger, and peers still "
               "get it. To delete its text, use assay erase. For a signed "
               "decision that partners follow, use assay takedown.",
    .example = "assay hide claim1qqqqqqqq --reason 'names a minor'",
    .run = run,
};
