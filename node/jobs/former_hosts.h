/* SPDX-License-Identifier: Apache-2.0 */
/*
 * former_hosts.h - tells a server from which a desk has moved here who this
 * node is, when that server refuses it. It may have been restored from a backup
 * older than the move, and would otherwise never hear of that (PROTOCOL 7.2).
 * The desk's hosts before that one have no connection that could be refused, so
 * they are told at intervals.
 */
#ifndef ASSAY_NODE_JOBS_FORMER_HOSTS_H
#define ASSAY_NODE_JOBS_FORMER_HOSTS_H

#include "job.h"

struct node_former_hosts {
    struct assay_key own;
    bool allows_private;
    uint64_t due_ms;  /* Nobody is told before. */
    uint64_t rest_ms; /* It doubles while the same servers refuse. */
    size_t refused_count;
    uint64_t earlier_due_ms;
};

void node_former_hosts_prepare(void *state,
                               const struct node_job_shared *shared);
void node_former_hosts_run(struct node_job_run *run);

#endif
