/* SPDX-License-Identifier: Apache-2.0 */
#include "indexing.h"

#include "../process/clock.h"
#include "../process/memory.h"
#include "present/inbox/scan.h"
#include "search/model/rest.h"
#include "store/captures/remote.h"
#include "system/library.h"
#include "system/sandbox.h"

#include <stdio.h>

/* Between steps, other writers of the index get their turn. */
#define STEP_PAUSE_MS 20
#define FAILURE_PAUSE_MS 10000
#define LONG_STEP_MS 500

/* A step holds the index. Pages that a bucket gives later are read then. */
#define BUCKET_WAIT_MS 5000

/* Any followed team can erase. So the pause after a wipe is this many times as
 * long as the wipe was. */
#define WIPE_PAUSE_FACTOR 20

/* A server that loads its model answers 503 meanwhile. */
#define MODEL_BUSY_MAX_S 60

static void report_failure(struct node_job_run *run)
{
    struct node_indexing *indexing = run->state;
    const bool has_failed =
        indexing->err != ASSAY_OK && indexing->err != ASSAY_E_STOPPED;
    const char *why = system_library_phrase(indexing->err);

    if (has_failed && indexing->err != indexing->logged) {
        node_log_event(&run->log, NODE_LOG_WARN, "index-failed", "reason", why);
    }
    node_job_report(run, WORKFLOW_INDEX, has_failed ? why : NULL);
    indexing->logged = indexing->err;
    if (indexing->model_trouble[0] != '\0' && !indexing->is_model_logged) {
        node_log_event(&run->log, NODE_LOG_WARN, "model-failed", "reason",
                       indexing->model_trouble);
    }
    indexing->is_model_logged = indexing->model_trouble[0] != '\0';
    node_job_report(run, WORKFLOW_MODEL,
                    indexing->is_model_logged ? indexing->model_trouble : NULL);
}

static bool stays_busy(struct node_indexing *indexing)
{
    const uint64_t now_s = node_clock_wall_s();

    if (indexing->embedding.err != ASSAY_E_BUSY ||
        indexing->embedding.made_count > 0) {
        indexing->model_busy_s = 0;
        return false;
    }
    if (indexing->model_busy_s == 0) {
        indexing->model_busy_s = now_s;
    }
    return now_s >= indexing->model_busy_s + MODEL_BUSY_MAX_S;
}

static void set_trouble(struct node_indexing *indexing, const char *trouble)
{
    (void)snprintf(indexing->model_trouble, sizeof(indexing->model_trouble),
                   "%s", trouble);
}

static void make_vectors(struct node_job_run *run, struct search_model *model)
{
    struct node_indexing *indexing = run->state;

    model->watch = run->watch;
    indexing->embedding.model = model;
    indexing->embedding.patience = SEARCH_BACKGROUND;
    indexing->err = search_index_embed(run->ledger, &indexing->embedding);
    indexing->embedding.model = NULL;
}

/* The first cause stays until the server works again. */
static void judge_server(struct node_indexing *indexing,
                         const struct search_model *model)
{
    const enum assay_err err = indexing->embedding.err;
    const bool is_new = indexing->model_trouble[0] == '\0';

    if (err != ASSAY_OK && err != ASSAY_E_BUSY && err != ASSAY_E_STOPPED) {
        search_server_set_resting(model, true);
    }
    if (stays_busy(indexing) && is_new) {
        set_trouble(indexing, "its server stays busy or unavailable");
    } else if (indexing->embedding.made_count > 0) {
        set_trouble(indexing, "");
    } else if (search_server_is_resting(model) && is_new) {
        set_trouble(indexing, err != ASSAY_OK ? model->detail
                                              : "its server has just failed");
    }
}

/* A failure of the model is logged once, and delays nothing else. */
static void embed(struct node_job_run *run)
{
    struct node_indexing *indexing = run->state;
    struct search_model model;
    const enum assay_err err = search_model_open(run->ledger, false, &model);

    if (err != ASSAY_OK) {
        set_trouble(indexing,
                    err == ASSAY_E_VERSION ? SEARCH_MODEL_OUTDATED : "");
    } else if (!search_model_is_table(&model)) {
        make_vectors(run, &model);
        judge_server(indexing, &model);
    } else if (search_model_map(&model, false) == ASSAY_OK) {
        make_vectors(run, &model);
        set_trouble(indexing, "");
    } else {
        set_trouble(indexing, model.detail);
    }
    search_model_close(&model);
}

static void step(struct node_job_run *run)
{
    struct node_indexing *indexing = run->state;
    const uint64_t began_ms = node_clock_ms();

    indexing->err = ASSAY_OK;
    /* The model is probed whenever work begins anew. */
    indexing->embedding = (struct search_embedding){
        .is_probed = indexing->embedding.made_count > 0};
    if (began_ms >= indexing->next_wipe_ms) {
        indexing->err = search_index_wipe(run->ledger);
        indexing->next_wipe_ms =
            began_ms + WIPE_PAUSE_FACTOR * (node_clock_ms() - began_ms);
    } else {
        node_job_wake_at(run, indexing->next_wipe_ms);
    }
    indexing->follow = (struct search_update){
        .mode = SEARCH_UPDATE_STEP,
        .with_pages = true,
        .page_lsn = indexing->follow.is_behind ? indexing->follow.page_lsn : 0,
    };
    if (indexing->err == ASSAY_OK &&
        (indexing->makes_index || search_index_exists(run->ledger))) {
        struct store_patience patience = {.wait_ms = BUCKET_WAIT_MS};

        (void)store_patience_use(&patience);
        indexing->err = search_index_update(run->ledger, &indexing->follow);
        (void)store_patience_use(NULL);
        if (indexing->err == ASSAY_OK) {
            embed(run);
        }
    }
}

void node_indexing_prepare(void *state, const struct node_job_shared *shared)
{
    struct node_indexing *indexing = state;

    indexing->makes_index = shared->has_room;
}

void node_indexing_run(struct node_job_run *run)
{
    const struct node_indexing *indexing = run->state;
    const uint64_t began_ms = node_clock_ms();

    step(run);
    /* While records arrive in bulk, the index comes first. */
    const bool has_more =
        indexing->follow.is_behind || present_inbox_scan(run->ledger);

    /* Each thread of the pool would otherwise keep what a long step needs. */
    if (node_clock_ms() - began_ms > LONG_STEP_MS) {
        node_memory_trim();
    }
    report_failure(run);
    if (indexing->err != ASSAY_OK) {
        run->pause_ms = FAILURE_PAUSE_MS;
    } else if (has_more || indexing->embedding.made_count > 0) {
        run->pause_ms = STEP_PAUSE_MS;
    }
    if (indexing->err != ASSAY_OK || indexing->embedding.err != ASSAY_OK ||
        indexing->model_trouble[0] != '\0' || run->pause_ms == STEP_PAUSE_MS) {
        run->rest_ms = 0;
    }
}

void node_indexing_interrupt(void)
{
    system_sandbox_cancel(true); /* A picture may take many seconds. */
}

void node_indexing_finish(struct node_job_run *run)
{
    struct node_indexing *indexing = run->state;

    system_sandbox_cancel(false);
    indexing->err = search_index_wipe(run->ledger);
    report_failure(run);
}
