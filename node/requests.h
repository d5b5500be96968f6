/* SPDX-License-Identifier: Apache-2.0 */
/* requests.h - answers the requests of assay(1). */
#ifndef ASSAY_NODE_REQUESTS_H
#define ASSAY_NODE_REQUESTS_H

#include "operator/control.h"
#include "peers/peers.h"

/* The hooks of the control socket; context is the struct node. */
void node_requests_asked(void *context, uint64_t client,
                         const struct assay_control *request);
void node_requests_left(void *context, uint64_t client);

/* The hook of peers.h for the results of syncs. */
void node_requests_synced(void *context, const struct node_sync_result *result);

/* The answer that ends a client's sync after its last result. It borrows from
 * why_out. */
struct assay_control node_requests_end_of(const struct node_sync_result *result,
                                          char why_out[NODE_SYNC_WHY_MAX]);

#endif
