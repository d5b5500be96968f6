/* SPDX-License-Identifier: Apache-2.0 */
/*
 * erasure_request.h - whether all ledgers are asked to erase a record, which an
 * operator's order does not do. Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_ERASURE_REQUEST_H
#define ASSAY_STORE_CHAIN_ERASURE_REQUEST_H

#include "chain.h"

/* ASSAY_OK if a retraction that counts asks to erase the record, else
 * ASSAY_E_NOT_FOUND. Other errors are the view's and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_erasure_request_find(struct store_view *view,
                                          const struct store_item *target);

#endif
