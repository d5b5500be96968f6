/* SPDX-License-Identifier: Apache-2.0 */
/*
 * review.h - whether a team is checking one of its verdicts again.
 */
#ifndef ASSAY_PROTOCOL_RULES_REVIEW_H
#define ASSAY_PROTOCOL_RULES_REVIEW_H

#include "../kinds/verdict.h"
#include "validity.h"

struct assay_review {
    bool is_open;
    size_t mark_count;
    struct assay_id mark; /* Of several marks, the one with the smallest id. */
    uint64_t time_s;
    struct assay_bytes reason; /* Lent by the view; none without a body. */
};

/*
 * The review of a record that is spoken under of and not retracted; zeros where
 * it is no verdict under review. Errors are the view's and ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err assay_review_find(const struct assay_log_view *view,
                                 struct assay_validity *validity,
                                 const struct assay_record *record,
                                 const struct assay_authority *of,
                                 struct assay_review *review_out);

/* Whether the team has superseded a verdict by one on this claim; NULL: on any
 * claim. Errors as above. */
ASSAY_MUST_CHECK
enum assay_err assay_review_is_superseded(const struct assay_log_view *view,
                                          struct assay_validity *validity,
                                          const struct assay_record *verdict,
                                          const struct assay_authority *of,
                                          const struct assay_id *claim,
                                          bool *is_superseded_out);

/* Replaces a verdict by its version at the article's newest address. Stops at a
 * version that the team has also changed. Errors as above. */
ASSAY_MUST_CHECK
enum assay_err assay_review_follow_moves(const struct assay_log_view *view,
                                         struct assay_validity *validity,
                                         struct assay_record *verdict);

/* The rating of a verdict; 0 if it can't be read. */
enum assay_rating assay_review_rating_of(const struct assay_record *record);

/* Replaces a verdict that is spoken under of by its newest version, if all its
 * newest versions have the rating. Errors as above. */
ASSAY_MUST_CHECK
enum assay_err assay_review_follow_rating(const struct assay_log_view *view,
                                          struct assay_validity *validity,
                                          const struct assay_authority *of,
                                          enum assay_rating rating,
                                          struct assay_record *verdict);

#endif
