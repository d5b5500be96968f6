/* SPDX-License-Identifier: Apache-2.0 */
#include "job.h"

#include "../process/clock.h"

void node_job_report(const struct node_job_run *run,
                     enum workflow_condition_kind kind, const char *detail)
{
    workflow_condition_set(run->ledger, kind, detail, node_clock_wall_s());
}
