/* SPDX-License-Identifier: Apache-2.0 */
/*
 * stamper.h - the thread that gets time-stamps for what is new in the ledger.
 * Nothing else waits for the authority.
 */
#ifndef ASSAY_NODE_INGEST_STAMPER_H
#define ASSAY_NODE_INGEST_STAMPER_H

#include <pthread.h>

#include "../config/config.h"
#include "../process/log.h"
#include "store/receipts/signing.h"

/* Begins as zeros. */
struct node_stamper {
    struct store_receipt_signer signer;
    struct node_log log;
    uint64_t pause_ms;
    char url[NODE_TEXT_MAX];
    char ca_file[NODE_PATH_MAX];
    int stop_fd;
    pthread_t thread;
    size_t thread_count;
};

/* Does nothing without an authority. The ledger and the key outlive the thread.
 * ASSAY_E_BUSY. */
ASSAY_MUST_CHECK
enum assay_err node_stamper_start(struct node_stamper *stamper,
                                  struct store_ledger *ledger,
                                  const struct store_node_key *key,
                                  const struct node_config *config,
                                  const struct node_log *log);

/* Breaks off a request. Accepts one that was not started. */
void node_stamper_stop(struct node_stamper *stamper);

#endif
