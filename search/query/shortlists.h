/* SPDX-License-Identifier: Apache-2.0 */
/*
 * shortlists.h - the few records that a job has to look at, which spares it the
 * bulk of an archive. Each function fills an empty array with LSNs, in order,
 * and may give others, too. The view's errors; ASSAY_E_NOMEM.
 */
#ifndef ASSAY_SEARCH_QUERY_SHORTLISTS_H
#define ASSAY_SEARCH_QUERY_SHORTLISTS_H

#include "protocol/buffer.h"
#include "store/view.h"

/* The claims that are joined to another, or that a team other than their own
 * has checked. */
ASSAY_MUST_CHECK
enum assay_err search_shortlist_shared(struct store_view *view,
                                       struct assay_buffer *lsns_out);

/* A team's verdicts and reported checks with a date from since_s on.
 * ASSAY_E_NOT_FOUND unless the ledger has an index that is up to date. */
ASSAY_MUST_CHECK
enum assay_err search_shortlist_since(struct store_view *view,
                                      const struct assay_id *team,
                                      uint64_t since_s,
                                      struct assay_buffer *lsns_out);

#endif
