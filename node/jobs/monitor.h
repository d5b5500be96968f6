/* SPDX-License-Identifier: Apache-2.0 */
/*
 * monitor.h - the job that looks for the conditions that no other part of the
 * node meets in its work: the disk, backups, the sandbox, peers, partners and
 * websites.
 */
#ifndef ASSAY_NODE_JOBS_MONITOR_H
#define ASSAY_NODE_JOBS_MONITOR_H

#include "job.h"
#include "protocol/gossip_limits.h"

struct node_monitor {
    struct assay_key own;
    bool expects_backups;
    struct assay_key peers[ASSAY_ACTIVE_MAX]; /* Of the configuration. */
    size_t peer_count;
    struct node_job_figures figures;
};

void node_monitor_prepare(void *state, const struct node_job_shared *shared);
void node_monitor_run(struct node_job_run *run);
void node_monitor_save(struct node_job_run *run);
void node_monitor_publish(const void *state, struct node_job_shared *shared);

#endif
