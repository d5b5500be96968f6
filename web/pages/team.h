/* SPDX-License-Identifier: Apache-2.0 */
/*
 * team.h - a desk's page: who it is, its checks and corrections, its keys.
 */
#ifndef ASSAY_WEB_PAGES_TEAM_H
#define ASSAY_WEB_PAGES_TEAM_H

#include "../html/layout.h"

/* The room must show the team. False if its founding record is not held. */
bool web_team_page(struct web_page *page, const struct assay_id *team);

#endif
