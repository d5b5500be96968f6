/* SPDX-License-Identifier: Apache-2.0 */
#include "housekeeping.h"

#include "../process/clock.h"
#include "store/captures/upload.h"
#include "store/desk/usage.h"
#include "store/lists.h"
#include "store/teams/own_teams_cache.h"
#include "store/write/batch.h"
#include "system/array.h"
#include "web/desk/quota.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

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
    struct web_desk_limits *limits = state;

    limits->team_quota = node_config_team_quota(shared->config);
    limits->is_team_quota_set = shared->config->quota_per_team > 0;
}

static enum assay_err note_if_full(const struct node_job_run *run,
                                   const struct store_usage *usage,
                                   struct workflow_conditions *full)
{
    const struct web_desk_limits *limits = run->state;
    struct workflow_condition condition = {.kind = WORKFLOW_QUOTA_FULL,
                                           .desk = usage->team,
                                           .since_s = node_clock_wall_s()};
    uint64_t used = 0;

    if (!web_quota_is_full(run->ledger, limits, usage, &used)) {
        return ASSAY_OK;
    }
    (void)snprintf(condition.detail, sizeof(condition.detail),
                   "Used: %" PRIu64 " of %" PRIu64 " KiB", used / 1024,
                   limits->team_quota / 1024);
    return SYSTEM_ARRAY_PUSH(full->list, full->count, &condition);
}

static enum assay_err find_full(const struct node_job_run *run,
                                struct workflow_conditions *full)
{
    struct store_teams own = {NULL, 0};
    struct assay_buffer usages = {0};
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(run->ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = store_own_teams_cached(run->ledger, view, &own);
    }
    store_view_end(view);
    if (err == ASSAY_OK && own.count > 0) {
        err = store_usage_count(run->ledger, NULL, &usages);
    }
    for (size_t i = 0; err == ASSAY_OK && i < own.count; i++) {
        const struct store_usage *usage = store_usage_of(&usages, &own.ids[i]);

        err = usage != NULL ? note_if_full(run, usage, full) : ASSAY_E_NOMEM;
    }
    assay_buffer_clear(&usages);
    store_teams_clear(&own);
    return err;
}

void node_quota_run(struct node_job_run *run)
{
    const struct web_desk_limits *limits = run->state;
    struct workflow_conditions full = {NULL, 0};

    store_usage_note_quota(run->ledger, limits->team_quota);
    const uint64_t began_ms = node_clock_ms();

    if (find_full(run, &full) == ASSAY_OK) {
        workflow_conditions_replace(run->ledger, WORKFLOW_QUOTA_FULL, &full);
    }
    run->pause_ms += COUNT_PAUSE_FACTOR * (node_clock_ms() - began_ms);
    free(full.list);
}

void node_dead_readers_run(struct node_job_run *run)
{
    store_ledger_sweep(run->ledger);
}
