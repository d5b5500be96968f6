/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Hides a record from the ledger's rooms, and shows it again.
 *
 * An earlier version or a part that was hidden by an order of its own needs its
 * own undoing.
 */
#include "orders.h"

#include "../chain/claim_copy.h"
#include "../fact_check/parts.h"
#include "../fact_check/whole.h"
#include "../log.h"
#include "../public/cover.h"
#include "../write/batch_internal.h"
#include "choose.h"
#include "protocol/rules/publication.h"
#include "system/array.h"

/* What keeps a record out of the room of its own team. */
static enum assay_err find_cover(struct store_batch *batch,
                                 const struct assay_id *id,
                                 struct store_row *row_out,
                                 struct store_cover *cover_out)
{
    struct store_log log;
    struct store_visibility room =
        store_cover_visibility(store_batch_view(batch), &log.team);
    enum assay_err err = store_view_by_id(room.view, id, row_out);

    if (err == ASSAY_OK) {
        err =
            store_log_find(room.view, assay_record_log(&row_out->record), &log);
    }
    if (err == ASSAY_OK) {
        (void)store_cover_find(&room, &row_out->record, cover_out);
        err = room.err;
    }
    store_visibility_clear(&room);
    return err;
}

static enum assay_err put_order(struct store_batch *batch,
                                const struct assay_id *id,
                                struct assay_bytes reason)
{
    struct assay_buffer stored = {0};
    enum assay_err err = store_order_reason(
        store_batch_view(batch), id, STORE_ORDER_WORDINGS, reason, &stored);

    if (err == ASSAY_OK) {
        err = store_choice_put(batch, STORE_CHOICE_HIDDEN, id,
                               assay_buffer_bytes(&stored));
    }
    assay_buffer_clear(&stored);
    return err;
}

