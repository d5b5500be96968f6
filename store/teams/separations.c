/* SPDX-License-Identifier: Apache-2.0 */
#include "separations.h"

#include "../lists.h"
#include "../refs.h"
#include "protocol/rules/decisions.h"
#include "team_list.h"

static enum assay_err next_row(struct store_view *view,
                               const struct store_partner *entry, uint64_t *lsn,
                               struct store_row *row_out)
{
    const struct store_list_query all = {.list = STORE_LIST_KIND,
                                         .kind = ASSAY_KIND_SEPARATION};

    return entry == NULL ? store_list_next(view, &all, lsn, row_out)
                         : store_refs_next(view, &entry->team,
                                           ASSAY_KIND_SEPARATION, lsn, row_out);
}

/* ASSAY_E_NOT_FOUND unless it is in force. */
static enum assay_err read_tie(struct store_view *view,
                               const struct assay_record *record,
                               struct store_partner *tie_out)
{
    const struct assay_id *team = assay_record_about(record, ASSAY_REL_ON);
    const struct assay_authority *by = NULL;
    struct assay_validity *validity = NULL;

    if (team == NULL) {
        return ASSAY_E_NOT_FOUND;
    }
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK) {
        err =
            assay_decision_author(store_view_logs(view), validity, record, &by);
    }
    if (err == ASSAY_OK) {
        const bool leaves =
            assay_record_names(record, ASSAY_REL_BELONGS_TO, team);

        *tie_out = (struct store_partner){.desk = by->team,
                                          .sort = leaves ? STORE_ALLIANCE
                                                         : STORE_PARTNER,
                                          .team = *team};
    }
    return err;
}

static bool is_same_tie(const struct store_partner *a,
                        const struct store_partner *b)
{
    return a->sort == b->sort && assay_id_equal(&a->desk, &b->desk) &&
           assay_id_equal(&a->team, &b->team);
}

enum assay_err store_separation_next(struct store_view *view,
                                     const struct store_partner *entry,
                                     struct store_separation *separation)
{
    struct store_row row;
    enum assay_err err;

    while ((err = next_row(view, entry, &separation->lsn, &row)) == ASSAY_OK) {
        err = read_tie(view, &row.record, &separation->ends);
        if (err == ASSAY_OK &&
            (entry == NULL || is_same_tie(entry, &separation->ends))) {
            separation->id = row.record.id;
            break;
        }
        if (assay_allow_not_found(err) != ASSAY_OK) {
            break;
        }
    }
    return err;
}

bool store_separation_ends(struct store_view *view,
                           const struct store_partner *entry)
{
    struct store_separation separation = {.lsn = 0};

    return store_separation_next(view, entry, &separation) != ASSAY_E_NOT_FOUND;
}

bool store_separation_has_parted(struct store_view *view,
                                 const struct assay_id *team,
                                 const struct assay_id *desk)
{
    return store_separation_ends(
        view, &(struct store_partner){
                  .desk = *team, .sort = STORE_PARTNER, .team = *desk});
}

enum assay_err store_separation_leavers(struct store_view *view,
                                        const struct assay_id *keeper,
                                        struct store_teams *teams_out)
{
    struct store_team_list list = {.ids = NULL};
    struct store_partner tie;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_refs_next(view, keeper, ASSAY_KIND_SEPARATION, &lsn,
                                  &row)) == ASSAY_OK) {
        err = read_tie(view, &row.record, &tie);
        if (err == ASSAY_OK && tie.sort == STORE_ALLIANCE &&
            assay_id_equal(&tie.team, keeper) &&
            !assay_id_equal(&tie.desk, keeper)) {
            err = store_team_list_add(&list, &tie.desk);
        }
        err = assay_allow_not_found(err);
    }
    return store_team_list_finish(&list, assay_allow_not_found(err), teams_out);
}
