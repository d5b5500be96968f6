/* SPDX-License-Identifier: Apache-2.0 */
#include "missing_files.h"

#include "../process/clock.h"
#include "protocol/check.h"
#include "store/captures/upload.h"
#include "store/desk/usage.h"
#include "store/lists.h"
#include "store/write/batch.h"

#define PAUSE_MS 2000

/* A count looks at every capture. It gets a two-hundredth of one core. */
#define PAUSE_FACTOR 200

static enum assay_err find_capture(void *view,
                                   const uint8_t sha256[ASSAY_HASH_SIZE])
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    struct store_row row;
    uint64_t cursor = 0;

    memcpy(query.id.hash, sha256, ASSAY_HASH_SIZE);
    return store_list_next(view, &query, &cursor, &row);
}

static void sweep_uploads(struct store_ledger *ledger, uint64_t now_s)
{
    struct store_batch *batch = NULL;

    store_uploads_sweep(ledger, now_s);
    if (store_uploads_are_overdue(ledger, now_s) &&
        store_batch_begin(ledger, now_s, &batch) == ASSAY_OK) {
        store_uploads_drop_unsigned(ledger, now_s, find_capture,
                                    store_batch_view(batch));
        store_batch_abort(batch);
    }
}

/* On the pool. After a failure the last count stays. */
static void on_work(uv_work_t *work)
{
    struct node_missing_files *missing = work->data;
    const uint64_t began_ms = node_clock_ms();
    enum assay_err err =
        store_files_count_missing(missing->ledger, &missing->found);

    missing->took_ms = node_clock_ms() - began_ms;
    if (err == ASSAY_OK) {
        err = store_files_note_missing(missing->ledger, &missing->found);
    }
    (void)err;
    store_usage_note_quota(missing->ledger, missing->team_quota);
    sweep_uploads(missing->ledger, node_clock_wall_s());
}

static void on_timer(uv_timer_t *timer);

static void after_work(uv_work_t *work, int status)
{
    struct node_missing_files *missing = work->data;

    ASSAY_CHECK(status == 0); /* Work is never cancelled. */
    missing->count = missing->found;
    if (!uv_is_closing((uv_handle_t *)&missing->timer)) {
        ASSAY_CHECK(uv_timer_start(&missing->timer, on_timer,
                                   PAUSE_MS + PAUSE_FACTOR * missing->took_ms,
                                   0) == 0);
    }
}

static void on_timer(uv_timer_t *timer)
{
    struct node_missing_files *missing = timer->data;

    missing->team_quota = node_config_team_quota(missing->config);
    ASSAY_CHECK(
        uv_queue_work(timer->loop, &missing->work, on_work, after_work) == 0);
}

void node_missing_files_start(struct node_missing_files *missing,
                              uv_loop_t *loop, struct store_ledger *ledger,
                              const struct node_config *config)
{
    missing->config = config;
    missing->ledger = ledger;
    ASSAY_CHECK(uv_timer_init(loop, &missing->timer) == 0);
    missing->timer.data = missing;
    missing->work.data = missing;
    ASSAY_CHECK(uv_timer_start(&missing->timer, on_timer, 0, 0) == 0);
}

void node_missing_files_stop(struct node_missing_files *missing)
{
    if (missing->ledger != NULL) {
        uv_close((uv_handle_t *)&missing->timer, NULL);
    }
}
