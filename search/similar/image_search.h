/* SPDX-License-Identifier: Apache-2.0 */
/*
 * image_search.h - finds the claims that a picture was saved for.
 */
#ifndef ASSAY_SEARCH_SIMILAR_IMAGE_SEARCH_H
#define ASSAY_SEARCH_SIMILAR_IMAGE_SEARCH_H

#include "../query/filter.h"
#include "image_copies.h"

/* Lists the claims of the copies, then the copies that no claim names, but for
 * the capture that was asked about. The caller frees the hits, also on
 * failure. */
ASSAY_MUST_CHECK enum assay_err
search_image_hits(const struct search_filter *filter,
                  const struct search_copies *found,
                  const struct assay_id *asked, struct search_hits **hits_out);

/* Moves the claims that were found for the picture's text behind those hits, as
 * far as they are new and the limit of the same query allows. */
void search_image_add_hits(const struct search_query *query,
                           struct search_hits *by_text,
                           struct search_hits *hits);

#endif
