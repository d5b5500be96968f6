/* SPDX-License-Identifier: Apache-2.0 */
/*
 * stays_replaced.h - the earlier wordings that a retraction names, so that they
 * don't lead the check again (RECORDS 9.6). Not installed.
 */
#ifndef ASSAY_STORE_FACT_CHECK_STAYS_REPLACED_H
#define ASSAY_STORE_FACT_CHECK_STAYS_REPLACED_H

#include "../write/author.h"

/* Adds them to the unsigned retraction of a published wording. If the whole
 * check goes, also to that of a link between its wordings, unless all its words
 * are erased. The view's errors. */
ASSAY_MUST_CHECK
enum assay_err store_stays_replaced_mark(struct store_view *view,
                                         bool is_whole_check,
                                         struct store_draft *retraction);

#endif
