/* SPDX-License-Identifier: Apache-2.0 */
#include "inventory.h"

#include "../captures/captures.h"
#include "../internal.h"
#include "../refs.h"
#include "../teams/counted.h"
#include "../teams/hosted.h"
#include "../teams/trust.h"
#include "gate.h"
#include "protocol/cbor.h"
#include "protocol/kinds/capture.h"
#include "schedule.h"

enum { IS_OWN = 1, HAS_BODY = 2 };

/* An array's head, the flags, and two hashes with their heads. */
#define ITEM_MAX (2 + 2 * (2 + ASSAY_HASH_SIZE))

/* What one record adds with those that it names. */
#define RECORD_MAX ((size_t)(1 + ASSAY_LIST_MAX) * ITEM_MAX)

struct item {
    uint64_t flags;
    struct assay_id id;
    struct assay_bytes file; /* Its hash; none if it is not held. */
};

struct listing {
    struct store_view *view;
    const struct assay_id *desk;
    struct store_inventory_cursor *cursor;
    struct assay_buffer *piece;
    bool with_named;
};

static bool is_cited(struct store_view *view, const struct assay_id *id)
{
    uint64_t sources = 0;
    uint64_t claims = 0;

    return store_refs_count(view, id, ASSAY_KIND_SOURCE, 0, 1, &sources) ==
               ASSAY_OK &&
           store_refs_count(view, id, ASSAY_KIND_CLAIM, 0, 1, &claims) ==
               ASSAY_OK &&
           sources + claims > 0;
}

static enum assay_err add_item(const struct listing *listing,
                               const struct store_row *row, bool is_own)
{
    const struct assay_record *record = &row->record;
    uint8_t space[ITEM_MAX];
    struct assay_cbor_writer writer;
    struct assay_capture capture;
    bool shows = true;
    const enum assay_err err =
        is_own ? ASSAY_OK
               : store_gate_shows(listing->view, STORE_AT_HOME, record, &shows);

    if (err != ASSAY_OK || !shows) {
        return err;
    }
    const bool has_body = record->body.data != NULL &&
                          !store_schedule_is_restored(listing->view, record);
    const bool has_file =
        has_body && record->payload.kind == ASSAY_KIND_CAPTURE &&
        assay_capture_read(record->body, &capture, NULL) == ASSAY_OK &&
        (is_own || is_cited(listing->view, &record->id)) &&
        store_captures_has(listing->view->ledger, capture.sha256);

    assay_cbor_writer_init(&writer, space, sizeof(space));
    assay_cbor_write_array(&writer, 3);
    assay_cbor_write_uint(&writer,
                          (is_own ? IS_OWN : 0U) | (has_body ? HAS_BODY : 0U));
    assay_cbor_write_bytes(
        &writer, (struct assay_bytes){record->id.hash, ASSAY_ID_SIZE});
    assay_cbor_write_bytes(
        &writer,
        (struct assay_bytes){capture.sha256, has_file ? ASSAY_HASH_SIZE : 0});
    assay_buffer_add(listing->piece, (struct assay_bytes){space, writer.len});
    return assay_buffer_err(listing->piece);
}

static enum assay_err add_named(const struct listing *listing,
                                const struct assay_payload *payload)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < payload->about_count; i++) {
        struct store_row row;
        struct store_log log;

        err = store_view_by_id(listing->view, &payload->about[i].id, &row);
        if (err == ASSAY_OK) {
            err = store_log_find(listing->view, assay_record_log(&row.record),
                                 &log);
        }
        if (err == ASSAY_OK && !assay_id_equal(&log.team, listing->desk)) {
            err = add_item(listing, &row, false);
        }
        err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    return err;
}

/* ASSAY_OK if the piece is full, ASSAY_E_NOT_FOUND at the log's end. */
static enum assay_err add_log(const struct listing *listing,
                              const struct store_log *log)
{
    const bool is_own = assay_id_equal(&log->team, listing->desk);
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           listing->piece->len + RECORD_MAX <= STORE_INVENTORY_PIECE_MAX) {
        err = store_log_next_row(listing->view, log->log_lsn,
                                 &listing->cursor->row, &row);
        if (err == ASSAY_OK) {
            err = add_item(listing, &row, is_own);
        }
        if (err == ASSAY_OK && is_own && listing->with_named) {
            err = add_named(listing, &row.record.payload);
        }
    }
    return err;
}

/* The same for all logs of a team. */
static enum assay_err add_team(const struct listing *listing,
                               const struct assay_id *team)
{
    const struct store_log_query query = {.team = team};
    struct store_inventory_cursor *cursor = listing->cursor;
    uint64_t after = cursor->after_log;
    struct store_log log;
    enum assay_err err;

    while ((err = store_log_next_of(listing->view, &query, &after, &log)) ==
               ASSAY_OK &&
           (err = add_log(listing, &log)) == ASSAY_E_NOT_FOUND) {
        cursor->after_log = after;
        cursor->row = (struct store_log_cursor){0, 0};
    }
    return err;
}

static bool is_before(const struct assay_id *a, const struct assay_id *b)
{
    return memcmp(a->hash, b->hash, ASSAY_ID_SIZE) < 0;
}

