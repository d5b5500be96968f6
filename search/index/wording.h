/* SPDX-License-Identifier: Apache-2.0 */
/*
 * wording.h - the text by which a claim is found again: the claim, its speaker,
 * its first quote, and the titles of the articles that check it.
 */
#ifndef ASSAY_SEARCH_INDEX_WORDING_H
#define ASSAY_SEARCH_INDEX_WORDING_H

#include "protocol/buffer.h"
#include "protocol/kinds/claim.h"

/* More titles would outweigh the claim. */
#define SEARCH_WORDING_TITLES_MAX 4

/* Begin with zeros; clear text at the end. */
struct search_wording {
    struct assay_buffer text;
    uint64_t languages; /* As search_terms_of takes them. */
    uint64_t titles[SEARCH_WORDING_TITLES_MAX]; /* Their hashes. */
    size_t title_count;
};

/* Begins anew, with a claim. */
void search_wording_begin(struct search_wording *wording,
                          const struct assay_claim *claim);

/* Adds the first line of an article's summary, if it is short, and the title in
 * its address. Without an address there is no article. */
void search_wording_add_review(struct search_wording *wording,
                               struct assay_bytes url,
                               struct assay_bytes summary);

#endif
