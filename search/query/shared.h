/* SPDX-License-Identifier: Apache-2.0 */
/*
 * shared.h - spares a desk's screens the bulk of an archive. A claim is shared
 * if it is joined to another, or if a team other than its own has checked it.
 */
#ifndef ASSAY_SEARCH_QUERY_SHARED_H
#define ASSAY_SEARCH_QUERY_SHARED_H

#include "protocol/buffer.h"
#include "store/view.h"

/* Fills an empty array with the LSNs of all shared claims, in
 * order. It may have others, too. The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err search_shared_list(struct store_view *view,
                                  struct assay_buffer *lsns_out);

#endif
