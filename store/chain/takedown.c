/* SPDX-License-Identifier: Apache-2.0 */
#include "takedown.h"

#include "../changes/takedowns.h"
#include "../lists.h"
#include "../refs.h"
#include "../teams/awaited.h"
#include "../view_rules.h"
#include "protocol/record/grant.h"
#include "protocol/rules/decisions.h"
#include "protocol/rules/retraction.h"
#include "system/array.h"

/* An answer to an objection to a verdict on a claim is three steps deep. */
#define DEPTH_MAX 16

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

enum assay_err store_takedown_awaited(struct store_view *view,
                                      const struct assay_id *on,
                                      bool is_takedown,
                                      struct store_takedown *takedown_out)
{
    struct store_awaited entry = {.on = *on, .is_takedown = is_takedown};
    const enum assay_err err = store_awaited_find(view, &entry);

    if (err == ASSAY_OK) {
        *takedown_out = (struct store_takedown){.id = entry.cause,
                                                .on = *on,
                                                .team = entry.team,
                                                .time_s = entry.time_s,
                                                .main = entry.cause,
                                                .is_awaited = true};
    }
    return err;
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
                (struct store_takedown){row.lsn,
                                        row.record.id,
                                        *subject,
                                        by->team,
                                        row.record.payload.time_s,
                                        *assay_edits_main_takedown(&row.record),
                                        false};
        }
        if (err != ASSAY_E_NOT_FOUND) {
            return err;
        }
    }
}

enum assay_err store_takedown_by_team(struct store_view *view,
                                      const struct assay_id *on,
                                      const struct assay_id *team,
                                      struct store_takedown *takedown_out)
{
    enum assay_err err;

    takedown_out->lsn = 0;
    do {
        err = store_takedown_next(view, on, takedown_out);
    } while (err == ASSAY_OK && !assay_id_equal(&takedown_out->team, team));
    if (err == ASSAY_E_NOT_FOUND) {
        err = store_takedown_awaited(view, on, true, takedown_out);
    }
    return err == ASSAY_OK && !assay_id_equal(&takedown_out->team, team)
               ? ASSAY_E_NOT_FOUND
               : err;
}

enum assay_err store_takedown_next_earlier(struct store_view *view,
                                           const struct assay_record *record,
                                           struct store_takedown_search *search)
{
    const struct assay_log_view *logs = store_view_logs(view);
    struct assay_validity *validity = NULL;
    struct store_row row;
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK && search->index == 0) {
        search->index = 1;
        search->takedown.lsn = 0;
        err = assay_edits_find(logs, validity, record, &search->edits);
    }
    while (err == ASSAY_OK && search->index < search->edits.count) {
        err = store_takedown_next(
            view, &search->edits.versions[search->index].id, &search->takedown);
        if (err == ASSAY_E_NOT_FOUND) {
            search->index++;
            search->takedown.lsn = 0;
        } else if (err == ASSAY_OK) {
            err = store_view_by_lsn(view, search->takedown.lsn, &row);
        }
        if (err == ASSAY_OK) {
            err =
                assay_edits_passes(logs, validity, &search->edits, &row.record);
        }
        if (err != ASSAY_E_NOT_FOUND) {
            return err;
        }
        err = ASSAY_OK;
    }
    return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
}

/* takedown may be NULL. */
static enum assay_err add_edits(struct store_view *view,
                                const struct assay_record *takedown,
                                size_t index, struct store_lineage *edits)
{
    struct assay_validity *validity = NULL;
    struct store_row version;
    struct store_row edit;
    uint64_t lsn = 0;
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK) {
        err = store_view_by_id(view, &edits->entries[index].id, &version);
    }
    while (err == ASSAY_OK && assay_edits_fit(version.record.payload.kind) &&
           (err = store_refs_next(view, &version.record.id,
                                  version.record.payload.kind, &lsn, &edit)) ==
               ASSAY_OK) {
        const struct store_lineage_entry entry = {edit.record.id, index, 0};

        if (!assay_edits_follows(validity, &edit.record, &version.record) ||
            store_lineage_has(edits, &entry.id)) {
            continue;
        }
        err = takedown == NULL
                  ? ASSAY_E_NOT_FOUND
                  : assay_edits_shown_despite(store_view_logs(view), validity,
                                              &entry.id, takedown);
        if (err == ASSAY_E_NOT_FOUND) {
            err = SYSTEM_ARRAY_PUSH(edits->entries, edits->count, &entry);
        }
    }
    return assay_allow_not_found(err);
}

