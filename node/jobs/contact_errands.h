/* SPDX-License-Identifier: Apache-2.0 */
/*
 * contact_errands.h - where contacts.h has something to do.
 */
#ifndef ASSAY_NODE_JOBS_CONTACT_ERRANDS_H
#define ASSAY_NODE_JOBS_CONTACT_ERRANDS_H

#include "protocol/buffer.h"
#include "protocol/kinds/roster.h"
#include "store/view.h"

struct node_errand {
    /* An errand is a new one if any of these has changed. */
    struct assay_id team;   /* Whose contact it is. */
    struct assay_id record; /* That names this node, for one of our own. */
    struct assay_key node;  /* To which it is shown. */
    char address[ASSAY_ADDRESS_MAX + 1];

    bool fetches;
    bool is_for_host; /* That node has hosted the desk. */
    bool is_for_ally;
    bool allows_private;

    uint64_t due_ms;
    uint64_t rest_ms;
};

/* Adds the errands for the nodes that refuse this one, and for the partners
 * that have no node to dial. After a failure, some are missing. */
void node_errands_find(struct store_ledger *ledger, const struct assay_key *own,
                       struct assay_buffer *errands);

/* Adds one for each host that a desk had before its last. */
void node_errands_find_earlier(struct store_ledger *ledger,
                               const struct assay_key *own,
                               struct assay_buffer *errands);

#endif
