/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A condition that was lasting before a restart stops the heartbeat until the
 * node knows whether its cause has gone, for at most DOUBT_S. Some faults show
 * only later, as when the next mail is sent, so the heartbeat goes on until
 * then.
 */
#include "heartbeat.h"

#include "../process/clock.h"
#include "system/http.h"
#include "system/library.h"

#include <stdlib.h>

#define EVERY_S 300
#define TIMEOUT_MS 20000
#define REDIRECTS_MAX 3

/* How long a restarted node has to find a remembered condition again. */
#define DOUBT_S 600

/* One desk's trouble is not the server's. */
static bool has_alarm(const struct workflow_conditions *conditions,
                      uint64_t at_s)
{
    bool has_one = false;

    for (size_t i = 0; i < conditions->count; i++) {
        has_one |= conditions->list[i].kind != WORKFLOW_HEARTBEAT &&
                   !workflow_condition_has_desk(&conditions->list[i]) &&
                   workflow_condition_is_lasting(&conditions->list[i], at_s);
    }
    return has_one;
}

static bool is_well(const struct node_job_run *run, uint64_t now_s)
{
    const struct node_heartbeat *heartbeat = run->state;
    struct workflow_conditions remembered = {NULL, 0};
    struct workflow_conditions present = {NULL, 0};
    enum assay_err err = ASSAY_OK;

    /* In this order, one that is found again meanwhile is not missed. */
    if (now_s - heartbeat->started_s < DOUBT_S) {
        err = workflow_conditions_read_remembered(run->ledger, &remembered);
    }
    if (err == ASSAY_OK) {
        err = workflow_conditions_read(run->ledger, &present);
    }
    const bool has_none = err == ASSAY_OK &&
                          !has_alarm(&remembered, heartbeat->started_s) &&
                          !has_alarm(&present, now_s);

    free(remembered.list);
    free(present.list);
    return has_none;
}

static enum assay_err on_progress(void *context, uint64_t done, uint64_t total)
{
    (void)done;
    (void)total;
    return node_job_is_stopping(context) ? ASSAY_E_STOPPED : ASSAY_OK;
}

/* Gives why it failed, without the address, which is a secret; or NULL. */
static const char *request(struct node_job_run *run, const char *url)
{
    const struct system_http_request beat = {
        .url = url,
        .fails_on_status = true,
        .redirects_max = REDIRECTS_MAX,
        .proxy = SYSTEM_PROXY_OWN,
        .timeout_ms = TIMEOUT_MS,
        .hooks = {.context = run, .progress = on_progress}};
    struct system_http_response response;
    struct system_http *http = NULL;
    const enum assay_err err = system_http_open(&http);

    if (err != ASSAY_OK) {
        return system_library_phrase(err);
    }
    system_http_send(http, &beat, &response);
    system_http_close(http);
    return response.result == SYSTEM_HTTP_OK ? NULL : response.phrase;
}

void node_heartbeat_prepare(void *state, const struct node_job_shared *shared)
{
    struct node_heartbeat *heartbeat = state;

    memcpy(heartbeat->url, shared->config->heartbeat, sizeof(heartbeat->url));
}

void node_heartbeat_run(struct node_job_run *run)
{
    struct node_heartbeat *heartbeat = run->state;
    const uint64_t now_s = node_clock_wall_s();

    if (heartbeat->started_s == 0) {
        heartbeat->started_s = now_s;
    }
    /* The difference is also large if the clock was set back. */
    if (now_s - heartbeat->sent_s >= EVERY_S && is_well(run, now_s)) {
        heartbeat->sent_s = now_s;
        node_job_report(run, WORKFLOW_HEARTBEAT, request(run, heartbeat->url));
    }
}
