/* SPDX-License-Identifier: Apache-2.0 */
/*
 * site.h - the name, colour and logo of a team's site. The root signs them in a
 * profile, and editors in site records (docs/engineers/records.md, 15.4).
 */
#ifndef ASSAY_STORE_TEAMS_SITE_H
#define ASSAY_STORE_TEAMS_SITE_H

#include "../view.h"
#include "protocol/kinds/team.h"

struct store_site {
    struct assay_site look; /* Borrows from the view. */
    /* What the next site record supersedes: the profile that gives a site and
     * the current site record, as far as they exist. */
    struct assay_id from[2];
    size_t from_count;
};

/* The look is empty if the team has set none. ASSAY_E_NOT_FOUND if the founding
 * record is not held. */
ASSAY_MUST_CHECK
enum assay_err store_team_site(struct store_view *view,
                               const struct assay_id *team,
                               struct store_site *site_out);

#endif
