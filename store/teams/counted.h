/* SPDX-License-Identifier: Apache-2.0 */
/*
 * counted.h - whose verdicts a desk counts, besides the ledger's trusted teams.
 * Errors are the view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_COUNTED_H
#define ASSAY_STORE_TEAMS_COUNTED_H

#include "follows.h"

/* The desk itself, its partners and its allies. */
ASSAY_MUST_CHECK
enum assay_err store_counted_by_desk(struct store_view *view,
                                     const struct assay_id *desk,
                                     struct store_teams *teams_out);

/* For the ledger as a whole, and the room at its root: the own teams that are
 * not guests, and the teams that all of these count. So no desk's choice is
 * made for another. */
ASSAY_MUST_CHECK
enum assay_err store_counted_at_home(struct store_view *view,
                                     const struct store_teams *own,
                                     struct store_teams *teams_out);

/* Whether the room at the root counts all that an own team counts. If not, the
 * team's room is in STORE_DESKS_FOLDER. */
ASSAY_MUST_CHECK
enum assay_err store_counted_is_at_home(struct store_view *view,
                                        const struct store_teams *own,
                                        const struct assay_id *desk,
                                        bool *is_at_home_out);

/* The one own team that is not a guest. ASSAY_E_NOT_FOUND if there is none,
 * ASSAY_E_EXISTS if there are several. */
ASSAY_MUST_CHECK
enum assay_err store_counted_home(struct store_view *view,
                                  const struct store_teams *own,
                                  struct assay_id *team_out);

/* Whether a team that is hosted from now on is a guest: another one is at home.
 */
bool store_counted_has_home(struct store_view *view,
                            const struct store_teams *own);

#endif
