/* SPDX-License-Identifier: Apache-2.0 */
/*
 * order_terms.h - what an operator's order to hide or erase a claim covers. The
 * terms are a last line of its reason, so that they go wherever the order goes
 * (docs/engineers/store.md). Not installed.
 */
#ifndef ASSAY_STORE_ORDER_TERMS_H
#define ASSAY_STORE_ORDER_TERMS_H

#include "protocol/buffer.h"
#include "protocol/id.h"

/* These leave half of a reason's bytes to the operator. */
#define STORE_ORDER_KEPT_MAX 120

enum store_order_reach {
    STORE_ORDER_BY_CLOCK, /* The order has no terms. */
    STORE_ORDER_WORDINGS,
    STORE_ORDER_RECORDS /* Also its team's records on the claim. */
};

/* All parts borrow from the stored reason. */
struct store_order_terms {
    enum store_order_reach reach;
    struct assay_bytes reason; /* As the operator gave it; or none. */
    struct assay_bytes line;   /* The rest. */
    struct assay_bytes kept;
};

struct store_order_terms store_order_terms_read(struct assay_bytes stored);

/* Gives the ids that an order names as kept, from index 0. False at the end. */
bool store_order_terms_kept(const struct store_order_terms *terms, size_t index,
                            struct assay_id *id_out);

/* In the list of an order with STORE_ORDER_RECORDS, this id says that it also
 * erases the minor edits that arrive later. */
#define STORE_ORDER_ERASES_EDITS (&(const struct assay_id){{0}})

bool store_order_terms_erase_edits(const struct store_order_terms *terms);

/* Adds a reason with terms to out. With too many ids, it adds only the reason.
 */
void store_order_terms_write(struct assay_bytes reason,
                             enum store_order_reach reach,
                             const struct assay_buffer *kept_ids,
                             struct assay_buffer *out);

#endif
