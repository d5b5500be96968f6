/* SPDX-License-Identifier: Apache-2.0 */
/*
 * uploader.h - the job that moves new saved files to the ledger's bucket,
 * deletes erased ones there, trims their cache and reports the bucket's
 * failures. It does nothing while the ledger has no bucket.
 */
#ifndef ASSAY_NODE_JOBS_UPLOADER_H
#define ASSAY_NODE_JOBS_UPLOADER_H

#include "job.h"
#include "workflow/bucket/move.h"

struct node_uploader {
    struct bucket_session session; /* From the first run on. */
    uint64_t pause_ms;             /* The last one. */
    uint64_t log_due_ms;
    uint64_t trim_due_ms;
    uint64_t retry_due_ms;
    uint64_t probed_s;
    bool has_probe_failed;
    bool has_fetch_failed; /* It is reported until a probe succeeds. */
};

void node_uploader_run(struct node_job_run *run);
void node_uploader_finish(struct node_job_run *run);

/* For a node that lives for one sync, and has no such job. */
void node_uploader_delete_once(struct store_ledger *ledger,
                               const struct node_log *log);

#endif
