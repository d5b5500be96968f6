/* SPDX-License-Identifier: Apache-2.0 */
/*
 * profile.h - a team's profile and roots as they are now.
 */
#ifndef ASSAY_STORE_TEAMS_PROFILE_H
#define ASSAY_STORE_TEAMS_PROFILE_H

#include "../view.h"
#include "protocol/kinds/team.h"

/*
 * What a team says of itself now: the founding record with every standing
 * profile after it laid over it, along its chain of roots. Texts borrow from
 * the view. ASSAY_E_NOT_FOUND where the founding record is not held; ASSAY_OK
 * with empty fields where bodies are not.
 */
ASSAY_MUST_CHECK
enum assay_err store_team_profile(struct store_view *view,
                                  const struct assay_id *team,
                                  struct assay_profile *profile_out);

/*
 * The roots of a team from the founding record to the one in force, each by
 * its grant: malloc'ed.
 */
ASSAY_MUST_CHECK
enum assay_err store_team_roots(struct store_view *view,
                                const struct assay_id *team,
                                struct assay_id **roots_out, size_t *count_out);

/* Which of a team's new records begin as drafts. */
struct store_holding {
    /* Claims, sources and saved pages, unless its profile says otherwise. */
    bool unfinished;
    /* Verdicts and edits, too: if its profile says so, or else if it asks for
     * sign-offs. */
    bool all;
};

/* The view's errors. */
ASSAY_MUST_CHECK
enum assay_err store_team_holds(struct store_view *view,
                                const struct assay_id *team,
                                struct store_holding *holding_out);

#endif
