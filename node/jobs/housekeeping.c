/* SPDX-License-Identifier: Apache-2.0 */
#include "housekeeping.h"

#include "../process/clock.h"
#include "store/captures/upload.h"
#include "store/desk/usage.h"
#include "store/lists.h"
#include "store/write/batch.h"

#include <inttypes.h>
#include <stdio.h>

/* A count looks at every capture. It gets a two-hundredth of one core. The time
 * that writing the result takes is not counted. */
#define COUNT_PAUSE_FACTOR 200

static enum assay_err find_capture(void *view,
                                   const uint8_t sha256[ASSAY_HASH_SIZE])
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    struct store_row row;
    uint64_t cursor = 0;

    memcpy(query.id.hash, sha256, ASSAY_HASH_SIZE);
    return store_list_next(view, &query, &cursor, &row);
}

static void report_missing(const struct node_job_run *run,
                           const struct store_files_missing *missing)
{
    char detail[48];

    (void)snprintf(detail, sizeof(detail), "Files: %" PRIu64, missing->own);
    node_job_report(run, WORKFLOW_FILES_MISSING,
                    missing->own > 0 ? detail : NULL);
}

void node_missing_files_run(struct node_job_run *run)
{
    const uint64_t began_ms = node_clock_ms();
    enum assay_err err = store_files_count_missing(run->ledger, run->state);

    run->pause_ms += COUNT_PAUSE_FACTOR * (node_clock_ms() - began_ms);
    if (err == ASSAY_OK) {
        report_missing(run, run->state);
        err = store_files_note_missing(run->ledger, run->state);
    }
    (void)err; /* The last count stays. */
}

void node_missing_files_publish(const void *state,
                                struct node_job_shared *shared)
{
    const struct store_files_missing *count = state;

    shared->missing_files = *count;
}

void node_old_uploads_run(struct node_job_run *run)
{
    const uint64_t now_s = node_clock_wall_s();
    struct store_batch *batch = NULL;

    store_uploads_sweep(run->ledger, now_s);
    if (store_uploads_are_overdue(run->ledger, now_s) &&
        store_batch_begin(run->ledger, now_s, &batch) == ASSAY_OK) {
        store_uploads_drop_unsigned(run->ledger, now_s, find_capture,
                                    store_batch_view(batch));
        store_batch_abort(batch);
    }
}

void node_quota_prepare(void *state, const struct node_job_shared *shared)
{
    uint64_t *quota = state;

    *quota = node_config_team_quota(shared->config);
}

void node_quota_run(struct node_job_run *run)
{
    const uint64_t *quota = run->state;

    store_usage_note_quota(run->ledger, *quota);
}

void node_dead_readers_run(struct node_job_run *run)
{
    store_ledger_sweep(run->ledger);
}
