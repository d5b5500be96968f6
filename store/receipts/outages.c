/* SPDX-License-Identifier: Apache-2.0 */
#include "outages.h"

#include "../memo.h"
#include "../teams/peer_state.h"
#include "protocol/cbor.h"
#include "protocol/receipts/witness.h"

#include <string.h>

/* A shorter time without peers makes no record late. Clocks may differ by as
 * much, too. */
#define OUTAGE_MIN_S 3600

/* The memo is a CBOR array of pairs, whose heads have at most nine bytes. */
#define MEMO_MAX (9 * (1 + 3 * STORE_OUTAGES_MAX))

static void load(struct store_ledger *ledger, const char *memo,
                 struct store_outage_list *outages_out)
{
    struct store_outage_list outages = {.memo = memo};
    struct assay_buffer content = {0};
    struct assay_cbor_reader reader;

    *outages_out = outages;
    if (store_memo_load(ledger, memo, &content)) {
        assay_cbor_reader_init(&reader, assay_buffer_bytes(&content));
        const size_t count = assay_cbor_read_array(&reader, STORE_OUTAGES_MAX);

        for (size_t i = 0; i < count && assay_cbor_read_array(&reader, 2) == 2;
             i++) {
            outages.list[i].from_s = assay_cbor_read_uint(&reader);
            outages.list[i].to_s = assay_cbor_read_uint(&reader);
        }
        if (assay_cbor_reader_finish(&reader, NULL) == ASSAY_OK) {
            *outages_out = outages;
        }
    }
    assay_buffer_clear(&content);
}

static void save(struct store_ledger *ledger,
                 const struct store_outage_list *outages)
{
    uint8_t space[MEMO_MAX];
    struct assay_cbor_writer writer;
    struct assay_bytes bytes;

    assay_cbor_writer_init(&writer, space, sizeof(space));
    assay_cbor_write_array(&writer, STORE_OUTAGES_MAX);
    for (size_t i = 0; i < STORE_OUTAGES_MAX; i++) {
        assay_cbor_write_array(&writer, 2);
        assay_cbor_write_uint(&writer, outages->list[i].from_s);
        assay_cbor_write_uint(&writer, outages->list[i].to_s);
    }
    if (assay_cbor_writer_finish(&writer, &bytes) == ASSAY_OK) {
        store_memo_save(ledger, outages->memo, bytes);
    }
}

/* Adds one, or prolongs the newest if both begin together, and saves all. */
static void add(struct store_ledger *ledger, struct store_outage_list *outages,
                struct store_outage outage)
{
    struct store_outage *list = outages->list;

    if (list[0].from_s != outage.from_s) {
        memmove(list + 1, list, (STORE_OUTAGES_MAX - 1) * sizeof(*list));
    }
    list[0] = outage;
    save(ledger, outages);
}

static bool is_long(struct store_outage outage)
{
    return outage.from_s != 0 && outage.from_s + OUTAGE_MIN_S < outage.to_s;
}

static bool was_missed(struct store_outage outage, const struct store_row *row)
{
    return outage.from_s != 0 &&
           row->record.payload.time_s + OUTAGE_MIN_S >= outage.from_s &&
           !assay_time_is_far_before(outage.to_s, row->received_s);
}

static bool was_missed_in_any(const struct store_outage_list *outages,
                              const struct store_row *row)
{
    for (size_t i = 0; i < STORE_OUTAGES_MAX; i++) {
        if (was_missed(outages->list[i], row)) {
            return true;
        }
    }
    return false;
}

void store_outages_note_start(struct store_outages *outages,
                              struct store_ledger *ledger, bool is_for_stamps,
                              uint64_t now_s)
{
    struct store_peer_states states;

    if (is_for_stamps) {
        load(ledger, "stopped-stamps", &outages->stopped);
    } else {
        load(ledger, "stopped", &outages->stopped);
        load(ledger, "cut-off", &outages->cut_off);
    }
    outages->down = (struct store_outage){.to_s = now_s};
    if (store_peer_states_read(ledger, &states) != ASSAY_OK) {
        return;
    }
    for (size_t i = 0; i < states.count; i++) {
        if (states.list[i].heard_s > outages->down.from_s) {
            outages->down.from_s = states.list[i].heard_s;
        }
    }
    store_peer_states_clear(&states);
    if (is_long(outages->down)) {
        add(ledger, &outages->stopped, outages->down);
    }
}

void store_outages_note_peers(struct store_outages *outages,
                              struct store_ledger *ledger, bool has_peer,
                              uint64_t now_s)
{
    const struct store_outage alone = {outages->alone_since_s, now_s};

    if (is_long(alone)) {
        add(ledger, &outages->cut_off, alone);
    }
    if (has_peer) {
        outages->alone_since_s = 0;
    } else if (alone.from_s == 0) {
        outages->alone_since_s = now_s;
    }
}

bool store_outages_was_stopped(const struct store_outages *outages,
                               const struct store_row *row)
{
    return was_missed(outages->down, row) ||
           was_missed_in_any(&outages->stopped, row);
}

bool store_outages_was_cut_off(const struct store_outages *outages,
                               const struct store_row *row)
{
    return was_missed_in_any(&outages->cut_off, row);
}