/* A later wording or a late record is hidden without an entry of its own. */
static enum assay_err show_again(struct store_batch *batch,
                                 const struct assay_id *id)
{
    struct store_decision shown = {.id = *id, .at_s = batch->now_s};
    struct store_cover cover;
    struct store_row row;
    enum assay_err err = store_choice_remove(batch, STORE_CHOICE_HIDDEN, id);

    if (err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    err = find_cover(batch, id, &row, &cover);
    if (err != ASSAY_OK) {
        return err;
    }
    if (!cover.is_hidden ||
        (row.record.payload.kind != ASSAY_KIND_CLAIM && !cover.is_late)) {
        return ASSAY_E_NOT_FOUND;
    }
    if (shown.at_s <= cover.hidden_s) {
        shown.at_s = cover.hidden_s + 1;
    }
    return store_choice_take(batch, STORE_CHOICE_HIDDEN, &shown);
}

static enum assay_err show_if_hidden(struct store_batch *batch,
                                     const struct assay_id *id,
                                     bool *has_changed)
{
    const enum assay_err err = show_again(batch, id);

    *has_changed |= err == ASSAY_OK;
    return assay_allow_not_found(err);
}

/* Hiding a claim anew gives the decision a new time. The wordings that it has
 * covered so far need entries of their own first. */
static enum assay_err keep_later_hidden(struct store_batch *batch,
                                        const struct assay_id *claim,
                                        struct assay_bytes reason)
{
    struct store_lineage later;
    struct store_cover cover;
    struct store_row row;
    enum assay_err err = store_wordings_list(store_batch_view(batch), claim,
                                             STORE_EVER_LATER, &later);

    for (size_t i = later.count; err == ASSAY_OK && i > 1; i--) {
        const struct assay_id *wording = &later.entries[i - 1].id;

        err = find_cover(batch, wording, &row, &cover);
        if (err == ASSAY_OK && cover.is_hidden && !cover.is_replaced &&
            !assay_id_equal(&cover.hidden, wording)) {
            err = put_order(batch, wording, reason);
        }
    }
    store_lineage_clear(&later);
    return err;
}

/* Those that a retraction has cut off, and today's with their drafts. */
static void find_wordings(struct store_walk *walk,
                          const struct assay_record *claim)
{
    static const enum store_scope scopes[] = {STORE_EVER_PUBLIC,
                                              STORE_FOR_DESK};
    struct store_lineage wordings;

    for (size_t scope = 0; scope < sizeof(scopes) / sizeof(*scopes); scope++) {
        store_walk_ok(walk, store_wordings_list(walk->view, &claim->id,
                                                scopes[scope], &wordings));
        for (size_t i = 1; i < wordings.count; i++) {
            store_walk_take_id(walk, &wordings.entries[i].id);
        }
        store_lineage_clear(&wordings);
    }
}

static const struct store_walk_rules rules = {
    .find = {[STORE_BOND_SUPERSEDED] = store_parts_find_same_reasons,
             [STORE_BOND_WORDINGS] = find_wordings,
             [STORE_BOND_EARLIER_EDITS] = store_parts_find_mended}};

/* The old id of a blacked-out claim also names its copies. */
static void take_with_copies(struct store_walk *walk, struct assay_id id)
{
    store_walk_take_id(walk, &id);
    for (size_t step = 0;
         step < ASSAY_ORIGINALS_MAX &&
         store_walk_ok(walk, store_claim_copy_next(walk->view, &id));
         step++) {
        store_walk_take_id(walk, &id);
    }
}

/* The record that was named comes first, and its copies next. */
struct targets {
    struct assay_buffer ids;
    size_t named_count;
    size_t whole_count;          /* The wordings of parts come after these. */
    struct assay_buffer decided; /* Also those that keep their own order. */
};

/* Whether an order of its own hides a record, and not that of the whole. */
static bool is_apart(struct store_visibility *room,
                     const struct targets *targets, const struct assay_id *id)
{
    const struct assay_id *ids = system_array_items(&targets->ids);
    bool is_so = true;

    for (size_t i = 0; is_so && i < targets->whole_count; i++) {
        is_so = store_cover_is_hidden_apart(room, id, &ids[i]);
    }
    return is_so;
}

/* A part is hidden in all its wordings. */
static void add_part(struct store_walk *walk, struct store_visibility *room,
                     const struct assay_id *part, struct targets *targets)
{
    const struct store_order_request *order = walk->context;
    const struct store_lsn_set *found = walk->found;
    struct store_cover cover;
    struct store_row row;
    size_t at = found->count;

    (void)store_cover_find_id(room, part, &cover);
    const bool stays_hidden =
        cover.is_hidden && is_apart(room, targets, &cover.hidden);

    if (store_walk_ok(walk, store_view_by_id(walk->view, part, &row))) {
        store_walk_take(walk, &row);
        find_wordings(walk, &row.record);
    }
    for (; at < found->count &&
           store_walk_ok(walk,
                         store_view_by_lsn(walk->view, found->list[at], &row));
         at++) {
        const struct assay_id *id = &row.record.id;

        SYSTEM_ARRAY_ADD(&targets->decided, *id);
        if (!stays_hidden && !is_apart(room, targets, id) &&
            (!order->is_undo ||
             store_visibility_has(room, STORE_CHOICE_HIDDEN, id))) {
            SYSTEM_ARRAY_ADD(&targets->ids, *id);
        }
    }
}

static bool is_hidden(struct store_view *view, const struct assay_id *team,
                      const struct assay_id *id)
{
    return store_cover_of(view, team, id).is_hidden;
}

/* The parts and page notices stay as long as readers have the whole in a later
 * wording. */
static void add_parts(struct store_walk *walk, struct store_visibility *room,
                      struct targets *targets)
{
    const struct store_order_request *order = walk->context;
    struct store_part_list parts = {NULL, 0};
    struct assay_buffer taken = {};
    struct assay_id current = order->id;
    struct store_row row;
    struct store_log log;

    if (!store_walk_ok(walk, assay_buffer_err(&targets->ids)) ||
        !store_walk_ok(walk, store_view_by_id(walk->view, &current, &row)) ||
        !store_walk_ok(
            walk,
            store_log_find(walk->view, assay_record_log(&row.record), &log))) {
        return;
    }
    const struct store_parts_choice choice = {
        .whole = order->id,
        .query = {.team = log.team,
                  .purpose = STORE_TO_HIDE,
                  .has_former = order->is_undo},
        .proposal = STORE_CHOSEN_TAKE};

    targets->whole_count = targets->ids.len / ASSAY_ID_SIZE;
    (void)store_walk_ok(
        walk, store_wordings_public(walk->view, &order->id, &current));
    if (order->is_undo) {
        store_walk_ok(walk, store_whole_list_parts(walk->view, &choice.query,
                                                   &order->id, &parts));
        store_walk_ok(walk, store_parts_list_notices(walk->view, &order->id,
                                                     is_hidden, &taken));
    } else if (system_array_has_id(system_array_items(&targets->ids),
                                   targets->whole_count, &current)) {
        store_walk_ok(walk, store_choose_parts(walk->view, &order->choosing,
                                               &choice, &taken));
        store_walk_ok(walk, store_parts_list_notices(walk->view, &order->id,
                                                     is_hidden, &taken));
    }
    for (size_t i = 0; i < parts.count + taken.len / ASSAY_ID_SIZE; i++) {
        const struct assay_id *ids = system_array_items(&taken);
        const struct assay_id id =
            i < parts.count ? parts.items[i].id : ids[i - parts.count];

        add_part(walk, room, &id, targets);
        store_walk_ok(
            walk, store_parts_list_notices(walk->view, &id, is_hidden, &taken));
    }
    free(parts.items);
    assay_buffer_clear(&taken);
}

/* Lists the records that get an entry; rooms derive the rest from these. An
 * earlier version that is hidden for a reason of its own keeps that. */
static enum assay_err list_hidden(struct store_view *view,
                                  const struct store_order_request *order,
                                  struct targets *targets)
{
    struct store_visibility room = store_cover_visibility(view, NULL);
    struct store_order_request context = *order;
    struct store_lsn_set found = {0};
    struct store_walk walk = {.view = view,
                              .purpose = STORE_TO_HIDE,
                              .takes_all = order->takes_all,
                              .rules = &rules,
                              .context = &context,
                              .found = &found};
    struct store_row row;

    walk.err = store_lsn_set_init(&found, store_view_last_lsn(view));
    SYSTEM_ARRAY_ADD(&targets->ids, order->id);
    take_with_copies(&walk, order->id);
    const size_t named_count = found.count;

    targets->named_count = named_count > 0 ? named_count : 1;
    for (size_t i = 0; i < named_count; i++) {
        if (store_walk_ok(&walk,
                          store_view_by_lsn(view, found.list[i], &row))) {
            store_walk_step(&walk, &row.record,
                            STORE_BOND(WORDINGS) | STORE_BOND(EARLIER_EDITS));
            store_walk_step(&walk, &row.record, STORE_BOND(SUPERSEDED));
        }
    }
    for (size_t i = 0;
         i < found.count &&
         store_walk_ok(&walk, store_view_by_lsn(view, found.list[i], &row));
         i++) {
        SYSTEM_ARRAY_ADD(&targets->decided, row.record.id);
        if (i > 0 &&
            (order->takes_all || i < named_count ||
             !store_cover_is_hidden_apart(&room, &row.record.id, &order->id))) {
            SYSTEM_ARRAY_ADD(&targets->ids, row.record.id);
        }
    }
    add_parts(&walk, &room, targets);
    store_lsn_set_clear(&found);
    store_visibility_clear(&room);
    return walk.err == ASSAY_OK ? room.err : walk.err;
}

/* Copies come before their original. Its order would pass through them to the
 * later wordings, which their own orders have to keep. */
static enum assay_err hide_all(struct store_batch *batch,
                               const struct store_order_request *order,
                               const struct targets *targets)
{
    const struct assay_id *ids = system_array_items(&targets->ids);
    const size_t named_count = targets->named_count;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && !order->takes_all && i < named_count;
         i++) {
        err = keep_later_hidden(batch, &ids[i], order->reason);
    }
    for (size_t i = named_count; err == ASSAY_OK && i > 0; i--) {
        err = put_order(batch, &ids[i - 1], order->reason);
    }
    for (size_t i = named_count;
         err == ASSAY_OK && i < targets->ids.len / sizeof(*ids); i++) {
        err = assay_allow_not_found(put_order(batch, &ids[i], order->reason));
    }
    return err;
}