/* Moves to the next other team whose verdicts the desk takes along. */
static enum assay_err next_team(const struct listing *listing,
                                const struct store_teams *counted,
                                struct assay_id *team)
{
    struct assay_id next = *team;
    uint64_t since_s = 0;
    enum assay_err err = store_hosted_is_guest(listing->view, listing->desk)
                             ? ASSAY_E_NOT_FOUND
                             : store_trust_next(listing->view, &next, &since_s);

    for (size_t i = 0; i < counted->count; i++) {
        if (is_before(team, &counted->ids[i]) &&
            (err == ASSAY_E_NOT_FOUND || is_before(&counted->ids[i], &next))) {
            next = counted->ids[i];
            err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
        }
    }
    *team = next;
    return err;
}

enum assay_err store_inventory_list(struct store_view *view,
                                    const struct assay_id *desk,
                                    struct store_inventory_cursor *cursor,
                                    struct assay_buffer *piece)
{
    const struct listing listing = {view, desk, cursor, piece, true};
    struct store_teams counted = {NULL, 0};
    enum assay_err err = store_counted_by_desk(view, desk, &counted);

    piece->len = 0;
    while (err == ASSAY_OK) {
        struct assay_id team = cursor->team;

        if (assay_id_equal(&team, &(struct assay_id){{0}})) {
            err = add_team(&listing, desk);
        } else {
            err = assay_id_equal(&team, desk) ? ASSAY_E_NOT_FOUND
                                              : add_team(&listing, &team);
        }
        if (err != ASSAY_E_NOT_FOUND) {
            break;
        }
        err = next_team(&listing, &counted, &team);
        *cursor = (struct store_inventory_cursor){.team = team};
    }
    store_teams_clear(&counted);
    return err;
}

enum assay_err store_inventory_hash(struct store_view *view,
                                    const struct assay_id *desk,
                                    uint8_t hash_out[ASSAY_HASH_SIZE])
{
    struct store_inventory_cursor cursor = {.after_log = 0};
    struct assay_buffer piece = {0};
    const struct listing listing = {view, desk, &cursor, &piece, false};
    struct assay_hasher hasher;
    enum assay_err err = ASSAY_OK;

    assay_hasher_init(&hasher);
    while (err == ASSAY_OK) {
        piece.len = 0;
        err = add_team(&listing, desk);
        assay_hasher_add(&hasher, assay_buffer_bytes(&piece));
    }
    assay_hasher_end(&hasher, hash_out);
    assay_buffer_clear(&piece);
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

void store_inventory_check_init(struct store_inventory_check *check)
{
    check->counts = (struct store_inventory_counts){.records = 0};
    check->wanted_count = 0;
    assay_hasher_init(&check->hasher);
}

static struct item read_item(struct assay_cbor_reader *reader)
{
    const size_t count = assay_cbor_read_array(reader, 3);
    struct item item = {.flags = assay_cbor_read_uint(reader)};

    assay_cbor_read_fixed(reader, item.id.hash, ASSAY_ID_SIZE);
    item.file = assay_cbor_read_bytes(reader, ASSAY_HASH_SIZE);
    if (count != 3 || item.file.len % ASSAY_HASH_SIZE != 0) {
        assay_cbor_fail(reader, ASSAY_E_MALFORMED,
                        "an item is flags, an id and a hash");
    }
    return item;
}

/* What was erased here is not lacking. */
static enum assay_err check_item(struct store_view *view,
                                 const struct item *item,
                                 struct store_inventory_check *check)
{
    struct store_inventory_counts *counts = &check->counts;
    struct store_row row = {.is_erased = false};
    const enum assay_err err = store_view_by_id(view, &item->id, &row);

    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    const bool lacks_record =
        err != ASSAY_OK || ((item->flags & HAS_BODY) != 0 && !row.is_erased &&
                            row.record.body.data == NULL);
    const bool lacks_file = item->file.len > 0 && !row.is_erased &&
                            !store_captures_has(view->ledger, item->file.data);

    if ((item->flags & IS_OWN) != 0) {
        counts->records++;
        counts->records_lacking += lacks_record;
        counts->files += item->file.len > 0;
        counts->files_lacking += lacks_file;
    } else {
        counts->others_lacking += lacks_record || lacks_file;
    }
    if (lacks_record && check->wanted_count < STORE_INVENTORY_WANTED_MAX) {
        check->wanted[check->wanted_count++] = item->id;
    }
    return ASSAY_OK;
}

enum assay_err store_inventory_check_piece(struct store_view *view,
                                           struct assay_bytes piece,
                                           struct store_inventory_check *check)
{
    struct assay_cbor_reader reader;
    enum assay_err err = ASSAY_OK;

    assay_cbor_reader_init(&reader, piece);
    while (err == ASSAY_OK && reader.pos < piece.len) {
        const size_t from = reader.pos;
        const struct item item = read_item(&reader);

        if (reader.err != ASSAY_OK) {
            return ASSAY_E_MALFORMED;
        }
        if ((item.flags & IS_OWN) != 0) {
            assay_hasher_add(
                &check->hasher,
                (struct assay_bytes){piece.data + from, reader.pos - from});
        }
        err = check_item(view, &item, check);
    }
    return err;
}
