/* SPDX-License-Identifier: Apache-2.0 */
#include "stamper.h"

#include "../process/clock.h"
#include "system/library.h"
#include "workflow/timestamp/authority.h"

/* A token is ten times the size of a receipt. */
#define RECEIPTS_A_STAMP 6

/* An archive needs many tokens, which must not flood the authority. */
#define BACKLOG_PAUSE_MS 15000

static enum assay_err stamp(void *authority, struct assay_bytes message,
                            struct assay_stamp *stamp_out)
{
    return timestamp_authority_ask(authority, message, stamp_out);
}

/* Returns the pause until the next step. */
static uint64_t step(struct node_job_run *run,
                     const struct timestamp_authority *authority)
{
    struct node_stamper *stamper = run->state;
    bool has_more = false;
    const enum assay_err err =
        store_receipts_sign(&stamper->signer, node_clock_wall_s(), &has_more);
    const char *why =
        err == ASSAY_E_REMOTE ? authority->why : system_library_phrase(err);

    if (err != ASSAY_OK && err != ASSAY_E_STOPPED) {
        node_log_event(&run->log, NODE_LOG_WARN, "time-stamp-failed", "reason",
                       why);
    }
    node_job_report(run, WORKFLOW_TIME_STAMPS, err == ASSAY_OK ? NULL : why);
    if (err != ASSAY_OK) {
        return stamper->pause_ms;
    }
    if (authority->answer.len == 0) {
        return has_more ? 0 : stamper->pause_ms;
    }
    if (!has_more) {
        return RECEIPTS_A_STAMP * stamper->pause_ms;
    }
    return stamper->pause_ms < BACKLOG_PAUSE_MS ? stamper->pause_ms
                                                : BACKLOG_PAUSE_MS;
}

void node_stamper_prepare(void *state, const struct node_job_shared *shared)
{
    const struct node_config *config = shared->config;
    struct node_stamper *stamper = state;

    stamper->signer.ledger = shared->ledger;
    stamper->signer.key = shared->key;
    stamper->signer.interval_s = config->receipt_s;
    stamper->signer.stamp = stamp;
    if (stamper->signer.outages.down.to_s == 0) {
        store_receipts_note_start(&stamper->signer, node_clock_wall_s());
    }
    stamper->pause_ms = config->receipt_s * 1000;
    memcpy(stamper->url, config->authority, sizeof(stamper->url));
    memcpy(stamper->ca_file, config->authority_ca, sizeof(stamper->ca_file));
}

void node_stamper_run(struct node_job_run *run)
{
    struct node_stamper *stamper = run->state;
    struct timestamp_authority authority = {
        .url = stamper->url,
        .ca_file = stamper->ca_file[0] != '\0' ? stamper->ca_file : NULL,
        .stop_fd = store_watch_stop_fd(run->watch),
        .now_s = node_clock_wall_s()};

    stamper->signer.context = &authority;
    run->pause_ms = step(run, &authority);
    stamper->signer.context = NULL;
    timestamp_authority_clear(&authority);
}
