/* SPDX-License-Identifier: Apache-2.0 */
/*
 * uploader.h - a thread that moves new saved files to the ledger's bucket,
 * deletes erased ones there, and logs the bucket's failures. It does nothing
 * while the ledger has no bucket.
 */
#ifndef ASSAY_NODE_CAPTURES_UPLOADER_H
#define ASSAY_NODE_CAPTURES_UPLOADER_H

#include <pthread.h>

#include "../process/log.h"
#include "store/ledger.h"

/* Begins as zeros. */
struct node_uploader {
    struct store_ledger *ledger;
    struct node_log log;
    int stop_fd;
    pthread_t thread;
    size_t thread_count;
};

/* ASSAY_E_BUSY if there is no thread to be had. */
ASSAY_MUST_CHECK
enum assay_err node_uploader_start(struct node_uploader *uploader,
                                   struct store_ledger *ledger,
                                   const struct node_log *log);

/* Waits for the thread. Accepts one that was not started. */
void node_uploader_stop(struct node_uploader *uploader);

/* For a node that lives for one sync, and has no such thread. */
void node_uploader_delete_once(struct store_ledger *ledger,
                               const struct node_log *log);

#endif
