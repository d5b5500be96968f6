/* SPDX-License-Identifier: Apache-2.0 */
#include "removal.h"

#include "../desk/stage.h"
#include "../fact_check/belonging.h"
#include "../fact_check/wordings.h"
#include "../log.h"
#include "../refs.h"
#include "protocol/kind_row.h"
#include "protocol/rules/ancestry.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/retraction.h"
#include "system/array.h"
#include "visibility.h"

/* ASSAY_E_NOT_FOUND if the record is another team's. */
static enum assay_err find_own(struct store_view *view,
                               const struct assay_record *record,
                               const struct assay_id *team)
{
    struct store_log log;
    const enum assay_err err =
        store_log_find(view, assay_record_log(record), &log);

    return err == ASSAY_OK && !assay_id_equal(&log.team, team)
               ? ASSAY_E_NOT_FOUND
               : err;
}

/* ASSAY_E_NOT_FOUND if the row is no removal in force. */
static enum assay_err read_removal(struct store_view *view,
                                   struct store_removal *removal)
{
    const struct assay_record *record = &removal->row.record;
    const struct assay_id *claim =
        assay_record_about(record, ASSAY_REL_REMOVES);
    struct assay_validity *validity = NULL;
    struct assay_validity_result result;

    removal->reach = assay_retraction_blacks_out(record) ? STORE_REMOVES_WORDS
                                                         : STORE_REMOVES_CHECK;
    if (claim == NULL) {
        claim = assay_record_about(record, ASSAY_REL_REMOVES_RATING);
        removal->reach = STORE_REMOVES_RATING;
    }
    if (claim == NULL ||
        !assay_record_names(record, ASSAY_REL_SAW, assay_record_log(record))) {
        return ASSAY_E_NOT_FOUND;
    }
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK) {
        err = assay_validity_of(validity, record, &result);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (result.state != ASSAY_STANDS ||
        result.authority->role != ASSAY_ROLE_EDITOR) {
        return ASSAY_E_NOT_FOUND;
    }
    removal->claim = *claim;
    removal->team = result.authority->team;
    return ASSAY_OK;
}

/* One entry stays free for the draft mark. */
static void add_about(struct store_draft *record, uint64_t relation,
                      const struct assay_buffer *ids)
{
    const struct assay_id *list = system_array_items(ids);

    for (size_t i = 0; i < ids->len / sizeof(*list) &&
                       record->about_count + 1 < ASSAY_LIST_MAX;
         i++) {
        record->about[record->about_count++] =
            (struct assay_about){relation, list[i]};
    }
}

/* The signer's own log needs no entry: the retraction follows all of it. */
static enum assay_err list_seen(struct store_view *view,
                                const struct assay_authority *by,
                                const struct assay_id *claim,
                                struct assay_buffer *tips)
{
    struct store_lineage wordings;
    struct store_lsn_set seen = {0};
    struct store_row row;
    enum assay_err err =
        store_wordings_list(view, claim, STORE_EVER_PUBLIC, &wordings);

    if (err == ASSAY_OK) {
        err = store_removal_gather(view, &wordings, &by->team, &seen);
    }
    for (size_t i = seen.count; err == ASSAY_OK && i > 0; i--) {
        err = store_view_by_lsn(view, seen.list[i - 1], &row);
        if (err == ASSAY_OK &&
            !assay_id_equal(assay_record_log(&row.record), &by->grant)) {
            err = store_removal_add_tip(view, &row.record, tips);
        }
    }
    store_lsn_set_clear(&seen);
    store_lineage_clear(&wordings);
    return err;
}

/* On another desk's claim, a verdict stands for the team's whole check.
 * ASSAY_E_NOT_FOUND if the subject stands for nothing. */
static enum assay_err find_removed(struct store_view *view,
                                   const struct assay_id *team,
                                   const struct assay_id *subject,
                                   struct assay_about *about_out)
{
    struct store_stage stage;
    struct store_row row;
    struct assay_id published;
    enum assay_err err = store_stage_find(view, subject, &row, &stage);

