/* SPDX-License-Identifier: Apache-2.0 */
#include "move.h"

#include "../local.h"
#include "../teams/hosted.h"
#include "../teams/known_nodes.h"
#include "../teams/moves.h"
#include "../teams/restored.h"
#include "../teams/ties.h"
#include "../write/batch_end.h"
#include "decision.h"
#include "protocol/kinds/roster.h"
#include "protocol/rules/holding.h"

#include <stdio.h>

#define COUNT_FIELDS 5
#define ENTRY_MAX (STORE_MOVE_PLAN_MAX + ASSAY_ADDRESS_MAX + 128)

static void write_counts(struct assay_cbor_writer *writer,
                         const struct store_inventory_counts *counts)
{
    assay_cbor_write_uint(writer, counts->records);
    assay_cbor_write_uint(writer, counts->records_lacking);
    assay_cbor_write_uint(writer, counts->files);
    assay_cbor_write_uint(writer, counts->files_lacking);
    assay_cbor_write_uint(writer, counts->others_lacking);
}

static uint64_t read_count(struct assay_cbor_reader *reader, uint64_t max)
{
    const uint64_t count = assay_cbor_read_uint(reader);

    return count < max ? count : max;
}

static void read_counts(struct assay_cbor_reader *reader,
                        struct store_inventory_counts *counts)
{
    counts->records = read_count(reader, ASSAY_NUMBER_MAX);
    counts->records_lacking = read_count(reader, counts->records);
    counts->files = read_count(reader, ASSAY_NUMBER_MAX);
    counts->files_lacking = read_count(reader, counts->files);
    counts->others_lacking = read_count(reader, ASSAY_NUMBER_MAX);
}

static void write_hash(struct assay_cbor_writer *writer, const uint8_t *hash)
{
    assay_cbor_write_bytes(writer, (struct assay_bytes){hash, ASSAY_HASH_SIZE});
}

/* Ends an array of count fields, of which known were read. */
static bool finish(struct assay_cbor_reader *reader, size_t count, size_t known)
{
    for (size_t i = known; i < count; i++) {
        (void)assay_cbor_skip(reader);
    }
    return count >= known && assay_cbor_reader_finish(reader, NULL) == ASSAY_OK;
}

void store_move_progress_write(struct assay_cbor_writer *writer,
                               const struct store_move_progress *progress)
{
    assay_cbor_write_array(writer, COUNT_FIELDS + 4);
    write_counts(writer, &progress->counts);
    assay_cbor_write_bool(writer, progress->is_complete);
    assay_cbor_write_bool(writer, progress->is_guest);
    write_hash(writer, progress->inventory);
    write_hash(writer, progress->decisions);
}

bool store_move_progress_read(struct assay_bytes bytes,
                              struct store_move_progress *progress_out)
{
    struct assay_cbor_reader reader;

    assay_cbor_reader_init(&reader, bytes);
    const size_t count = assay_cbor_read_array(&reader, 64);

    read_counts(&reader, &progress_out->counts);
    progress_out->is_complete = assay_cbor_read_bool(&reader);
    progress_out->is_guest = assay_cbor_read_bool(&reader);
    assay_cbor_read_fixed(&reader, progress_out->inventory, ASSAY_HASH_SIZE);
    assay_cbor_read_fixed(&reader, progress_out->decisions, ASSAY_HASH_SIZE);
    return finish(&reader, count, COUNT_FIELDS + 4);
}

static bool read_entry(struct assay_bytes value, struct store_move *move)
{
    struct assay_cbor_reader reader;

    assay_cbor_reader_init(&reader, value);
    const size_t count = assay_cbor_read_array(&reader, 64);

    read_counts(&reader, &move->counts);
    assay_cbor_read_fixed(&reader, move->node.bytes, ASSAY_KEY_SIZE);
    move->address = assay_cbor_read_bytes(&reader, ASSAY_ADDRESS_MAX);
    move->plan = assay_cbor_read_bytes(&reader, STORE_MOVE_PLAN_MAX);
    if (count <= COUNT_FIELDS + 3) {
        return finish(&reader, count, COUNT_FIELDS + 3);
    }
    move->is_restored = assay_cbor_read_bool(&reader);
    return finish(&reader, count, COUNT_FIELDS + 4);
}

