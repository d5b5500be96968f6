/* SPDX-License-Identifier: Apache-2.0 */
/*
 * suspects.h - the verdicts that may rest on the records with a word of the
 * index. They include all that do, whoever asks.
 */
#ifndef ASSAY_SEARCH_CITED_SUSPECTS_H
#define ASSAY_SEARCH_CITED_SUSPECTS_H

#include "../query/search.h"
#include "store/lsn_set.h"

/* Fills an array of uint64_t with their positions, the last to be listed first.
 * The lower bits of a position are an LSN. The errors of search_claims. */
ASSAY_MUST_CHECK
enum assay_err search_suspects_find(struct store_view *view,
                                    const struct search_asker *asker,
                                    const char *word,
                                    struct assay_buffer *positions,
                                    bool *is_behind_out);

/* Adds them to a set, with the captures, sources and traces that lead there. */
ASSAY_MUST_CHECK
enum assay_err search_suspects_add(struct store_view *view,
                                   const struct search_asker *asker,
                                   const char *word, struct store_lsn_set *set,
                                   bool *is_behind_out);

#endif
