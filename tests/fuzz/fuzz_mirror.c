/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fuzz_mirror.c - messages between a mirror and its first node, each in a CBOR
 * byte string. One ledger plays both ends: it takes the pieces, and answers the
 * wants from what it has by then.
 *
 * A refused piece leaves the ledger as it was. A mirror that calls itself in
 * step has as many records as it was told, all with good signatures. An answer
 * changes nothing, a mirror can read it, and it has no body that the public may
 * not see.
 */
#include "protocol/check.h"
#include "protocol/messages/desk.h"
#include "scratch_ledger.h"
#include "store/desk/gate.h"
#include "store/mirror/round.h"
#include "store/mirror/source.h"
#include "store/mirror/start.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len);

/* Enough for several rounds; each piece may wait for the disk. */
#define MESSAGES_MAX 64

static void check_rows(struct store_ledger *ledger,
                       struct assay_cbor_reader *piece)
{
    struct store_view *view = NULL;

    ASSAY_CHECK(store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK);
    while (assay_cbor_peek(piece) != ASSAY_CBOR_NOTHING) {
        const uint64_t lsn = assay_cbor_read_uint(piece);
        const uint64_t received_s = assay_cbor_read_uint(piece);
        const struct assay_bytes envelope =
            assay_cbor_read_bytes(piece, ASSAY_RECORD_MAX);
        const struct assay_bytes body =
            assay_cbor_read_bytes(piece, ASSAY_RECORD_MAX);
        struct store_row row;
        bool is_public = false;

        ASSAY_CHECK(store_view_by_lsn(view, lsn, &row) == ASSAY_OK);
        ASSAY_CHECK(row.received_s == received_s);
        ASSAY_CHECK(assay_bytes_equal(row.record.envelope, envelope));
        if (body.len > 0) {
            ASSAY_CHECK(store_gate_shows(view, STORE_AT_HOME, &row.record,
                                         &is_public) == ASSAY_OK);
            ASSAY_CHECK(is_public && assay_bytes_equal(row.record.body, body));
        }
    }
    store_view_end(view);
}

static void answer(struct store_ledger *ledger, uint64_t list,
                   struct assay_bytes want)
{
    static uint8_t space[ASSAY_DESK_DATA_MAX];
    const uint64_t commits = store_ledger_commits(ledger);
    struct store_mirror_entry entry;
    struct assay_cbor_writer piece;
    struct assay_cbor_reader reader;

    assay_cbor_writer_init(&piece, space, sizeof(space));
    const enum assay_err err = store_mirror_answer(ledger, list, want, &piece);

    ASSAY_CHECK(store_ledger_commits(ledger) == commits);
    if (err != ASSAY_OK || list == STORE_MIRROR_STATE) {
        return;
    }
    assay_cbor_reader_init(&reader, (struct assay_bytes){space, piece.len});
    if (list >= STORE_MIRROR_ROWS) {
        check_rows(ledger, &reader);
    } else {
        while (store_mirror_entry_read(&reader, (enum store_mirror_list)list,
                                       &entry)) {
        }
    }
    ASSAY_CHECK(reader.err == ASSAY_OK && reader.pos == piece.len);
}

/* False if the mirror has to start over. */
static bool take(struct store_mirror *mirror, struct assay_bytes piece)
{
    static uint8_t space[ASSAY_DESK_DATA_MAX];
    const uint64_t commits = store_ledger_commits(mirror->ledger);
    enum store_mirror_outcome outcome = STORE_MIRROR_GOES_ON;
    struct assay_cbor_writer want;

    assay_cbor_writer_init(&want, space, sizeof(space));
    enum assay_err err = store_mirror_want(mirror, &want);

    ASSAY_CHECK(!want.has_overflowed);
    if (err == ASSAY_OK) {
        err = store_mirror_take(mirror, piece, SCRATCH_NOW_S, &outcome);
    }
    if (err != ASSAY_OK) {
        ASSAY_CHECK(store_ledger_commits(mirror->ledger) == commits);
        store_mirror_forget(mirror);
    } else if (outcome == STORE_MIRROR_IN_STEP) {
        ASSAY_CHECK(scratch_ledger_stats(mirror->ledger).records ==
                    mirror->theirs.record_count);
    }
    return outcome != STORE_MIRROR_DIVERGED;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len)
{
    struct store_mirror mirror = {.ledger = scratch_ledger_open()};
    struct assay_cbor_reader input;

    ASSAY_CHECK(store_mirror_start(mirror.ledger) == ASSAY_OK);
    store_mirror_forget(&mirror);
    assay_cbor_reader_init(&input, (struct assay_bytes){data, data_len});
    for (size_t i = 0; i < MESSAGES_MAX; i++) {
        const struct assay_bytes bytes =
            assay_cbor_read_bytes(&input, ASSAY_MESSAGE_MAX);
        struct assay_desk_message message;

        if (assay_desk_message_read(bytes, &message) != ASSAY_OK) {
            break;
        }
        if (message.step == ASSAY_DESK_WANT) {
            answer(mirror.ledger, message.list, message.data);
        } else if (!take(&mirror, message.data)) {
            ASSAY_CHECK(store_mirror_start(mirror.ledger) == ASSAY_OK);
            ASSAY_CHECK(scratch_ledger_stats(mirror.ledger).records == 0);
            break;
        }
    }
    store_mirror_forget(&mirror);
    scratch_ledger_close(mirror.ledger);
    return 0;
}
