/* SPDX-License-Identifier: Apache-2.0 */
/*
 * left_notices.h - the notices about a page that go with its last source
 * (RECORDS 6.5). They would keep its address public, where no check shows them.
 * Errors are the view's and ASSAY_E_NOMEM. Not installed.
 *
 * The ledger doesn't list sources by their page. So all of them are read, but
 * only if the team has a notice about a page of a source that goes.
 */
#ifndef ASSAY_STORE_ACTS_LEFT_NOTICES_H
#define ASSAY_STORE_ACTS_LEFT_NOTICES_H

#include "../fact_check/belonging.h"
#include "protocol/buffer.h"

/* Adds to the records of an erasure those notices of the first one's team, in
 * all versions. */
ASSAY_MUST_CHECK
enum assay_err store_left_notices_add(struct store_view *view,
                                      struct store_lsn_set *erased);

/* Adds to an array the ids of those that are published, once a record is taken
 * down or hidden, and are not so themselves. */
ASSAY_MUST_CHECK
enum assay_err store_left_notices_list(struct store_view *view,
                                       const struct assay_id *team,
                                       enum store_purpose purpose,
                                       const struct assay_id *id,
                                       struct assay_buffer *ids);

/* Whether a record is a notice, and readers have a source with its page. */
bool store_left_notice_has_source(struct store_view *view,
                                  const struct assay_id *team,
                                  const struct assay_id *id);

#endif
