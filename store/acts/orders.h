/* SPDX-License-Identifier: Apache-2.0 */
/*
 * orders.h - the planners of an operator's orders to hide and to erase.
 *
 * An order is not signed, so it needs no act. Like the other planners, these
 * write into the caller's batch: an order is stored whole or not at all. Errors
 * are the batch's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_ACTS_ORDERS_H
#define ASSAY_STORE_ACTS_ORDERS_H

#include "../order_terms.h"
#include "../write/batch.h"
#include "choosing.h"

struct store_eraser;

struct store_order_request {
    struct assay_id id;
    struct assay_bytes reason;
    /* Hides all wordings, or erases all that belongs to the record. To erase a
     * claim, and to undo that, always does. */
    bool takes_all;
    bool is_undo;
    struct store_choosing choosing; /* About the parts of a claim. */
};

/* ASSAY_E_NOT_FOUND if there is nothing to undo. (hide.c) */
ASSAY_MUST_CHECK
enum assay_err store_order_hide(struct store_batch *batch,
                                const struct store_order_request *request);

/* Adds to an array the ids of the records that an erasure, or its undoing,
 * would change. ASSAY_E_LIMIT if they are more than a batch takes, and
 * ASSAY_E_REFUSED if a part is undecided. (erase.c) */
ASSAY_MUST_CHECK
enum assay_err
store_order_list_erased(struct store_view *view,
                        const struct store_order_request *request,
                        struct assay_buffer *ids);

/* Lists the same records in an empty array, and changes them. (erase.c) */
ASSAY_MUST_CHECK
enum assay_err store_order_erase(struct store_batch *batch,
                                 const struct store_order_request *request,
                                 const struct store_eraser *eraser,
                                 struct assay_buffer *ids);

/* What the two planners share: */

/* Adds to out the reason to store with an order on a record. That of a claim
 * gets terms, which keep what is there now. */
ASSAY_MUST_CHECK
enum assay_err store_order_reason(struct store_view *view,
                                  const struct assay_id *id,
                                  enum store_order_reach reach,
                                  struct assay_bytes reason,
                                  struct assay_buffer *out);

/* The later of two decisions about a claim's wordings counts. This moves the
 * batch's clock past those that have just been made. */
ASSAY_MUST_CHECK
enum assay_err store_order_follow_decisions(struct store_batch *batch,
                                            const struct assay_id *id);

/* The same for the decisions about some records. Its time then tells this order
 * from theirs, and is the same for all that it hides. */
ASSAY_MUST_CHECK
enum assay_err store_order_follow_all(struct store_batch *batch,
                                      const struct assay_buffer *ids);

#endif