static struct assay_bytes key_of(const struct assay_id *team)
{
    return (struct assay_bytes){team->hash, ASSAY_ID_SIZE};
}

enum assay_err store_move_find(struct store_view *view,
                               const struct assay_id *team,
                               struct store_move *move_out)
{
    struct store_move move = {.team = *team};
    struct assay_bytes value;
    enum assay_err err =
        store_local_get(view, STORE_LOCAL_MOVE, key_of(team), &value);

    if (err == ASSAY_OK && !read_entry(value, &move)) {
        err = ASSAY_E_CORRUPT;
    }
    if (err == ASSAY_OK) {
        *move_out = move;
    }
    return err;
}

enum assay_err store_move_put(struct store_batch *batch,
                              const struct store_move *move)
{
    uint8_t space[ENTRY_MAX];
    struct assay_cbor_writer writer;

    if (move->plan.len > STORE_MOVE_PLAN_MAX ||
        move->address.len > ASSAY_ADDRESS_MAX) {
        return ASSAY_E_LIMIT;
    }
    assay_cbor_writer_init(&writer, space, sizeof(space));
    assay_cbor_write_array(&writer, COUNT_FIELDS + 4);
    write_counts(&writer, &move->counts);
    write_hash(&writer, move->node.bytes);
    assay_cbor_write_bytes(&writer, move->address);
    assay_cbor_write_bytes(&writer, move->plan);
    assay_cbor_write_bool(&writer, move->is_restored);
    return store_local_put(store_batch_view(batch), STORE_LOCAL_MOVE,
                           key_of(&move->team),
                           (struct assay_bytes){space, writer.len});
}

enum assay_err store_move_remove(struct store_batch *batch,
                                 const struct assay_id *team)
{
    const enum assay_err err = store_local_del(store_batch_view(batch),
                                               STORE_LOCAL_MOVE, key_of(team));

    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* A damaged entry must not keep a backup from being restored and repaired. */
enum assay_err store_move_suspend_all(struct store_batch *batch)
{
    struct store_view *view = store_batch_view(batch);
    struct store_hosting hosting = {.is_guest = false};
    struct store_move move;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && store_hosting_next(view, &hosting) == ASSAY_OK) {
        if (store_move_find(view, &hosting.team, &move) == ASSAY_OK &&
            move.address.len > 0) {
            move.is_restored = true;
            err = store_move_put(batch, &move);
        }
    }
    return err;
}

bool store_move_is_suspended(struct store_view *view,
                             const struct assay_id *team,
                             const struct assay_key *node)
{
    struct store_move move;

    return store_move_find(view, team, &move) == ASSAY_OK && move.is_restored &&
           assay_key_equal(&move.node, node);
}

bool store_move_is_entry(struct assay_bytes value)
{
    struct store_move move;

    return read_entry(value, &move);
}

static bool goes_along(struct store_view *view, struct store_partner entry,
                       const struct assay_id *desk)
{
    struct assay_alliance alliance;

    entry.desk = *desk;
    return store_partner_find_any(view, &entry) == ASSAY_E_NOT_FOUND &&
           store_alliance_find(view, &entry.team, &alliance) == ASSAY_OK &&
           assay_roster_entry_of(&alliance.roster, desk) != NULL;
}

enum assay_err store_move_list_alliances(struct store_view *view,
                                         const struct assay_id *desk,
                                         struct assay_buffer *piece)
{
    struct store_partner entry = {.desk = *STORE_EVERY_DESK,
                                  .sort = STORE_ALLIANCE};
    struct assay_buffer memory = {0};
    enum assay_err err;

    piece->len = 0;
    while ((err = store_partner_next(view, 0, &entry)) == ASSAY_OK) {
        const struct store_decision decision =
            store_decision_of_partner(&entry, &memory);

        if (goes_along(view, entry, desk) &&
            piece->len + STORE_DECISION_HEAD_MAX + decision.value.len <=
                STORE_DECISIONS_PIECE_MAX) {
            store_decision_add(piece, &decision);
        }
    }
    assay_buffer_clear_for(&memory, piece);
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(piece) : err;
}

