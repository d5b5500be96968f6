/* SPDX-License-Identifier: Apache-2.0 */
/*
 * backups.h - the job that runs assay backup once a day.
 */
#ifndef ASSAY_NODE_JOBS_BACKUPS_H
#define ASSAY_NODE_JOBS_BACKUPS_H

#include "job.h"

struct node_backups {
    struct node_config_backup config;
    uint64_t tried_s;
};

void node_backups_prepare(void *state, const struct node_job_shared *shared);
void node_backups_run(struct node_job_run *run);

#endif
