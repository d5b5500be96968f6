/* SPDX-License-Identifier: Apache-2.0 */
/*
 * same_verdict.h - whether a team may sign a copy of its verdict for a claim's
 * corrected text.
 */
#ifndef ASSAY_STORE_PUBLISH_SAME_VERDICT_H
#define ASSAY_STORE_PUBLISH_SAME_VERDICT_H

#include "../view.h"

enum store_same_verdict {
    STORE_SAME_ALLOWED,
    STORE_SAME_REMOVED,     /* A copy would bring its words back. */
    STORE_SAME_UNDER_REVIEW /* A copy would end the review. */
};

/* Errors are the view's and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_same_verdict_check(struct store_view *view,
                                        const struct assay_id *team,
                                        const struct assay_id *verdict,
                                        enum store_same_verdict *answer_out);

/* Whether a verdict repeats one on an earlier wording that is under review. The
 * review may have begun after the copy was drafted. */
bool store_same_verdict_ends_review(struct store_view *view,
                                    const struct assay_record *verdict);

#endif
