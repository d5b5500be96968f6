/* SPDX-License-Identifier: Apache-2.0 */
/*
 * elsewhere.h - whether whole sentences may have a rating that was given to the
 * same words in another place. They need a sure boundary at both ends, must not
 * be reported or introduced, and must not be known as another person's.
 */
#ifndef ASSAY_SEARCH_MARKS_ELSEWHERE_H
#define ASSAY_SEARCH_MARKS_ELSEWHERE_H

#include "marking.h"

/* Sentences of the present post. */
struct search_span {
    size_t first;
    size_t last;
};

/* Whether the sentences stand by themselves. Quotation marks count against
 * that unless the checked words have them, too. */
bool search_elsewhere_is_bounded(struct search_marking *marking,
                                 const struct assay_claim *claim,
                                 struct search_span span, bool has_own_marks);

/* The degree of such sentences, which have the checked words at a range of the
 * post: same, earlier or related. */
enum search_degree search_elsewhere_degree(const struct search_marking *marking,
                                           const struct assay_claim *claim,
                                           struct search_span span,
                                           struct fmt_range words);

/* False if the post's author and the claim's speaker are known, and differ. */
bool search_elsewhere_may_be_speaker(const struct search_marking *marking,
                                     const struct assay_claim *claim);

#endif
