/* SPDX-License-Identifier: Apache-2.0 */
#include "outages.h"

#include "../memo.h"
#include "protocol/cbor.h"

#include <string.h>

/* The memo is a CBOR array of pairs, whose heads have at most nine bytes. */
#define MEMO_MAX (9 * (1 + 3 * STORE_OUTAGES_MAX))

void store_outages_load(struct store_ledger *ledger, const char *memo,
                        struct store_outages *outages_out)
{
    struct store_outages outages = {.memo = memo};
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
                 const struct store_outages *outages)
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

void store_outages_add(struct store_ledger *ledger,
                       struct store_outages *outages,
                       struct store_outage outage)
{
    struct store_outage *list = outages->list;

    if (list[0].from_s != outage.from_s) {
        memmove(list + 1, list, (STORE_OUTAGES_MAX - 1) * sizeof(*list));
    }
    list[0] = outage;
    save(ledger, outages);
}