/* ASSAY_E_NOT_FOUND if the original was blacked out as a draft, since its copy
 * then has no link to it. */
static enum assay_err check_is_linked(struct store_view *view,
                                      const struct assay_id *copy,
                                      const struct assay_id *original)
{
    struct store_lineage earlier;
    enum assay_err err =
        store_wordings_list(view, copy, STORE_EVER_EARLIER, &earlier);

    if (err == ASSAY_OK && !store_lineage_has(&earlier, original)) {
        err = ASSAY_E_NOT_FOUND;
    }
    store_lineage_clear(&earlier);
    return err;
}

/* Sources and verdicts stay on a published claim when it is blacked out, so it
 * is shown again with its copy. Nothing stays on a draft, and only its order
 * withholds a wording that a colleague has made of it meanwhile. */
static enum assay_err show_originals(struct store_batch *batch,
                                     struct assay_id id, bool *has_changed)
{
    struct store_view *view = store_batch_view(batch);
    enum assay_err err = ASSAY_OK;

    for (size_t step = 0; err == ASSAY_OK && step < ASSAY_ORIGINALS_MAX;
         step++) {
        const struct assay_id copy = id;

        err = store_claim_copy_previous(view, &id);
        if (err == ASSAY_OK) {
            err = check_is_linked(view, &copy, &id);
        }
        if (err == ASSAY_OK) {
            err = show_if_hidden(batch, &id, has_changed);
        }
    }
    return assay_allow_not_found(err);
}

