/* SPDX-License-Identifier: Apache-2.0 */
#include "recheck.h"

#include "../workers.h"

/* A few hundred records: far more work than starting a thread. */
#define LANE_BYTES ((size_t)128 * 1024)

static void put(struct assay_buffer *records, struct assay_bytes part)
{
    assay_buffer_add(records, (struct assay_bytes){(const uint8_t *)&part.len,
                                                   sizeof(part.len)});
    assay_buffer_add(records, part);
}

static struct assay_bytes take(const struct assay_buffer *records, size_t *pos)
{
    struct assay_bytes part = {records->data + *pos + sizeof(size_t), 0};

    memcpy(&part.len, records->data + *pos, sizeof(part.len));
    *pos += sizeof(part.len) + part.len;
    return part;
}

static void *verify(void *context)
{
    struct store_recheck_lane *lane = context;
    struct assay_record record;

    if (lane->err == ASSAY_OK) {
        lane->err = assay_buffer_err(&lane->records);
    }
    for (size_t pos = 0; lane->err == ASSAY_OK && pos < lane->records.len;) {
        const struct assay_bytes envelope = take(&lane->records, &pos);

        lane->err = assay_record_open(envelope, take(&lane->records, &pos),
                                      &record, NULL);
    }
    lane->records.len = 0;
    return NULL;
}

static void wait_for(struct store_recheck_lane *lane)
{
    store_workers_join(&lane->thread, lane->thread_count);
    lane->thread_count = 0;
}

void store_recheck_add(struct store_recheck *recheck,
                       const struct assay_record *record)
{
    struct store_recheck_lane *lane = &recheck->lanes[recheck->filling];

    wait_for(lane);
    put(&lane->records, record->envelope);
    put(&lane->records, record->body);
    if (lane->records.len < LANE_BYTES) {
        return;
    }
    if (store_workers_start(&lane->thread, 1, verify, lane,
                            &lane->thread_count) != ASSAY_OK) {
        (void)verify(lane);
    }
    recheck->filling = (recheck->filling + 1) % STORE_RECHECK_LANES;
}

enum assay_err store_recheck_finish(struct store_recheck *recheck)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; i < STORE_RECHECK_LANES; i++) {
        struct store_recheck_lane *lane = &recheck->lanes[i];

        wait_for(lane);
        (void)verify(lane);
        assay_buffer_clear(&lane->records);
        err = err != ASSAY_OK ? err : lane->err;
    }
    return err;
}
