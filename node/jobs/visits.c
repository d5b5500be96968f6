/* SPDX-License-Identifier: Apache-2.0 */
#include "visits.h"

#include "../process/clock.h"
#include "store/teams/restored.h"

void node_visits_run(struct node_job_run *run)
{
    struct web_rounds *rounds = run->state;

    if (store_restored_is_behind(run->ledger)) {
        return;
    }
    rounds->ledger = run->ledger;
    web_rounds_step(rounds, node_clock_wall_s());
    if (rounds->has_failed) {
        rounds->has_failed = false;
        node_log_event(&run->log, NODE_LOG_WARN, "visit-failed", "reason",
                       "the program assay could not be run, or did not end "
                       "by itself");
    }
}

void node_visits_finish(struct node_job_run *run)
{
    web_rounds_clear(run->state);
}
