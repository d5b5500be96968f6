/* SPDX-License-Identifier: Apache-2.0 */
/*
 * separations.h - the signed ends of a desk's partnerships and alliances
 * (docs/engineers/records.md section 15.3). Errors are the view's and
 * ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_SEPARATIONS_H
#define ASSAY_STORE_TEAMS_SEPARATIONS_H

#include "follows.h"
#include "partners.h"

struct store_separation {
    uint64_t lsn;
    struct assay_id id;
    struct store_partner ends; /* Only its desk, sort and team. */
};

/* Moves to the next one in force that ends an entry's tie; with NULL, any tie.
 * Begin with zeros. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_separation_next(struct store_view *view,
                                     const struct store_partner *entry,
                                     struct store_separation *separation);

/* Whether there is one, or the ledger can't tell. */
bool store_separation_ends(struct store_view *view,
                           const struct store_partner *entry);

/* Whether a team has signed the end of its partnership with a desk. */
bool store_separation_has_parted(struct store_view *view,
                                 const struct assay_id *team,
                                 const struct assay_id *desk);

/* The teams that have left a keeper's alliance, which the keeper can't. The
 * caller clears them. */
ASSAY_MUST_CHECK
enum assay_err store_separation_leavers(struct store_view *view,
                                        const struct assay_id *keeper,
                                        struct store_teams *teams_out);

#endif
