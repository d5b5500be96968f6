/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ties.h - the other teams that a desk works with: its partners, and the
 * keepers and members of its alliances. Membership is read from the roster each
 * time, and never copied. Errors are the view's and the visitor's. Not
 * installed.
 */
#ifndef ASSAY_STORE_TEAMS_TIES_H
#define ASSAY_STORE_TEAMS_TIES_H

#include "follows.h"
#include "protocol/rules/alliance.h"

enum store_tie_sort {
    STORE_TIE_PARTNER,
    STORE_TIE_KEEPER, /* Of an alliance that was joined. It doesn't count. */
    STORE_TIE_ALLY    /* On one roster with the desk, or on the desk's own. */
};

/* A team comes once for each tie. The view lends the texts. */
struct store_tie {
    enum store_tie_sort sort;
    struct assay_id team;
    bool counts;   /* The desk counts the team's verdicts. */
    bool has_left; /* An ally that is still on the roster, but has signed its
                      leaving. It doesn't count, and is still followed, since it
                      may come back. */
    struct assay_id keeper; /* Unless it is a partner. */
    uint64_t since_s;       /* Of an ally: since the desk joined; or 0. */
    /* From the link or the roster. The team's records are newer. */
    struct assay_key node;
    struct assay_bytes name;
    struct assay_bytes address;
};

typedef enum assay_err (*store_tie_fn)(void *context,
                                       const struct store_tie *tie);

ASSAY_MUST_CHECK
enum assay_err store_ties_walk(struct store_view *view,
                               const struct assay_id *desk, store_tie_fn visit,
                               void *context);

/* The same for several desks. The keepers that the whole ledger has joined come
 * even without a desk. */
ASSAY_MUST_CHECK
enum assay_err store_ties_walk_all(struct store_view *view,
                                   const struct store_teams *desks,
                                   store_tie_fn visit, void *context);

/* assay_alliance_find in a view. */
ASSAY_MUST_CHECK
enum assay_err store_alliance_find(struct store_view *view,
                                   const struct assay_id *keeper,
                                   struct assay_alliance *alliance_out);

/* Whether a keeper's roster has listed the desk, and one that arrived after the
 * desk had joined no longer does. */
ASSAY_MUST_CHECK
enum assay_err store_alliance_has_lost(struct store_view *view,
                                       const struct store_tie *keeper,
                                       const struct assay_id *desk,
                                       bool *has_lost_out);

#endif