    if (err != ASSAY_OK) {
        return err;
    }
    *about_out = (struct assay_about){ASSAY_REL_REMOVES, *subject};
    if (row.record.payload.kind == ASSAY_KIND_CLAIM) {
        err = stage.waits ? store_wordings_public(view, subject, &published)
                          : ASSAY_E_NOT_FOUND;
        return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : assay_allow_not_found(err);
    }
    if (row.record.payload.kind != ASSAY_KIND_VERDICT || stage.waits) {
        return ASSAY_E_NOT_FOUND;
    }
    err = store_removal_claim_of(view, subject, &about_out->id);
    if (err == ASSAY_OK) {
        err = store_view_by_id(view, &about_out->id, &row);
    }
    if (err == ASSAY_OK && find_own(view, &row.record, team) == ASSAY_OK) {
        about_out->relation = ASSAY_REL_REMOVES_RATING;
    }
    return err;
}

static bool can_acknowledge(uint64_t kind)
{
    return assay_kind_is_check_reply(kind) || kind == ASSAY_KIND_PUBLISH;
}

/* Adds the LSNs of a team's removals of a check to an array. A batch reads all
 * links of a claim for each question about its wordings, so teams without
 * removals are spared that. */
static enum assay_err list_removals(struct store_view *view,
                                    const struct assay_id *team,
                                    const struct assay_id *claim,
                                    struct store_lineage *wordings,
                                    struct assay_buffer *lsns)
{
    const struct assay_id ours = *team;
    uint64_t link_count = 0;
    enum assay_err err =
        store_refs_count(view, claim, ASSAY_KIND_LINK, 0, 1, &link_count);

    if (err == ASSAY_OK && link_count > 0) {
        err = store_removal_may_exist(view, &ours);
    }
    store_lineage_clear(wordings);
    if (err == ASSAY_OK) {
        err = store_wordings_list(view, claim, STORE_EVER_PUBLIC, wordings);
    }
    for (size_t i = 0; err == ASSAY_OK && i < wordings->count; i++) {
        struct store_removal removal = {.lsn = 0};

        while ((err = store_removal_next(view, &wordings->entries[i].id,
                                         &removal)) == ASSAY_OK) {
            if (assay_id_equal(&removal.team, &ours)) {
                SYSTEM_ARRAY_ADD(lsns, removal.lsn);
            }
        }
        err = assay_allow_not_found(err);
    }
    return err == ASSAY_OK ? assay_buffer_err(lsns) : err;
}

enum assay_err store_removal_next(struct store_view *view,
                                  const struct assay_id *claim_or_grant,
                                  struct store_removal *removal)
{
    enum assay_err err;

    while ((err = store_refs_next(view, claim_or_grant, ASSAY_KIND_RETRACT,
                                  &removal->lsn, &removal->row)) == ASSAY_OK) {
        err = read_removal(view, removal);
        if (assay_allow_not_found(err) != ASSAY_OK) {
            break;
        }
        if (err == ASSAY_OK &&
            (assay_id_equal(claim_or_grant, &removal->claim) ||
             assay_id_equal(claim_or_grant,
                            assay_record_log(&removal->row.record)))) {
            break;
        }
    }
    return err;
}

enum assay_err store_removal_may_exist(struct store_view *view,
                                       const struct assay_id *team)
{
    const struct store_log_query query = {.team = team};
    struct store_log log;
    uint64_t after = 0;
    uint64_t count = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && count == 0) {
        err = team != NULL ? store_log_next_of(view, &query, &after, &log)
                           : store_log_next(view, &after, &log);
        if (err == ASSAY_OK && log.role == ASSAY_ROLE_EDITOR) {
            err = store_refs_count(view, &log.grant, ASSAY_KIND_RETRACT, 0, 1,
                                   &count);
        }
    }
    return err;
}

enum assay_err store_removal_claim_of(struct store_view *view,
                                      const struct assay_id *id,
                                      struct assay_id *claim_out)
{
    struct assay_id at = *id;
    struct store_row row;

    for (int depth = 0; depth < STORE_REPLY_DEPTH_MAX; depth++) {
        const enum assay_err err = store_view_by_id(view, &at, &row);

        if (err != ASSAY_OK) {
            return err;
        }
        if (row.record.payload.kind == ASSAY_KIND_CLAIM) {
            *claim_out = at;
            return ASSAY_OK;
        }
        const struct assay_id *on =
            assay_record_about(&row.record, ASSAY_REL_ON);

        if (on == NULL) {
            break;
        }
        at = *on;
    }
    return ASSAY_E_NOT_FOUND;
}