enum assay_err store_move_note(struct store_ledger *ledger,
                               const struct assay_id *team,
                               const struct store_inventory_counts *counts,
                               uint64_t now_s)
{
    struct store_batch *batch = NULL;
    struct store_move move;
    enum assay_err err = store_batch_begin(ledger, now_s, &batch);

    if (err == ASSAY_OK) {
        err = store_move_find(store_batch_view(batch), team, &move);
    }
    if (err == ASSAY_OK && memcmp(&move.counts, counts, sizeof(*counts)) == 0) {
        store_batch_abort(batch);
        return ASSAY_OK;
    }
    if (err == ASSAY_OK) {
        move.counts = *counts;
        err = store_move_put(batch, &move);
    }
    return store_batch_end(batch, err);
}

static enum assay_err check_complete(struct store_view *view,
                                     const struct assay_id *team,
                                     const struct store_move_progress *progress,
                                     uint64_t now_s)
{
    struct store_decisions_digest decisions = {.last_lsn = 0};
    uint8_t inventory[ASSAY_HASH_SIZE];
    enum assay_err err = store_inventory_hash(view, team, inventory);

    if (err == ASSAY_OK) {
        err = store_decisions_digest(view, team, now_s, &decisions);
    }
    if (err == ASSAY_OK &&
        (memcmp(inventory, progress->inventory, ASSAY_HASH_SIZE) != 0 ||
         memcmp(decisions.hash, progress->decisions, ASSAY_HASH_SIZE) != 0)) {
        return ASSAY_E_BUSY;
    }
    return err;
}

/* A record that no longer fits its log doesn't keep the desk here: an editor
 * can still remove the old node. */
static enum assay_err store_plan(struct store_batch *batch,
                                 struct assay_bytes plan)
{
    struct assay_cbor_reader reader;
    enum assay_err err = ASSAY_OK;

    assay_cbor_reader_init(&reader, plan);
    while (err == ASSAY_OK && reader.pos < plan.len) {
        const struct assay_bytes envelope =
            assay_cbor_read_bytes(&reader, plan.len);
        const struct assay_bytes body =
            assay_cbor_read_bytes(&reader, plan.len);
        struct assay_record record;
        bool has_new_body = false;
        uint64_t lsn = 0;

        err = assay_record_open(envelope, body, &record, NULL) == ASSAY_OK
                  ? store_batch_put(batch, &record, &lsn, &has_new_body)
                  : ASSAY_E_CORRUPT;
        err = err == ASSAY_E_EXISTS ? ASSAY_OK : err;
        if (err == ASSAY_OK && record.payload.kind == ASSAY_KIND_MOVE &&
            store_restored_state(store_batch_view(batch)) !=
                STORE_NEVER_RESTORED) {
            err = store_restored_suspend(batch, &record.id); /* It is done. */
        }
    }
    return err == ASSAY_E_AUTH || err == ASSAY_E_PREV || err == ASSAY_E_SEQ ||
                   err == ASSAY_E_FROZEN
               ? ASSAY_OK
               : err;
}

static enum assay_err mark_moved(struct store_batch *batch,
                                 const struct store_move *move, bool is_guest)
{
    struct store_hosting hosting;
    char team[ASSAY_ID_TEXT_MAX];
    char room[ASSAY_ADDRESS_MAX + sizeof(STORE_DESKS_FOLDER) + sizeof(team)];
    const enum assay_err err =
        store_hosting_find(store_batch_view(batch), &move->team, &hosting);

    assay_id_format(ASSAY_ID_TEAM, move->team.hash, team);
    (void)snprintf(
        room, sizeof(room), is_guest ? "%.*s" STORE_DESKS_FOLDER "%s/" : "%.*s",
        (int)move->address.len, (const char *)move->address.data, team);
    hosting.state = STORE_HOSTING_MOVED;
    hosting.node = move->node;
    hosting.address = assay_bytes_of(room);
    return err == ASSAY_OK ? store_hosting_put(batch, &hosting) : err;
}

static enum assay_err find_wish(struct store_view *view,
                                const struct assay_id *team,
                                const struct assay_key *node,
                                struct store_move *move_out)
{
    struct assay_validity *validity = NULL;
    bool is_named = false;
    enum assay_err err = store_move_find(view, team, move_out);

