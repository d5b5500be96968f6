/* SPDX-License-Identifier: Apache-2.0 */
#include "counted.h"

#include "hosted.h"
#include "team_list.h"
#include "ties.h"

static enum assay_err add_counted(void *list, const struct store_tie *tie)
{
    return tie->counts ? store_team_list_add(list, &tie->team) : ASSAY_OK;
}

static void keep_common(struct store_teams *teams,
                        const struct store_teams *others)
{
    size_t kept = 0;

    for (size_t i = 0; i < teams->count; i++) {
        if (store_teams_have(others, &teams->ids[i])) {
            teams->ids[kept++] = teams->ids[i];
        }
    }
    teams->count = kept;
}

/* Narrows common to what a desk counts. Without ids, it stands for all teams.
 */
static enum assay_err narrow(struct store_view *view,
                             const struct assay_id *desk,
                             struct store_teams *common)
{
    struct store_teams counted = {NULL, 0};
    enum assay_err err = store_counted_by_desk(view, desk, &counted);

    if (common->ids == NULL) {
        *common = counted;
    } else {
        keep_common(common, &counted);
        store_teams_clear(&counted);
    }
    return err;
}

/* Its records may be here before what it has hidden or taken down. */
static bool is_arriving(struct store_view *view, const struct assay_id *desk)
{
    struct store_hosting hosting;

    return store_hosting_find(view, desk, &hosting) == ASSAY_OK &&
           hosting.state == STORE_HOSTING_ARRIVING;
}

enum assay_err store_counted_by_desk(struct store_view *view,
                                     const struct assay_id *desk,
                                     struct store_teams *teams_out)
{
    struct store_team_list list = {.ids = NULL};

    if (is_arriving(view, desk)) {
        return store_team_list_finish(&list, ASSAY_OK, teams_out);
    }
    enum assay_err err = store_team_list_add(&list, desk);

    if (err == ASSAY_OK) {
        err = store_ties_walk(view, desk, add_counted, &list);
    }
    return store_team_list_finish(&list, err, teams_out);
}

enum assay_err store_counted_at_home(struct store_view *view,
                                     const struct store_teams *own,
                                     struct store_teams *teams_out)
{
    struct store_team_list list = {.ids = NULL};
    struct store_teams common = {NULL, 0};
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < own->count; i++) {
        if (store_hosted_is_guest(view, &own->ids[i]) ||
            is_arriving(view, &own->ids[i])) {
            continue;
        }
        err = store_team_list_add(&list, &own->ids[i]);
        if (err == ASSAY_OK && (common.ids == NULL || common.count > 0)) {
            err = narrow(view, &own->ids[i], &common);
        }
    }
    for (size_t i = 0; err == ASSAY_OK && i < common.count; i++) {
        err = store_team_list_add(&list, &common.ids[i]);
    }
    store_teams_clear(&common);
    return store_team_list_finish(&list, err, teams_out);
}

enum assay_err store_counted_is_at_home(struct store_view *view,
                                        const struct store_teams *own,
                                        const struct assay_id *desk,
                                        bool *is_at_home_out)
{
    struct store_teams counted = {NULL, 0};
    struct store_teams home = {NULL, 0};
    enum assay_err err = store_counted_by_desk(view, desk, &counted);
    const size_t count = counted.count;

    if (err == ASSAY_OK) {
        err = store_counted_at_home(view, own, &home);
    }
    if (err == ASSAY_OK) {
        keep_common(&counted, &home);
        *is_at_home_out =
            counted.count == count && !store_hosted_is_guest(view, desk);
    }
    store_teams_clear(&home);
    store_teams_clear(&counted);
    return err;
}

enum assay_err store_counted_home(struct store_view *view,
                                  const struct store_teams *own,
                                  struct assay_id *team_out)
{
    const struct assay_id *home = NULL;

    for (size_t i = 0; i < own->count; i++) {
        if (store_hosted_is_guest(view, &own->ids[i])) {
            continue;
        }
        if (home != NULL) {
            return ASSAY_E_EXISTS;
        }
        home = &own->ids[i];
    }
    if (home == NULL) {
        return ASSAY_E_NOT_FOUND;
    }
    *team_out = *home;
    return ASSAY_OK;
}

bool store_counted_has_home(struct store_view *view,
                            const struct store_teams *own)
{
    struct store_hosting hosting = {.is_guest = true};
    struct assay_id home;

    if (store_counted_home(view, own, &home) != ASSAY_E_NOT_FOUND) {
        return true;
    }
    /* The old links of a desk that has moved away still lead to the root. */
    while (hosting.is_guest && store_hosting_next(view, &hosting) == ASSAY_OK) {
    }
    return !hosting.is_guest;
}
