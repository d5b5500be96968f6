/* SPDX-License-Identifier: Apache-2.0 */
#include "desk_lists.h"

#include "store/desk/decision.h"

_Static_assert(STORE_DECISIONS_PIECE_MAX <= ASSAY_DESK_DATA_MAX,
               "decisions fit into a message");
_Static_assert(STORE_INVENTORY_PIECE_MAX <= ASSAY_DESK_DATA_MAX,
               "a piece of an inventory fits into a message");

/* Only the node that made a place reads it, and any bytes are a place. */
struct place {
    struct assay_id id;
    uint64_t numbers[3];
};

_Static_assert(sizeof(struct place) <= ASSAY_DESK_PLACE_MAX,
               "a place fits into a message");

/* These two return ASSAY_E_NOT_FOUND with the last piece. */
static enum assay_err list_decisions(struct store_view *view,
                                     const struct assay_desk_message *want,
                                     struct place *place,
                                     struct assay_buffer *piece)
{
    struct store_decisions_cursor cursor = {.sort = (uint8_t)place->numbers[0],
                                            .after = place->id};
    const enum assay_err err =
        want->list == ASSAY_DESK_TRUSTED
            ? store_decisions_list_trusted(view, &want->team, &cursor, piece)
            : store_decisions_list(view, &want->team, &cursor, piece);

    *place = (struct place){cursor.after, {cursor.sort}};
    return err == ASSAY_OK && cursor.is_done ? ASSAY_E_NOT_FOUND : err;
}

static enum assay_err list_inventory(struct store_view *view,
                                     const struct assay_id *desk,
                                     struct place *place,
                                     struct assay_buffer *piece)
{
    struct store_inventory_cursor cursor = {
        place->id, place->numbers[0], {place->numbers[1], place->numbers[2]}};
    const enum assay_err err = store_inventory_list(view, desk, &cursor, piece);

    *place = (struct place){cursor.team,
                            {cursor.after_log, cursor.row.seq, cursor.row.lsn}};
    return err;
}

static enum assay_err list(struct store_view *view,
                           const struct node_desk_talk *talk,
                           const struct assay_desk_message *want,
                           struct place *place, struct assay_buffer *piece)
{
    if (want->list == ASSAY_DESK_INVENTORY) {
        return list_inventory(view, &talk->team, place, piece);
    }
    if (want->list == ASSAY_DESK_TRUSTED && want->place.len == 0) {
        return store_move_list_alliances(view, &talk->team, piece);
    }
    return list_decisions(view, want, place, piece);
}

static bool is_takedown(const struct store_decision *decision)
{
    return decision->sort == STORE_DECISION_HIDDEN ||
           decision->sort == STORE_DECISION_ERASED;
}

/* Any team can name any node, and doesn't get its operator's notes by that. */
static enum assay_err drop_reasons(struct assay_buffer *piece)
{
    struct assay_buffer plain = {0};
    struct assay_cbor_reader reader;
    struct store_decision decision;

    assay_cbor_reader_init(&reader, assay_buffer_bytes(piece));
    while (reader.err == ASSAY_OK && reader.pos < piece->len) {
        store_decision_read(&reader, &decision);
        if (is_takedown(&decision)) {
            decision.value = ASSAY_BYTES_NONE;
        }
        store_decision_add(&plain, &decision);
    }
    assay_buffer_clear(piece);
    *piece = plain;
    return reader.err == ASSAY_OK ? assay_buffer_err(piece) : reader.err;
}

