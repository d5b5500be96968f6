/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lists.h - the named lists of the room and of a team: list/, checks/,
 * differ/, corrections/ and open/. Their later pages are in folders named
 * after a cursor, so that they work as static files.
 */
#ifndef ASSAY_WEB_PAGES_LISTS_H
#define ASSAY_WEB_PAGES_LISTS_H

#include "../html/layout.h"

/* team is NULL for the whole room. */

/* A page of a list; after is a cursor or none. False if there is no such list.
 */
bool web_list_page(struct web_page *page, const struct assay_id *team,
                   struct assay_bytes name, struct assay_bytes after);

/* For the front page and a team's: the newest checks, and the beginning of a
 * list in the rail. Both link to the rest. */
void web_list_checks(struct web_page *page, const struct assay_id *team);
void web_list_brief(struct web_page *page, const struct assay_id *team,
                    const char *name);

#endif
