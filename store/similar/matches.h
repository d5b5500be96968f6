/* SPDX-License-Identifier: Apache-2.0 */
/*
 * matches.h - claims of two desks that are likely the same, and on which nobody
 * has decided yet. Not installed.
 */
#ifndef ASSAY_STORE_SIMILAR_MATCHES_H
#define ASSAY_STORE_SIMILAR_MATCHES_H

#include "similar.h"

/* Borrows from the view. */
struct store_match {
    struct store_hit claim;
    const struct store_hit *other; /* Its snippet says what they share. */
    struct store_hits *hits;       /* Where other lives. */
};

/*
 * The best match of a claim among those that arrived before it. So asking for
 * every claim gives each pair once. Of the asker, only own_teams and is_hurried
 * may be set. ASSAY_E_NOT_FOUND if there is none; the errors of store_similar.
 */
ASSAY_MUST_CHECK
enum assay_err store_match_find(struct store_view *view,
                                const struct store_asker *asker,
                                const struct assay_id *claim,
                                struct store_match *match_out);
void store_match_clear(struct store_match *match);

#endif
