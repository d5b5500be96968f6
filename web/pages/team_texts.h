/* SPDX-License-Identifier: Apache-2.0 */
/*
 * team_texts.h - a desk's own texts on its page. web/assets/verify/view/desk.js
 * expects the same lines. Both functions write nothing for a desk without
 * texts.
 */
#ifndef ASSAY_WEB_PAGES_TEAM_TEXTS_H
#define ASSAY_WEB_PAGES_TEAM_TEXTS_H

#include "../html/layout.h"
#include "protocol/kinds/team_texts.h"

/* The links to the texts, for the top of the page. */
void web_team_texts_link(struct web_page *page,
                         const struct assay_team_texts *texts);

/* The texts, and "Check it yourself". */
void web_team_texts_write(struct web_page *page, const struct assay_id *team,
                          const struct assay_team_texts *texts);

#endif
