/* SPDX-License-Identifier: Apache-2.0 */
#include "round.h"

#include "../desk/gate.h"
#include "../lists.h"
#include "protocol/hash.h"
#include "start.h"
#include "take.h"

/* Bodies in one want; a piece has room for about as many. */
#define BODIES_MAX 256

/* Millions of choices. */
#define CHOICES_SIZE_MAX ((size_t)256 << 20)

void store_mirror_forget(struct store_mirror *mirror)
{
    assay_buffer_clear(&mirror->teams);
    assay_buffer_clear(&mirror->choices);
    *mirror = (struct store_mirror){.ledger = mirror->ledger,
                                    .list = STORE_MIRROR_STATE,
                                    .capture_lsn = UINT64_MAX};
}

/* --- Wants */

/* Two servers can have got their last row at once, as at the end of a move. So
 * a mirror that has rows first asks about its oldest. */
static enum assay_err want_state(struct store_mirror *mirror,
                                 struct store_view *view,
                                 struct assay_cbor_writer *want)
{
    struct store_row row = {.lsn = 0};

    mirror->own_lsn = store_view_last_lsn(view);
    mirror->has_same_origin |= mirror->own_lsn == 0;
    uint64_t lsn = mirror->own_lsn;
    enum assay_err err = ASSAY_OK;

    if (!mirror->has_same_origin) {
        err = store_view_next(view, 0, &row);
        lsn = row.lsn;
    } else if (lsn != 0) {
        err = store_view_by_lsn(view, lsn, &row);
    }
    assay_cbor_write_uint(want, lsn);
    assay_cbor_write_uint(want, row.received_s);
    assay_cbor_write_bytes(
        want, (struct assay_bytes){row.record.id.hash, ASSAY_ID_SIZE});
    assay_cbor_write_uint(want, STORE_MIRROR_VERSION);
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err; /* Then it won't fit. */
}