    if (err == ASSAY_OK) {
        err = store_view_validity(view, &validity);
    }
    if (err == ASSAY_OK) {
        err = assay_desk_has_node(store_view_logs(view), validity, team, node,
                                  &is_named);
    }
    return err == ASSAY_OK && (!is_named || move_out->is_restored ||
                               !assay_key_equal(&move_out->node, node))
               ? ASSAY_E_NOT_FOUND
               : err;
}

/* Nobody else writes while a batch is open, so nothing can come between the
 * comparison and the end of the desk's time here. */
enum assay_err store_move_hand_over(struct store_ledger *ledger,
                                    const struct assay_id *team,
                                    const struct assay_key *node,
                                    const struct store_move_progress *progress,
                                    uint64_t now_s)
{
    uint8_t plan[STORE_MOVE_PLAN_MAX];
    struct store_batch *batch = NULL;
    struct store_move move;
    enum assay_err err = store_batch_begin(ledger, now_s, &batch);

    if (err == ASSAY_OK) {
        err = find_wish(store_batch_view(batch), team, node, &move);
    }
    if (err == ASSAY_OK) {
        err = check_complete(store_batch_view(batch), team, progress, now_s);
    }
    if (err == ASSAY_OK) {
        memcpy(plan, move.plan.data, move.plan.len); /* Lent until a write. */
        err = mark_moved(batch, &move, progress->is_guest);
    }
    if (err == ASSAY_OK) {
        err = store_plan(batch, (struct assay_bytes){plan, move.plan.len});
    }
    if (err == ASSAY_OK) {
        err = store_move_remove(batch, team);
    }
    return store_batch_end(batch, err);
}

enum assay_err store_move_arrive(struct store_ledger *ledger,
                                 const struct assay_id *team, uint64_t now_s)
{
    struct store_batch *batch = NULL;
    struct store_hosting hosting;
    enum assay_err err = store_decisions_settle(ledger, now_s);

    if (err == ASSAY_OK) {
        err = store_batch_begin(ledger, now_s, &batch);
    }
    if (err == ASSAY_OK) {
        err = store_hosting_find(store_batch_view(batch), team, &hosting);
    }
    if (err == ASSAY_OK && hosting.state != STORE_HOSTING_ARRIVING) {
        err = ASSAY_E_NOT_FOUND;
    }
    if (err == ASSAY_OK) {
        hosting.state = STORE_HOSTING_OPEN;
        err = store_hosting_put(batch, &hosting);
    }
    if (err == ASSAY_OK) {
        err = store_move_remove(batch, team);
    }
    return store_batch_end(batch, err);
}

/* Moves to the next desk that works here, though its records say that it has
 * left. */
static enum assay_err next_departed(struct store_view *view,
                                    const struct assay_key *own,
                                    struct store_hosting *hosting,
                                    struct store_signed_move *move_out)
{
    enum assay_err err;

    while ((err = store_hosting_next(view, hosting)) == ASSAY_OK) {
        if (hosting->state <= STORE_HOSTING_CLOSED &&
            store_moves_current(view, &hosting->team, move_out) == ASSAY_OK &&
            !assay_key_equal(&move_out->node, own) &&
            !store_restored_suspends(view, &move_out->id) &&
            store_known_nodes_was_removed(view, &hosting->team, own)) {
            break;
        }
    }
    return err;
}

bool store_move_is_missed(struct store_view *view, const struct assay_key *own)
{
    struct store_hosting hosting = {.is_guest = false};
    struct store_signed_move move;

    return next_departed(view, own, &hosting, &move) == ASSAY_OK;
}

enum assay_err store_move_follow(struct store_batch *batch,
                                 const struct assay_key *own,
                                 struct assay_id *team_out)
{
    struct store_hosting hosting = {.is_guest = false};
    struct store_signed_move found;
    enum assay_err err =
        next_departed(store_batch_view(batch), own, &hosting, &found);

    if (err != ASSAY_OK) {
        return err;
    }
    const struct store_move move = {
        .team = hosting.team, .node = found.node, .address = found.address};

    *team_out = move.team;
    /* A desk at home has a room in the guests' folder, too. */
    err = mark_moved(batch, &move, true);
    if (err == ASSAY_OK) {
        err = store_restored_suspend(batch, &found.id);
    }
    return err == ASSAY_OK ? store_move_remove(batch, &move.team) : err;
}
