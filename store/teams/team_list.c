/* SPDX-License-Identifier: Apache-2.0 */
#include "team_list.h"

#include "system/array.h"

void store_team_list_settle(struct store_team_list *list)
{
    size_t kept = 0;

    if (list->settled == list->count) {
        return;
    }
    qsort(list->ids, list->count, sizeof(list->ids[0]), assay_id_compare);
    for (size_t i = 1; i < list->count; i++) {
        if (!assay_id_equal(&list->ids[kept], &list->ids[i])) {
            list->ids[++kept] = list->ids[i];
        }
    }
    list->count = kept + 1;
    list->settled = list->count;
}

bool store_teams_have(const struct store_teams *teams,
                      const struct assay_id *team)
{
    return teams->count > 0 && bsearch(team, teams->ids, teams->count,
                                       sizeof(*team), assay_id_compare) != NULL;
}

void store_teams_clear(struct store_teams *teams)
{
    free(teams->ids);
    *teams = (struct store_teams){NULL, 0};
}

enum assay_err store_team_list_add(struct store_team_list *list,
                                   const struct assay_id *team)
{
    const struct store_teams settled = {list->ids, list->settled};

    if (store_teams_have(&settled, team)) {
        return ASSAY_OK;
    }
    if (list->count == STORE_TEAMS_MAX) {
        store_team_list_settle(list);
    }
    if (list->count == STORE_TEAMS_MAX) {
        return ASSAY_OK; /* Whoever comes now is left out. */
    }
    return SYSTEM_ARRAY_PUSH(list->ids, list->count, team);
}

enum assay_err store_team_list_finish(struct store_team_list *list,
                                      enum assay_err err,
                                      struct store_teams *teams_out)
{
    if (err != ASSAY_OK) {
        free(list->ids);
        return err;
    }
    store_team_list_settle(list);
    *teams_out = (struct store_teams){list->ids, list->count};
    return ASSAY_OK;
}