enum assay_err store_takedown_list_edits(struct store_view *view,
                                         const struct assay_id *id,
                                         const struct assay_id *takedown,
                                         struct store_lineage *edits_out)
{
    const struct store_lineage_entry first = {.id = *id};
    struct store_row row;

    *edits_out = (struct store_lineage){NULL, 0};
    enum assay_err err =
        SYSTEM_ARRAY_PUSH(edits_out->entries, edits_out->count, &first);

    if (err == ASSAY_OK && takedown != NULL) {
        err = store_view_by_id(view, takedown, &row);
    }
    for (size_t i = 0; err == ASSAY_OK && i < edits_out->count; i++) {
        err = add_edits(view, takedown != NULL ? &row.record : NULL, i,
                        edits_out);
    }
    return err;
}

static enum assay_err find_earlier_by_team(struct store_view *view,
                                           const struct assay_record *record,
                                           const struct assay_id *team)
{
    struct store_takedown_search search;
    enum assay_err err;

    search.index = 0;
    do {
        err = store_takedown_next_earlier(view, record, &search);
    } while (err == ASSAY_OK && !assay_id_equal(&search.takedown.team, team));
    return err;
}

static enum assay_err find_on_wordings(struct store_view *view,
                                       const struct assay_id *claim,
                                       const struct assay_id *team)
{
    struct store_lineage wordings = {NULL, 0};
    struct store_takedown takedown;
    enum assay_err err =
        store_wordings_list(view, claim, STORE_EVER_PUBLIC, &wordings);

    err = err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
    for (size_t i = 0; err == ASSAY_E_NOT_FOUND && i < wordings.count; i++) {
        err = store_takedown_by_team(view, &wordings.entries[i].id, team,
                                     &takedown);
    }
    store_lineage_clear(&wordings);
    return err;
}

/* For any record but a claim: looks for a takedown of it, of its earlier
 * versions, or of the claims to which it links. */
static enum assay_err find_on_versions(struct store_view *view,
                                       const struct assay_record *record,
                                       const struct assay_id *team)
{
    struct store_takedown takedown;
    enum assay_err err =
        store_takedown_by_team(view, &record->id, team, &takedown);

    if (err == ASSAY_E_NOT_FOUND && assay_edits_fit(record->payload.kind)) {
        return find_earlier_by_team(view, record, team);
    }
    for (size_t i = 0;
         err == ASSAY_E_NOT_FOUND && i < record->payload.about_count; i++) {
        const struct assay_about *about = &record->payload.about[i];

        if (assay_relation_is_link(about->relation)) {
            err = find_on_wordings(view, &about->id, team);
        } else if (about->relation == ASSAY_REL_EDITED_FROM ||
                   about->relation == ASSAY_REL_POST_OF) {
            err = store_takedown_by_team(view, &about->id, team, &takedown);
        }
    }
    return err;
}

enum assay_err store_takedown_covers(struct store_view *view,
                                     const struct assay_record *record,
                                     const struct assay_id *team)
{
    struct store_row row;

    for (int depth = 0;
         depth < DEPTH_MAX && store_takedown_fits(record->payload.kind);
         depth++) {
        const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);

        if (record->payload.kind == ASSAY_KIND_CLAIM) {
            return find_on_wordings(view, &record->id, team);
        }
        enum assay_err err = find_on_versions(view, record, team);

        if (err != ASSAY_E_NOT_FOUND || on == NULL) {
            return err;
        }
        const struct assay_id subject = *on;

        err = store_view_by_id(view, &subject, &row);
        if (err != ASSAY_OK) {
            return err == ASSAY_E_NOT_FOUND
                       ? find_on_wordings(view, &subject, team)
                       : err;
        }
        record = &row.record;
    }
    return ASSAY_E_NOT_FOUND;
}

enum assay_err store_takedown_of_own(struct store_view *view,
                                     const struct assay_record *record)
{
    const struct assay_authority *author = NULL;
    const enum assay_err err =
        store_view_authority(view, assay_record_log(record), &author);

    if (err != ASSAY_OK || author == NULL) {
        return err == ASSAY_OK || err == ASSAY_E_AUTH ? ASSAY_E_NOT_FOUND : err;
    }
    return store_takedown_covers(view, record, &author->team);
}

enum assay_err store_takedown_may_exist(struct store_view *view)
{
    uint64_t lsn = 0;
    const enum assay_err err = store_takedowns_find_first(view, &lsn);

    return err == ASSAY_E_NOT_FOUND ? store_awaited_exist(view) : err;
}

bool store_takedown_fits(uint64_t kind)
{
    return !assay_kind_is_authority(kind) && !assay_kind_is_decision(kind);
}
