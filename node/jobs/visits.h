/* SPDX-License-Identifier: Apache-2.0 */
/*
 * visits.h - the job that starts the visits to desks' websites. Its state is a
 * struct web_rounds.
 */
#ifndef ASSAY_NODE_JOBS_VISITS_H
#define ASSAY_NODE_JOBS_VISITS_H

#include "job.h"
#include "web/desk/follow_rounds.h"

void node_visits_prepare(void *state, const struct node_job_shared *shared);
void node_visits_run(struct node_job_run *run);

/* Ends a visit that is still running. */
void node_visits_finish(struct node_job_run *run);

#endif
