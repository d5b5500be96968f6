/* SPDX-License-Identifier: Apache-2.0 */
/*
 * orders.h - the terms of an operator's order to hide or erase a claim
 * (store/order_terms.h).
 */
#ifndef ASSAY_CLI_WRITE_ORDERS_H
#define ASSAY_CLI_WRITE_ORDERS_H

#include "store/order_terms.h"
#include "store/view.h"

/* Adds to out the reason to store with an order on a record. That of a claim
 * gets terms, which keep what is there now. The view's errors; ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err cli_order_reason(struct store_view *view,
                                const struct assay_id *id,
                                enum store_order_reach reach,
                                struct assay_bytes reason,
                                struct assay_buffer *out);

#endif