/* Without takes_all, the earlier edits of a source or verdict are shown again
 * only if it was hidden itself. */
static enum assay_err show_all(struct store_batch *batch,
                               const struct store_order_request *order,
                               const struct targets *targets)
{
    const struct assay_id *ids = system_array_items(&targets->ids);
    const size_t count = targets->ids.len / sizeof(*ids);
    bool has_changed = false;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0;
         err == ASSAY_OK && i < count &&
         (order->takes_all || i < targets->named_count || has_changed);
         i++) {
        err = show_if_hidden(batch, &ids[i], &has_changed);
    }
    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        err = show_originals(batch, ids[i], &has_changed);
    }
    return err == ASSAY_OK && !has_changed ? ASSAY_E_NOT_FOUND : err;
}

enum assay_err store_order_hide(struct store_batch *batch,
                                const struct store_order_request *request)
{
    struct targets targets = {.named_count = 0};
    enum assay_err err =
        list_hidden(store_batch_view(batch), request, &targets);

    if (err == ASSAY_OK) {
        err = assay_buffer_err(&targets.ids);
    }
    if (err == ASSAY_OK) {
        err = assay_buffer_err(&targets.decided);
    }
    const struct assay_id *ids = system_array_items(&targets.ids);

    for (size_t i = 0; err == ASSAY_OK && i < targets.named_count; i++) {
        err = store_order_follow_decisions(batch, &ids[i]);
    }
    if (err == ASSAY_OK) {
        err = store_order_follow_all(batch, &targets.decided);
    }
    if (err == ASSAY_OK) {
        err = request->is_undo ? show_all(batch, request, &targets)
                               : hide_all(batch, request, &targets);
    }
    assay_buffer_clear(&targets.ids);
    assay_buffer_clear(&targets.decided);
    return err;
}
