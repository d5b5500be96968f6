/* SPDX-License-Identifier: Apache-2.0 */
/*
 * heartbeat.h - the job that tells a monitoring service that all is well. Its
 * silence is the alarm, so that a node that is down raises one, too.
 */
#ifndef ASSAY_NODE_JOBS_HEARTBEAT_H
#define ASSAY_NODE_JOBS_HEARTBEAT_H

#include "job.h"

struct node_heartbeat {
    char url[NODE_TEXT_MAX];
    uint64_t started_s;
    uint64_t sent_s;
};

void node_heartbeat_prepare(void *state, const struct node_job_shared *shared);
void node_heartbeat_run(struct node_job_run *run);

#endif
