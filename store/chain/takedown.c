/* SPDX-License-Identifier: Apache-2.0 */
#include "takedown.h"

#include "../lists.h"
#include "../refs.h"
#include "lineage.h"
#include "protocol/record/grant.h"
#include "protocol/rules/decisions.h"
#include "protocol/rules/retraction.h"

static const struct store_list_query all = {.list = STORE_LIST_KIND,
                                            .kind = ASSAY_KIND_TAKEDOWN};

/* ASSAY_OK if a revocation or rotation names last good records, and none of
 * them has arrived. */
static enum assay_err awaits_last_good(struct store_view *view,
                                       const struct assay_id *ending)
{
    struct assay_grant grant;
    struct store_row row;
    enum assay_err err = store_view_by_id(view, ending, &row);

    if (err != ASSAY_OK) {
        return err;
    }
    if (assay_grant_read(row.record.payload.kind, row.record.payload.grant,
                         &grant, NULL) != ASSAY_OK ||
        grant.last_count == 0) {
        return ASSAY_E_NOT_FOUND;
    }
    for (size_t i = 0; i < grant.last_count; i++) {
        err = store_view_by_id(view, &grant.last[i], &row);
        if (err != ASSAY_E_NOT_FOUND) {
            return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
        }
    }
    return ASSAY_OK;
}

/* An honest editor's whole log falls while its end is still on the way. That
 * must not publish anything. */
static enum assay_err find_author(struct store_view *view,
                                  const struct assay_record *record,
                                  const struct assay_authority **by_out)
{
    const struct assay_log_view *logs = store_view_logs(view);
    struct assay_validity *validity = NULL;
    struct assay_validity_result result;
    struct assay_record retraction;
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK) {
        err = assay_validity_of(validity, record, &result);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (result.state == ASSAY_STANDS) {
        return assay_decision_author(logs, validity, record, by_out);
    }
    if (result.authority == NULL || result.state == ASSAY_ROOT_NOT_IN_FORCE ||
        result.authority->role != ASSAY_ROLE_EDITOR) {
        return ASSAY_E_NOT_FOUND;
    }
    err = assay_retraction_find(logs, validity, record, result.authority,
                                &retraction);
    if (err != ASSAY_E_NOT_FOUND) {
        return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
    }
    *by_out = result.authority;
    return awaits_last_good(view, &result.cut_by);
}

enum assay_err store_takedown_next(struct store_view *view,
                                   const struct assay_id *on,
                                   struct store_takedown *takedown)
{
    const struct assay_authority *by = NULL;
    struct store_row row;

    for (;;) {
        enum assay_err err =
            on == NULL
                ? store_list_next(view, &all, &takedown->lsn, &row)
                : store_refs_next(view, on, all.kind, &takedown->lsn, &row);

        if (err != ASSAY_OK) {
            return err;
        }
        const struct assay_id *subject =
            assay_record_about(&row.record, ASSAY_REL_ON);

        if (subject == NULL || (on != NULL && !assay_id_equal(subject, on))) {
            continue;
        }
        err = find_author(view, &row.record, &by);
        if (err == ASSAY_OK) {
            *takedown =
                (struct store_takedown){row.lsn, row.record.id, *subject,
                                        by->team, row.record.payload.time_s};
        }
        if (err != ASSAY_E_NOT_FOUND) {
            return err;
        }
    }
}

static enum assay_err find_by_team(struct store_view *view,
                                   const struct assay_id *on,
                                   const struct assay_id *team)
{
    struct store_takedown takedown = {0};
    enum assay_err err;

    do {
        err = store_takedown_next(view, on, &takedown);
    } while (err == ASSAY_OK && !assay_id_equal(&takedown.team, team));
    return err;
}

enum assay_err store_takedown_of_verdict(struct store_view *view,
                                         const struct assay_record *verdict,
                                         const struct assay_id *team)
{
    const struct assay_id *claim = assay_record_about(verdict, ASSAY_REL_ON);
    struct store_lineage wordings = {NULL, 0};
    enum assay_err err = find_by_team(view, &verdict->id, team);

    if (err != ASSAY_E_NOT_FOUND || claim == NULL) {
        return err;
    }
    err = store_lineage_find(view, claim, STORE_ALL_WORDINGS, &wordings);
    err = err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
    for (size_t i = 0; err == ASSAY_E_NOT_FOUND && i < wordings.count; i++) {
        err = find_by_team(view, &wordings.entries[i].id, team);
    }
    store_lineage_clear(&wordings);
    return err;
}

bool store_takedown_fits(uint64_t kind)
{
    return !assay_kind_is_authority(kind) && !assay_kind_is_decision(kind);
}
