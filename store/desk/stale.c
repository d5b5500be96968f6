/* SPDX-License-Identifier: Apache-2.0 */
#include "stale.h"

#include "../chain/chain.h"
#include "../lists.h"
#include "../refs.h"
#include "system/array.h"

static enum assay_err judge(struct store_view *view,
                            const struct assay_id *teams, size_t team_count,
                            struct store_row *row, bool *is_stale_out)
{
    struct assay_validity *validity = NULL;
    struct store_item item;
    bool is_superseded = false;
    enum assay_err err = store_item_fill(view, row, false, &item);

    if (err != ASSAY_OK || item.validity.state != ASSAY_STANDS ||
        item.is_retracted || !assay_basis_has_changed(&item.basis) ||
        !system_array_has_id(teams, team_count,
                             &item.validity.authority->team)) {
        return err;
    }
    err = store_view_validity(view, &validity);
    if (err == ASSAY_OK) {
        err = assay_review_is_superseded(store_view_logs(view), validity,
                                         &row->record, item.validity.authority,
                                         NULL, &is_superseded);
    }
    *is_stale_out = !is_superseded;
    return err;
}

/* ASSAY_OK if a verdict rests on this record. */
static enum assay_err find_resting(struct store_view *view,
                                   const struct assay_id *id)
{
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err;

    do {
        err = store_refs_next(view, id, ASSAY_KIND_VERDICT, &lsn, &row);
    } while (err == ASSAY_OK &&
             !assay_record_names(&row.record, ASSAY_REL_RESTS_ON, id));
    return err;
}

/* ASSAY_OK if the record may end a verdict that another rests on. */
static enum assay_err check_cause(struct store_view *view,
                                  struct store_row *row)
{
    const struct assay_payload *payload = &row->record.payload;
    const struct assay_id *on = assay_record_about(&row->record, ASSAY_REL_ON);
    enum assay_err err = ASSAY_OK;

    if (assay_kind_is_authority(payload->kind)) {
        return ASSAY_OK;
    }
    if (on != NULL && payload->kind == ASSAY_KIND_RETRACT) {
        return find_resting(view, on);
    }
    if (on != NULL && payload->kind == ASSAY_KIND_ENDORSE) {
        const struct assay_id verdict = *on;

        err = store_view_by_id(view, &verdict, row);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    err = ASSAY_E_NOT_FOUND;
    for (size_t i = 0; err == ASSAY_E_NOT_FOUND && i < payload->about_count;
         i++) {
        if (payload->about[i].relation == ASSAY_REL_SUPERSEDES) {
            err = find_resting(view, &payload->about[i].id);
        }
    }
    return err;
}

enum assay_err store_stale_next(struct store_view *view,
                                const struct assay_id *teams, size_t team_count,
                                uint64_t *cursor_lsn, struct store_row *row_out)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_VERDICT,
                                           .newest_first = true};
    bool is_stale = false;
    enum assay_err err = team_count == 0 ? ASSAY_E_NOT_FOUND : ASSAY_OK;

    while (err == ASSAY_OK && !is_stale) {
        err = store_list_next(view, &query, cursor_lsn, row_out);
        if (err == ASSAY_OK &&
            assay_record_about(&row_out->record, ASSAY_REL_RESTS_ON) != NULL) {
            err = judge(view, teams, team_count, row_out, &is_stale);
        }
    }
    return err;
}

enum assay_err store_stale_find_cause(struct store_view *view,
                                      uint64_t after_lsn)
{
    static const uint64_t kinds[] = {ASSAY_KIND_REVOKE, ASSAY_KIND_ROTATE,
                                     ASSAY_KIND_RETRACT, ASSAY_KIND_VERDICT,
                                     ASSAY_KIND_ENDORSE};
    struct store_row row;

    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
        const struct store_list_query query = {.list = STORE_LIST_KIND,
                                               .kind = kinds[i]};
        uint64_t lsn = after_lsn;
        enum assay_err err;

        while ((err = store_list_next(view, &query, &lsn, &row)) == ASSAY_OK) {
            err = check_cause(view, &row);
            if (err != ASSAY_E_NOT_FOUND) {
                return err;
            }
        }
        if (err != ASSAY_E_NOT_FOUND) {
            return err;
        }
    }
    return ASSAY_E_NOT_FOUND;
}
