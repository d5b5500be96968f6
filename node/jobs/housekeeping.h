/* SPDX-License-Identifier: Apache-2.0 */
/*
 * housekeeping.h - the jobs that are little more than a call to the store.
 */
#ifndef ASSAY_NODE_JOBS_HOUSEKEEPING_H
#define ASSAY_NODE_JOBS_HOUSEKEEPING_H

#include "job.h"

/* Counts the saved files that the ledger lacks, for the metrics and for assay
 * status. The state is a struct store_files_missing. */
void node_missing_files_run(struct node_job_run *run);
void node_missing_files_publish(const void *state,
                                struct node_job_shared *shared);

/* Deletes uploads that were not completed or not signed in time. */
void node_old_uploads_run(struct node_job_run *run);

/* Notes the teams' quota for commands, and reports the desks that have filled
 * it. The state is a struct web_desk_limits. */
void node_quota_prepare(void *state, const struct node_job_shared *shared);
void node_quota_run(struct node_job_run *run);

/* Frees what killed readers of the ledger held. */
void node_dead_readers_run(struct node_job_run *run);

#endif
