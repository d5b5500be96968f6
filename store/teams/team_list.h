/* SPDX-License-Identifier: Apache-2.0 */
/*
 * team_list.h - gathers teams into a sorted list. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_TEAM_LIST_H
#define ASSAY_STORE_TEAMS_TEAM_LIST_H

#include "follows.h"

/* Begin with zeros. The first teams are settled: sorted, and each there once.
 */
struct store_team_list {
    struct assay_id *ids;
    size_t count;
    size_t settled;
};

/* A team beyond STORE_TEAMS_MAX is left out. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_team_list_add(struct store_team_list *list,
                                   const struct assay_id *team);

void store_team_list_settle(struct store_team_list *list);

/* Hands over the teams if err is ASSAY_OK, else frees them. Returns err. */
ASSAY_MUST_CHECK
enum assay_err store_team_list_finish(struct store_team_list *list,
                                      enum assay_err err,
                                      struct store_teams *teams_out);

#endif
