/* SPDX-License-Identifier: Apache-2.0 */
#include "visits.h"

#include "../process/clock.h"
#include "store/teams/restored.h"

void node_visits_prepare(void *state, const struct node_job_shared *shared)
{
    struct web_rounds *rounds = state;

    rounds->limits.team_quota = node_config_team_quota(shared->config);
    rounds->limits.is_team_quota_set = shared->config->quota_per_team > 0;
}

void node_visits_run(struct node_job_run *run)
{
    struct web_rounds *rounds = run->state;
    const pid_t before = rounds->child;
    const bool was_visiting = before != 0;

    if (store_restored_is_behind(run->ledger)) {
        return;
    }
    rounds->ledger = run->ledger;
    web_rounds_step(rounds, node_clock_wall_s());
    if (rounds->has_failed) {
        static const char why[] =
            "the program assay could not be run, or did not end by itself";

        node_log_event(&run->log, NODE_LOG_WARN, "visit-failed", "reason", why);
        node_job_report(run, WORKFLOW_VISITS, why);
    } else if (rounds->count == 0 ||
               (was_visiting && rounds->child != before)) {
        node_job_report(run, WORKFLOW_VISITS, NULL);
    }
    rounds->has_failed = false;
    run->rest_ms = rounds->child != 0 ? 0 : run->rest_ms;
}

void node_visits_finish(struct node_job_run *run)
{
    web_rounds_clear(run->state);
}
