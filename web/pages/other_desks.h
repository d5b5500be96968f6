/* SPDX-License-Identifier: Apache-2.0 */
/*
 * other_desks.h - tells readers when this site's copy of another desk's words
 * is not up to date, and links to that desk's own site.
 */
#ifndef ASSAY_WEB_PAGES_OTHER_DESKS_H
#define ASSAY_WEB_PAGES_OTHER_DESKS_H

#include "../html/layout.h"
#include "store/presented/check.h"

/* Writes a notice for each desk whose claim, verdict or source the page uses,
 * if its change is awaited or it can't be asked. */
void web_other_desks_notices(struct web_page *page,
                             const struct store_check *check);

/* Writes a space and a link to a claim at a team's site, if that is known. */
void web_other_desks_link(struct web_page *page, const struct assay_id *team,
                          const struct assay_id *claim);

#endif
