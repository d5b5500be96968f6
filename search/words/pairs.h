/* SPDX-License-Identifier: Apache-2.0 */
/*
 * pairs.h - one token for each two neighbouring words of a claim. To find a
 * phrase by its words, FTS5 reads every row that has them all. Its pairs are
 * much rarer.
 */
#ifndef ASSAY_SEARCH_WORDS_PAIRS_H
#define ASSAY_SEARCH_WORDS_PAIRS_H

#include "protocol/buffer.h"

/* Takes what search_words_fold gives, and adds each token behind a space. */
void search_pairs_add(struct assay_bytes folded, struct assay_buffer *out);

/* Whether a token is one that search_pairs_add has made. */
bool search_pairs_is_pair(struct assay_bytes token);

#endif
