/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fetcher.h - fetches saved files from the bucket for whoever reads them
 * (store/captures/remote.h). Threads of its own do that, so a reader who stops
 * waiting finds the file in the cache next time.
 */
#ifndef ASSAY_WORKFLOW_BUCKET_FETCHER_H
#define ASSAY_WORKFLOW_BUCKET_FETCHER_H

#include "client.h"
#include "store/ledger.h"

/* Attaches one to an open ledger, which frees it. It costs nothing until a file
 * is needed. is_stopped, or NULL, tells readers to stop waiting. */
void bucket_fetcher_attach(struct store_ledger *ledger,
                           bool (*is_stopped)(void));

/* Ends all fetches, and lets later ones fail. */
void bucket_fetcher_stop(struct store_ledger *ledger);

/* Tells why the last fetch has failed, once. False if none has. */
bool bucket_fetcher_take_failure(struct store_ledger *ledger,
                                 char why_out[BUCKET_WHY_SIZE]);

#endif
