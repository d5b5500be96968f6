/* SPDX-License-Identifier: Apache-2.0 */
/*
 * unsettled.h - spares a desk's screens the bulk of an archive. A claim is
 * settled if its own team has published one verdict on it, and that is all: no
 * other verdict, correction, withdrawal, set hour or joined claim.
 */
#ifndef ASSAY_SEARCH_QUERY_UNSETTLED_H
#define ASSAY_SEARCH_QUERY_UNSETTLED_H

#include "protocol/buffer.h"
#include "store/view.h"

/* Fills an empty array with the LSNs of all claims that are not settled, in
 * order. It may have others, too. The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err search_unsettled_list(struct store_view *view,
                                     struct assay_buffer *lsns_out);

#endif