enum assay_err node_desk_lists_answer(const struct node_desk_talk *talk,
                                      const struct node_desk_world *world,
                                      const struct assay_desk_message *want)
{
    struct assay_desk_message answer = *want;
    struct assay_buffer piece = {0};
    struct store_view *view = NULL;
    struct place place = {{{0}}, {0}};

    if (want->list > ASSAY_DESK_INVENTORY ||
        (want->list != ASSAY_DESK_DECISIONS && talk->role != NODE_DESK_TARGET &&
         talk->role != NODE_DESK_HEIR)) {
        return ASSAY_OK;
    }
    if (want->place.len == sizeof(place)) {
        memcpy(&place, want->place.data, sizeof(place));
    }
    enum assay_err err = store_view_begin(world->ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = list(view, talk, want, &place, &piece);
    }
    store_view_end(view);
    const bool is_last = err == ASSAY_E_NOT_FOUND;

    err = is_last ? ASSAY_OK : err;
    if (err == ASSAY_OK && talk->role == NODE_DESK_MIRROR) {
        err = drop_reasons(&piece);
    }
    if (err == ASSAY_OK) {
        answer.step = ASSAY_DESK_PIECE;
        answer.place = (struct assay_bytes){(const uint8_t *)&place,
                                            is_last ? 0 : sizeof(place)};
        answer.data = assay_buffer_bytes(&piece);
        world->send(world->context, talk->link, &answer);
    }
    assay_buffer_clear(&piece);
    return err;
}

/* Whether this ledger's operator has hidden or erased what a decision is about.
 */
static bool is_operators(struct store_view *view, const struct assay_id *desk,
                         const struct store_decision *theirs)
{
    struct store_decision ours = *theirs;
    struct store_decision heard = *theirs;

    return store_decision_get(view, desk, &ours) == ASSAY_OK && ours.is_on &&
           (store_heard_get(view, desk, &heard) != ASSAY_OK ||
            store_decision_is_later(&ours, &heard));
}

/* Only a desk at home may undo what the operator has ordered. Of a team that is
 * not at work here, nothing else is taken than hiding and erasing. */
static bool is_allowed(struct store_view *view,
                       const struct node_desk_talk *talk,
                       const struct store_decision *decision)
{
    /* A checker's node may bring a reader's report, but not close one. */
    if (talk->is_unheeded &&
        (decision->sort != STORE_DECISION_REPORT || !decision->is_on)) {
        return false;
    }
    return is_takedown(decision) ? !is_operators(view, &talk->team, decision)
                                 : talk->role != NODE_DESK_MIRROR;
}

static enum assay_err keep_allowed(struct store_view *view,
                                   const struct node_desk_talk *talk,
                                   struct assay_bytes piece,
                                   struct assay_buffer *kept)
{
    struct assay_cbor_reader reader;
    struct store_decision decision;
    const enum assay_err err = store_decisions_check(piece);

    assay_cbor_reader_init(&reader, piece);
    while (err == ASSAY_OK && reader.pos < piece.len) {
        store_decision_read(&reader, &decision);
        if (is_allowed(view, talk, &decision)) {
            store_decision_add(kept, &decision);
        }
    }
    return err == ASSAY_OK ? assay_buffer_err(kept) : err;
}

enum assay_err node_desk_lists_take(struct node_desk_talk *talk,
                                    const struct node_desk_world *world,
                                    struct assay_bytes piece)
{
    const bool is_inventory = talk->pull.list == ASSAY_DESK_INVENTORY;
    struct assay_buffer kept = {0};
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(world->ledger, STORE_NOW, &view);

    if (err == ASSAY_OK && is_inventory) {
        err = store_inventory_check_piece(view, piece, &talk->check);
    } else if (err == ASSAY_OK &&
               (talk->role == NODE_DESK_MIRROR || talk->is_guest ||
                talk->is_closed || talk->is_unheeded)) {
        err = keep_allowed(view, talk, piece, &kept);
        piece = assay_buffer_bytes(&kept);
    }
    store_view_end(view);
    if (err == ASSAY_OK && !is_inventory) {
        err = store_decisions_merge_from(world->ledger, &talk->team,
                                         &talk->node, piece, world->now_s);
    }
    assay_buffer_clear(&kept);
    return err;
}
