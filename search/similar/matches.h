/* SPDX-License-Identifier: Apache-2.0 */
/*
 * matches.h - claims of two desks that are likely the same, and on which nobody
 * has decided yet. Not installed.
 */
#ifndef ASSAY_SEARCH_SIMILAR_MATCHES_H
#define ASSAY_SEARCH_SIMILAR_MATCHES_H

#include "similar.h"

/* Borrows from the view. */
struct search_match {
    struct search_hit claim;
    const struct search_hit *other; /* Its snippet says what they share. */
    struct search_hits *hits;       /* Where other lives. */
};

/*
 * The best match of a claim among those that arrived before it. So asking for
 * every claim gives each pair once. Of the asker, only own_teams and has_budget
 * may be set. ASSAY_E_NOT_FOUND if there is none; the errors of search_similar.
 */
ASSAY_MUST_CHECK
enum assay_err search_match_find(struct store_view *view,
                                 const struct search_asker *asker,
                                 const struct assay_id *claim,
                                 struct search_match *match_out);

/* What the costly part, the search by words, has found. Begins as zeros. */
struct search_match_outcome {
    bool is_known;     /* False while the same search may soon find more. */
    bool is_unmatched; /* Its addresses have found nothing either. */
    bool has_other;
    struct assay_id other;
    bool is_likely;
    enum search_closeness closeness;
};

/* As search_match_find, but a known outcome replaces the search by words, and
 * an unknown one is filled in. From an outcome, a hit has no likeness or
 * nearness. */
ASSAY_MUST_CHECK
enum assay_err search_match_find_with(struct store_view *view,
                                      const struct search_asker *asker,
                                      const struct assay_id *claim,
                                      struct search_match_outcome *outcome,
                                      struct search_match *match_out);

void search_match_clear(struct search_match *match);

#endif
