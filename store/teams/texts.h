/* SPDX-License-Identifier: Apache-2.0 */
/*
 * texts.h - a team's text about itself, its method and its corrections policy.
 */
#ifndef ASSAY_STORE_TEAMS_TEXTS_H
#define ASSAY_STORE_TEAMS_TEXTS_H

#include "../view.h"
#include "protocol/kinds/team_texts.h"

/* The texts as they are now; one that the team doesn't have is empty. They
 * borrow from the view. The errors are those of store_team_profile. */
ASSAY_MUST_CHECK
enum assay_err store_team_texts(struct store_view *view,
                                const struct assay_id *team,
                                struct assay_team_texts *texts_out);

#endif
