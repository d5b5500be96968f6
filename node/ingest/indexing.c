/* SPDX-License-Identifier: Apache-2.0 */
#include "indexing.h"

#include "../process/clock.h"
#include "protocol/check.h"
#include "search/model/server.h"
#include "store/captures/remote.h"
#include "system/sandbox.h"

#include <stdio.h>

/* A search indexes the last few records itself, so this need not be short. */
#define PAUSE_MS 500

/* Between steps, other writers of the index get their turn. */
#define STEP_PAUSE_MS 20
#define FAILURE_PAUSE_MS 10000

/* A step holds the index. Pages that a bucket gives later are read then. */
#define BUCKET_WAIT_MS 5000

/* Any followed team can erase. So the pause after a wipe is this many times as
 * long as the wipe was. */
#define WIPE_PAUSE_FACTOR 20

static void log_failure(struct node_indexing *indexing)
{
    if (indexing->err != ASSAY_OK && indexing->err != indexing->logged) {
        node_log_event(indexing->log, NODE_LOG_WARN, "index-failed", "reason",
                       indexing->err == ASSAY_E_VERSION
                           ? "SQLite or libstemmer is not installed"
                           : assay_err_phrase(indexing->err));
    }
    indexing->logged = indexing->err;
    if (indexing->model_trouble[0] != '\0' && !indexing->is_model_logged) {
        node_log_event(indexing->log, NODE_LOG_WARN, "model-failed", "reason",
                       indexing->model_trouble);
    }
    indexing->is_model_logged = indexing->model_trouble[0] != '\0';
}

/* A failure of the model is logged once, and delays nothing else. */
static void embed(struct node_indexing *indexing)
{
    struct search_embedding *embedding = &indexing->embedding;
    struct search_model model;

    if (search_model_open(indexing->ledger, false, &model) == ASSAY_OK &&
        model.choice.is_tried) {
        search_server_wake(&model);
        embedding->model = &model;
        embedding->patience = SEARCH_BACKGROUND;
        indexing->err = search_index_embed(indexing->ledger, embedding);
        embedding->model = NULL;
        if (embedding->err != ASSAY_OK && embedding->err != ASSAY_E_BUSY) {
            search_server_set_resting(&model, true);
        }
        if (embedding->made_count > 0) {
            indexing->model_trouble[0] = '\0';
        } else if (search_server_is_resting(&model) &&
                   indexing->model_trouble[0] == '\0') {
            (void)snprintf(
                indexing->model_trouble, sizeof(indexing->model_trouble), "%s",
                embedding->err != ASSAY_OK ? model.detail
                                           : "its server has just failed");
        }
    }
    search_model_close(&model);
}

/* On the pool. */
static void on_work(uv_work_t *work)
{
    struct node_indexing *indexing = work->data;
    const uint64_t began_ms = node_clock_ms();

    indexing->err = ASSAY_OK;
    /* The model is probed whenever work begins anew. */
    indexing->embedding = (struct search_embedding){
        .is_probed = indexing->embedding.made_count > 0};
    if (began_ms >= indexing->next_wipe_ms) {
        indexing->err = search_index_wipe(indexing->ledger);
        indexing->next_wipe_ms =
            began_ms + WIPE_PAUSE_FACTOR * (node_clock_ms() - began_ms);
    }
    indexing->follow = (struct search_update){
        .mode = SEARCH_UPDATE_STEP,
        .with_pages = true,
        .page_lsn = indexing->follow.is_behind ? indexing->follow.page_lsn : 0,
    };
    if (indexing->err == ASSAY_OK &&
        (indexing->makes_index || search_index_exists(indexing->ledger))) {
        struct store_patience patience = {.wait_ms = BUCKET_WAIT_MS};

        (void)store_patience_use(&patience);
        indexing->err =
            search_index_update(indexing->ledger, &indexing->follow);
        (void)store_patience_use(NULL);
        if (indexing->err == ASSAY_OK) {
            embed(indexing);
        }
    }
}

static void on_timer(uv_timer_t *timer);

static void after_work(uv_work_t *work, int status)
{
    struct node_indexing *indexing = work->data;
    const uint64_t pause_ms =
        indexing->follow.is_behind || indexing->embedding.made_count > 0
            ? STEP_PAUSE_MS
            : PAUSE_MS;

    ASSAY_CHECK(status == 0); /* Work is never cancelled. */
    log_failure(indexing);
    if (!uv_is_closing((uv_handle_t *)&indexing->timer)) {
        ASSAY_CHECK(uv_timer_start(&indexing->timer, on_timer,
                                   indexing->err == ASSAY_OK ? pause_ms
                                                             : FAILURE_PAUSE_MS,
                                   0) == 0);
    }
}

static void on_timer(uv_timer_t *timer)
{
    struct node_indexing *indexing = timer->data;

    ASSAY_CHECK(
        uv_queue_work(timer->loop, &indexing->work, on_work, after_work) == 0);
}

void node_indexing_start(struct node_indexing *indexing, uv_loop_t *loop)
{
    ASSAY_CHECK(uv_timer_init(loop, &indexing->timer) == 0);
    indexing->timer.data = indexing;
    indexing->work.data = indexing;
    ASSAY_CHECK(uv_timer_start(&indexing->timer, on_timer, 0, 0) == 0);
}

void node_indexing_stop(struct node_indexing *indexing)
{
    if (indexing->timer.data != NULL) {
        uv_close((uv_handle_t *)&indexing->timer, NULL);
        system_sandbox_cancel(true); /* A picture may take many seconds. */
    }
}

void node_indexing_finish(struct node_indexing *indexing)
{
    system_sandbox_cancel(false);
    if (indexing->ledger != NULL) {
        indexing->err = search_index_wipe(indexing->ledger);
        log_failure(indexing);
    }
}
