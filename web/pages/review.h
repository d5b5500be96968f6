/* SPDX-License-Identifier: Apache-2.0 */
/*
 * review.h - the ClaimReview in a claim's page.
 */
#ifndef ASSAY_WEB_PAGES_REVIEW_H
#define ASSAY_WEB_PAGES_REVIEW_H

#include "../html/layout.h"

/* The markup of the room's own verdict on this wording, which the caller frees.
 * NULL if there is none, if its own verdicts differ, or if an article elsewhere
 * carries the markup. */
json_t *web_review_of(struct web_page *page, const struct store_check *check);

#endif
