/* SPDX-License-Identifier: Apache-2.0 */
/*
 * follow.h - notices what other processes write into the ledger: assay(1) adds
 * records and changes the list of trusted teams while the node runs.
 *
 * It remembers the last LSN that it has seen. inotify(7) reports each write,
 * and the ledger's count of commits shows cheaply whether there is anything
 * new. A slow timer checks, too, for file systems that report nothing.
 */
#ifndef ASSAY_NODE_INGEST_FOLLOW_H
#define ASSAY_NODE_INGEST_FOLLOW_H

#include <uv.h>

#include "store/view.h"

/* How often the timer checks. */
#define NODE_FOLLOW_LOOK_MS 2000

struct node_follow; /* Opaque. */

struct node_follow_hooks {
    void *context;
    /* Other processes have written the records after after_lsn, up to last_lsn.
     * They can be read from view. */
    void (*records)(void *context, struct store_view *view, uint64_t after_lsn,
                    uint64_t last_lsn);
    /* Trusted or hosted teams, or their partners, have changed. */
    void (*trust)(void *context);
};

/* Begins after the ledger's last record. The ledger must outlive it.
 * ASSAY_E_NOMEM and the errors of store_view_begin. */
ASSAY_MUST_CHECK
enum assay_err node_follow_new(uv_loop_t *loop, struct store_ledger *ledger,
                               const struct node_follow_hooks *hooks,
                               struct node_follow **follow_out);

/* Checks now. */
void node_follow_look(struct node_follow *follow);

/* Stops checking while the node's own writer is busy, as new records may be its
 * own. */
void node_follow_hold(struct node_follow *follow);

/* The writer is idle again, and has written these LSNs itself (0: none). Makes
 * up for checks that were skipped. */
void node_follow_resume(struct node_follow *follow, uint64_t first_lsn,
                        uint64_t last_lsn);

/* The last LSN that it has seen. */
uint64_t node_follow_lsn(const struct node_follow *follow);

/* The loop closes its handles and frees it afterwards. Accepts NULL. */
void node_follow_free(struct node_follow *follow);

#endif
