/* SPDX-License-Identifier: Apache-2.0 */
/*
 * large_alliances.h - the alliances in which a node is connected to only a few
 * members at a time, and gets the others' records through these. There, a
 * missing connection says nothing about a member. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_LARGE_ALLIANCES_H
#define ASSAY_STORE_TEAMS_LARGE_ALLIANCES_H

#include "ties.h"

/* Valid during the visit. */
struct store_large_alliance {
    struct assay_id keeper;
    const struct assay_key *nodes; /* Of its members; some more than once. */
    size_t node_count;
};

typedef enum assay_err (*store_large_alliance_fn)(
    void *context, const struct store_large_alliance *alliance);

/* Visits each alliance of a desk in which more than ASSAY_ACTIVE_MAX_DEFAULT
 * nodes of other members have an address. It leaves out own_node, and members
 * that have left. Errors are the view's, the visitor's and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_large_alliances_walk(struct store_view *view,
                                          const struct assay_id *desk,
                                          const struct assay_key *own_node,
                                          store_large_alliance_fn visit,
                                          void *context);

#endif
