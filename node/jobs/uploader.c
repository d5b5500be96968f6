/* SPDX-License-Identifier: Apache-2.0 */
#include "uploader.h"

#include "../process/clock.h"
#include "store/captures/remote.h"
#include "workflow/bucket/fetcher.h"
#include "workflow/bucket/owner.h"

/* The pause doubles with each failure. */
#define PAUSE_MAX_MS 32000

/* How long a single sync waits while another program uses the bucket. */
#define LOCK_WAIT_MS 1000

/* How often a failure is logged at most, and the cache is trimmed. */
#define MINUTE_MS 60000

/* How often an idle bucket is asked whether it still works. */
#define PROBE_S 300

/* A damaged file may have been saved again. */
#define RETRY_DAMAGED_MS 3600000

static bool is_due(uint64_t *due_ms, uint64_t every_ms)
{
    const uint64_t now_ms = node_clock_ms();

    if (now_ms < *due_ms) {
        return false;
    }
    *due_ms = now_ms + every_ms;
    return true;
}

/* An idle node would not notice that its bucket has gone. */
static enum assay_err probe(struct node_uploader *uploader)
{
    const uint64_t now_s = node_clock_wall_s();

    if (uploader->probed_s == 0) {
        uploader->probed_s = now_s;
    }
    /* The difference is also large if the clock was set back. */
    if (!uploader->has_probe_failed && now_s - uploader->probed_s < PROBE_S) {
        return ASSAY_OK;
    }
    enum assay_err err = bucket_session_lock(&uploader->session);

    if (err == ASSAY_OK) {
        err = bucket_owner_check(&uploader->session);
    }
    bucket_session_unlock(&uploader->session);
    uploader->probed_s = now_s;
    uploader->has_probe_failed = err == ASSAY_E_REMOTE;
    uploader->has_fetch_failed &= err != ASSAY_OK;
    return err;
}

static void report(struct node_job_run *run, const char *why)
{
    struct node_uploader *uploader = run->state;

    if (why != NULL && is_due(&uploader->log_due_ms, MINUTE_MS)) {
        node_log_event(&run->log, NODE_LOG_WARN, "bucket-failed", "reason",
                       why);
    }
    if (why != NULL || !uploader->has_fetch_failed) {
        node_job_report(run, WORKFLOW_BUCKET, why);
    }
}

/* False after a failure. */
static bool move_files(struct node_job_run *run)
{
    struct node_uploader *uploader = run->state;
    struct bucket_session *session = &uploader->session;
    char fetch_why[BUCKET_WHY_SIZE];
    /* A restored ledger has a condition of its own. */
    enum assay_err err = bucket_owner_may_change(run->ledger)
                             ? bucket_move_up(session)
                             : bucket_move_recover(session);

    if (err == ASSAY_OK) {
        err = probe(uploader);
    }
    const bool has_failed =
        err != ASSAY_OK && err != ASSAY_E_NOT_FOUND && err != ASSAY_E_STOPPED;
    const char *why = has_failed ? bucket_session_why(session, err) : NULL;

    /* A bucket can fail for any reader, and at any time. */
    run->rest_ms = err == ASSAY_E_NOT_FOUND ? run->rest_ms : 0;
    uploader->has_fetch_failed &= err != ASSAY_E_NOT_FOUND;
    if (bucket_fetcher_take_failure(run->ledger, fetch_why) && !has_failed) {
        uploader->has_fetch_failed = true;
        uploader->probed_s = node_clock_wall_s();
        why = fetch_why;
    }
    report(run, why);
    if ((err == ASSAY_OK || err == ASSAY_E_REMOTE) &&
        is_due(&uploader->trim_due_ms, MINUTE_MS)) {
        (void)store_remote_trim(run->ledger, session->settings.cache_size);
    }
    return !has_failed;
}

void node_uploader_run(struct node_job_run *run)
{
    struct node_uploader *uploader = run->state;

    if (uploader->session.ledger == NULL) {
        bucket_session_init(&uploader->session, run->ledger, run->watch);
    }
    if (is_due(&uploader->retry_due_ms, RETRY_DAMAGED_MS)) {
        uploader->session.damaged.len = 0;
    }
    if (!move_files(run) && uploader->pause_ms > 0) {
        const uint64_t doubled_ms = 2 * uploader->pause_ms;

        run->pause_ms = doubled_ms < PAUSE_MAX_MS ? doubled_ms : PAUSE_MAX_MS;
    }
    uploader->pause_ms = run->pause_ms;
}

void node_uploader_finish(struct node_job_run *run)
{
    struct node_uploader *uploader = run->state;

    if (uploader->session.ledger != NULL) {
        bucket_session_clear(&uploader->session);
    }
}

void node_uploader_delete_once(struct store_ledger *ledger,
                               const struct node_log *log)
{
    struct bucket_session session;

    bucket_session_init(&session, ledger, NULL);
    session.wait_ms = LOCK_WAIT_MS;
    const enum assay_err err = bucket_move_delete(&session);

    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        node_log_event(log, NODE_LOG_WARN, "bucket-failed", "reason",
                       bucket_session_why(&session, err));
    }
    bucket_session_clear(&session);
}
