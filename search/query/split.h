/* SPDX-License-Identifier: Apache-2.0 */
/*
 * split.h - lists a split claim once.
 *
 * The whole claim and its parts are a family. Each member passes the filters by
 * itself, and the whole claim takes the position of the first that does. So it
 * moves up when a part is rated, and the index needs to know nothing of parts.
 */
#ifndef ASSAY_SEARCH_QUERY_SPLIT_H
#define ASSAY_SEARCH_QUERY_SPLIT_H

#include "matcher.h"

/* As search_matcher_claim, but the first member of a family gets the chain of
 * the whole claim, and the others are no hits. */
struct search_position search_split_claim(struct search_matcher *matcher,
                                          const struct store_row *claim,
                                          struct search_hit *hit);

#endif
