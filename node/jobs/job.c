/* SPDX-License-Identifier: Apache-2.0 */
#include "job.h"

#include "../process/clock.h"

#include <poll.h>

/* A first backup to a distant place can take days. */
#define RUN_MAX_S (7 * 24 * 3600)
#define OUTPUT_MAX ((size_t)1024 * 1024)

void node_job_report(const struct node_job_run *run,
                     enum workflow_condition_kind kind, const char *detail)
{
    workflow_condition_set(run->ledger, kind, detail, node_clock_wall_s());
}

void node_job_wake_at(struct node_job_run *run, uint64_t due_ms)
{
    const uint64_t left_ms = node_clock_until_ms(due_ms);

    run->rest_ms = left_ms < run->rest_ms ? left_ms : run->rest_ms;
}

bool node_job_is_stopping(const struct node_job_run *run)
{
    struct pollfd stop = {store_watch_stop_fd(run->watch), POLLIN, 0};

    return poll(&stop, 1, 0) > 0;
}

int node_job_run_assay(const struct node_job_run *run, const char *const *argv,
                       struct system_output *result)
{
    char path[PATH_MAX];
    const struct system_process process = {.kind = SYSTEM_CHILD_ASSAY,
                                           .argv = argv,
                                           .path = system_program_assay(path),
                                           .fds = {-1},
                                           .is_detached = true};
    const struct system_limits limits = {.time_s = RUN_MAX_S,
                                         .output_len = OUTPUT_MAX,
                                         .stop_fd =
                                             store_watch_stop_fd(run->watch)};

    return system_process_run(process, limits, result) == ASSAY_OK
               ? result->exit_code
               : SYSTEM_EXIT_CANNOT_RUN;
}