static enum assay_err want_bodies(struct store_mirror *mirror,
                                  struct store_view *view,
                                  struct assay_cbor_writer *want)
{
    const struct store_list_query query = {.list = STORE_LIST_BODILESS};
    uint64_t lsn = mirror->after_lsn;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    mirror->asked_lsn = 0;
    for (size_t count = 0;
         err == ASSAY_OK && count < BODIES_MAX &&
         (err = store_list_next(view, &query, &lsn, &row)) == ASSAY_OK;) {
        bool is_public = false;

        err = store_gate_shows(view, STORE_AT_HOME, &row.record, &is_public);
        if (is_public) {
            assay_cbor_write_uint(want, row.lsn);
            mirror->asked_lsn = row.lsn;
            count++;
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err store_mirror_want(struct store_mirror *mirror,
                                 struct assay_cbor_writer *want)
{
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(mirror->ledger, STORE_NOW, &view);

    if (err == ASSAY_OK && mirror->list == STORE_MIRROR_STATE) {
        err = want_state(mirror, view, want);
    } else if (err == ASSAY_OK && mirror->list == STORE_MIRROR_BODIES) {
        err = want_bodies(mirror, view, want);
    } else if (mirror->list == STORE_MIRROR_ROWS) {
        assay_cbor_write_uint(want, mirror->after_lsn);
        assay_cbor_write_uint(want, mirror->theirs.last_lsn);
    } else {
        store_mirror_entry_write_place(want, &mirror->place);
        assay_cbor_write_uint(want, STORE_MIRROR_VERSION);
    }
    store_view_end(view);
    return err;
}

/* --- Pieces */

static struct store_restored_shift read_shift(struct assay_cbor_reader *reader)
{
    struct store_restored_shift shift = {0, 0};

    if (assay_cbor_peek(reader) != ASSAY_CBOR_NOTHING) {
        shift.after_lsn = assay_cbor_read_uint(reader);
        shift.by = assay_cbor_read_uint(reader);
    }
    return shift;
}

static enum assay_err take_state(struct store_mirror *mirror,
                                 struct assay_bytes piece, bool *fits_out)
{
    struct store_mirror_state *theirs = &mirror->theirs;
    struct assay_cbor_reader reader;
    struct assay_hasher hasher;

    assay_cbor_reader_init(&reader, piece);
    *fits_out = assay_cbor_read_bool(&reader);
    theirs->last_lsn = assay_cbor_read_uint(&reader);
    theirs->record_count = assay_cbor_read_uint(&reader);
    theirs->record_bytes = assay_cbor_read_uint(&reader);
    assay_hasher_init(&hasher);
    assay_hasher_add(&hasher, assay_cbor_read_bytes(&reader, ASSAY_HASH_SIZE));
    theirs->erasures = assay_cbor_read_uint(&reader);
    mirror->teams.len = 0;
    assay_buffer_add(
        &mirror->teams,
        assay_cbor_read_bytes(&reader, STORE_MIRROR_TEAMS_MAX * ASSAY_ID_SIZE));
    assay_hasher_add(&hasher, assay_buffer_bytes(&mirror->teams));
    theirs->shift = read_shift(&reader);
    assay_hasher_add(&hasher,
                     (struct assay_bytes){(const uint8_t *)&theirs->shift,
                                          sizeof(theirs->shift)});
    assay_hasher_end(&hasher, theirs->choices);
    mirror->has_new_rows = false;
    return reader.err != ASSAY_OK ? reader.err
                                  : assay_buffer_err(&mirror->teams);
}

static enum assay_err take_entries(struct store_mirror *mirror,
                                   struct assay_bytes piece, uint64_t now_s)
{
    struct assay_cbor_reader reader;

    assay_cbor_reader_init(&reader, piece);
    while (store_mirror_entry_read(&reader, mirror->list, &mirror->place)) {
    }
    if (reader.err != ASSAY_OK) {
        return reader.err;
    }
    if (mirror->list == STORE_MIRROR_ERASURES) {
        return store_mirror_take_erasures(mirror->ledger, piece, now_s);
    }
    assay_buffer_add(&mirror->choices, piece);
    return mirror->choices.len > CHOICES_SIZE_MAX
               ? ASSAY_E_LIMIT
               : assay_buffer_err(&mirror->choices);
}

static enum assay_err take_piece(struct store_mirror *mirror,
                                 struct assay_bytes piece, uint64_t now_s)
{
    if (mirror->list < STORE_MIRROR_ROWS) {
        return take_entries(mirror, piece, now_s);
    }
    mirror->has_new_rows |= mirror->list == STORE_MIRROR_ROWS;
    return store_mirror_take_rows(mirror->ledger, piece, &mirror->after_lsn,
                                  &mirror->capture_lsn);
}

/* --- From list to list */

static bool has_new_erasures(const struct store_mirror *mirror)
{
    return !mirror->has_copied ||
           mirror->theirs.erasures != mirror->copied.erasures;
}

static bool is_due(const struct store_mirror *mirror)
{
    const struct store_mirror_state *theirs = &mirror->theirs;
    const struct store_mirror_state *copied = &mirror->copied;

    switch ((int)mirror->list) {
    case STORE_MIRROR_CHOICES:
        return !mirror->has_copied ||
               memcmp(theirs->choices, copied->choices, ASSAY_HASH_SIZE) != 0;
    case STORE_MIRROR_ERASURES:
        return has_new_erasures(mirror);
    case STORE_MIRROR_ROWS:
        return theirs->last_lsn > mirror->own_lsn;
    default:
        return !mirror->has_copied ||
               memcmp(theirs, copied, sizeof(*theirs)) != 0;
    }
}

static enum assay_err diverge(struct store_mirror *mirror,
                              enum store_mirror_outcome *outcome_out)
{
    *outcome_out = STORE_MIRROR_DIVERGED;
    return store_mirror_mark_stale(mirror->ledger);
}

/* Rows up to the state's LSN can only have vanished since. */
static enum assay_err end_round(struct store_mirror *mirror,
                                enum store_mirror_outcome *outcome_out)
{
    struct store_stats stats;
    enum assay_err err = store_ledger_stats(mirror->ledger, &stats);

    if (err == ASSAY_OK && has_new_erasures(mirror)) {
        err = store_mirror_take_erasure_count(mirror->ledger,
                                              mirror->theirs.erasures);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    mirror->list = STORE_MIRROR_STATE;
    mirror->copied = mirror->theirs;
    mirror->has_copied = true;
    if (stats.records == mirror->theirs.record_count) {
        *outcome_out = STORE_MIRROR_IN_STEP;
        return ASSAY_OK;
    }
    *outcome_out = STORE_MIRROR_AGAIN;
    return stats.records < mirror->theirs.record_count && mirror->has_new_rows
               ? ASSAY_OK
               : diverge(mirror, outcome_out);
}

static enum assay_err end_list(struct store_mirror *mirror,
                               enum store_mirror_outcome *outcome_out)
{
    if (mirror->list == STORE_MIRROR_CHOICES) {
        const enum assay_err err = store_mirror_take_choices(
            mirror->ledger, assay_buffer_bytes(&mirror->choices),
            assay_buffer_bytes(&mirror->teams), mirror->theirs.shift);

        assay_buffer_clear(&mirror->choices);
        if (err != ASSAY_OK) {
            return err;
        }
    }
    do {
        mirror->list++;
    } while (mirror->list < STORE_MIRROR_END && !is_due(mirror));
    mirror->place = (struct store_mirror_entry){.key_len = 0};
    mirror->after_lsn = mirror->list == STORE_MIRROR_ROWS ? mirror->own_lsn : 0;
    return mirror->list == STORE_MIRROR_END ? end_round(mirror, outcome_out)
                                            : ASSAY_OK;
}

enum assay_err store_mirror_take(struct store_mirror *mirror,
                                 struct assay_bytes piece, uint64_t now_s,
                                 enum store_mirror_outcome *outcome_out)
{
    enum assay_err err = ASSAY_OK;
    bool fits = true;

    *outcome_out = STORE_MIRROR_GOES_ON;
    if (mirror->list == STORE_MIRROR_STATE) {
        err = take_state(mirror, piece, &fits);
    } else if (piece.len > 0) {
        err = take_piece(mirror, piece, now_s);
        return err == ASSAY_E_EXISTS ? diverge(mirror, outcome_out) : err;
    } else if (mirror->list == STORE_MIRROR_BODIES && mirror->asked_lsn != 0) {
        mirror->after_lsn = mirror->asked_lsn;
        return ASSAY_OK;
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (fits && mirror->list == STORE_MIRROR_STATE &&
        !mirror->has_same_origin) {
        mirror->has_same_origin = true;
        return ASSAY_OK;
    }
    return fits ? end_list(mirror, outcome_out) : diverge(mirror, outcome_out);
}