enum assay_err store_removal_gather(struct store_view *view,
                                    const struct store_lineage *wordings,
                                    const struct assay_id *team,
                                    struct store_lsn_set *set_out)
{
    static const struct store_walk_rules rules = {.take = NULL};
    const uint64_t last_lsn = store_view_last_lsn(view);
    struct store_lsn_set all = {0};
    struct store_walk walk = {.view = view,
                              .purpose = STORE_TO_FIND_LATE,
                              .rules = &rules,
                              .found = &all};
    struct store_row row;

    store_walk_ok(&walk, store_lsn_set_init(set_out, last_lsn));
    store_walk_ok(&walk, store_lsn_set_init(&all, last_lsn));
    for (size_t i = 0; i < wordings->count; i++) {
        store_walk_take_id(&walk, &wordings->entries[i].id);
    }
    store_walk_on(&walk, STORE_BONDS_ALL);
    store_lsn_set_sort(&all);
    for (size_t i = 0; i < all.count; i++) {
        if (store_walk_ok(&walk, store_view_by_lsn(view, all.list[i], &row)) &&
            store_walk_ok(&walk, find_own(view, &row.record, team))) {
            store_walk_ok(&walk, store_lsn_set_add(set_out, row.lsn));
        }
    }
    store_lsn_set_clear(&all);
    return walk.err;
}

enum assay_err store_removal_add_tip(struct store_view *view,
                                     const struct assay_record *record,
                                     struct assay_buffer *tips)
{
    const struct assay_id *list = system_array_items(tips);
    bool is_behind = false;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0;
         err == ASSAY_OK && !is_behind && i < tips->len / sizeof(*list); i++) {
        err = assay_ancestry_is_behind(store_view_logs(view), record, &list[i],
                                       &is_behind);
    }
    if (err == ASSAY_OK && !is_behind) {
        SYSTEM_ARRAY_ADD(tips, record->id);
    }
    return err == ASSAY_OK ? assay_buffer_err(tips) : err;
}

enum assay_err store_removal_mark(struct store_view *view,
                                  const struct assay_authority *by,
                                  const struct assay_id *subject,
                                  struct store_draft *retraction)
{
    struct assay_buffer tips = {0};
    struct assay_about removes;
    enum assay_err err = by->role == ASSAY_ROLE_EDITOR
                             ? find_removed(view, &by->team, subject, &removes)
                             : ASSAY_E_NOT_FOUND;

    /* By its grant a removal is found without reading every retraction. The
     * node's cache takes a retraction of a grant as a change of all pages. */
    SYSTEM_ARRAY_ADD(&tips, by->grant);
    if (err == ASSAY_OK) {
        err = list_seen(view, by, &removes.id, &tips);
    }
    if (err == ASSAY_OK) {
        err = assay_buffer_err(&tips);
    }
    if (err == ASSAY_OK) {
        retraction->about[retraction->about_count++] = removes;
        add_about(retraction, ASSAY_REL_SAW, &tips);
    }
    assay_buffer_clear(&tips);
    return assay_allow_not_found(err);
}

enum assay_err store_removal_acknowledge(struct store_view *view,
                                         const struct assay_id *team,
                                         struct store_draft *record)
{
    const size_t named_count =
        can_acknowledge(record->kind) ? record->about_count : 0;
    struct store_lineage wordings = {NULL, 0};
    struct assay_buffer lsns = {0};
    struct assay_buffer tips = {0};
    struct assay_id claim;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < named_count; i++) {
        const struct assay_about *about = &record->about[i];

        err = about->relation == ASSAY_REL_CAPTURE ||
                      about->relation == ASSAY_REL_CITES ||
                      assay_holding_is_relation(about->relation)
                  ? ASSAY_E_NOT_FOUND
                  : store_removal_claim_of(view, &about->id, &claim);
        if (err == ASSAY_OK && !store_lineage_has(&wordings, &claim)) {
            err = list_removals(view, team, &claim, &wordings, &lsns);
        }
        err = assay_allow_not_found(err);
    }
    for (size_t i = system_array_unique(&lsns, sizeof(uint64_t),
                                        system_array_compare_u64);
         err == ASSAY_OK && i > 0; i--) {
        const uint64_t *list = system_array_items(&lsns);

        err = store_view_by_lsn(view, list[i - 1], &row);
        if (err == ASSAY_OK) {
            err = store_removal_add_tip(view, &row.record, &tips);
        }
    }
    add_about(record, ASSAY_REL_DESPITE, &tips);
    assay_buffer_clear(&tips);
    assay_buffer_clear(&lsns);
    store_lineage_clear(&wordings);
    return err;
}
