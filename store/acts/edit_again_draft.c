/* SPDX-License-Identifier: Apache-2.0 */
#include "edit_again_draft.h"

#include "../chain/withheld.h"
#include "../chain/wordings.h"
#include "../desk/schedule.h"
#include "../desk/stage.h"
#include "../public/removal.h"
#include "../publish/edited.h"
#include "../refs.h"
#include "../view_rules.h"
#include "edit_again_bars.h"
#include "protocol/record/earlier.h"
#include "sources.h"
#include "system/array.h"

/* Each step leads to a later record, so the walk ends. */
static struct assay_id newest_draft_copy(struct store_act *act,
                                         struct assay_id id)
{
    struct store_target copy;
    uint64_t cursor = 0;

    if (!store_act_find(act, &id, 0, &copy)) {
        return id;
    }
    const uint64_t kind = copy.row.record.payload.kind;

    while (store_act_found(act, store_refs_next(store_act_view(act), &id, kind,
                                                &cursor, &copy.row)) &&
           store_act_ok(act, store_item_fill(store_act_view(act), &copy.row,
                                             false, &copy.item))) {
        if (assay_record_names(&copy.row.record, ASSAY_REL_EDITED_FROM, &id) &&
            store_act_is_own(act, &copy.item)) {
            id = copy.item.id;
        }
    }
    return id;
}

struct assay_id store_again_newest_copy(struct store_act *act,
                                        const struct assay_id *id)
{
    struct store_view *view = store_act_view(act);
    struct assay_validity *validity = NULL;
    struct store_target target;

    if (store_act_find(act, id, 0, &target) && target.item.is_waiting) {
        return newest_draft_copy(act, target.item.id);
    }
    if (act->err == ASSAY_OK &&
        store_act_ok(act, store_view_validity(view, &validity)) &&
        store_act_ok(act,
                     assay_publication_follow(store_view_logs(view), validity,
                                              &target.row.record))) {
        return target.row.record.id;
    }
    return *id;
}

void store_again_test_draft(struct store_act *act,
                            const struct store_target *draft,
                            struct store_stale_draft *stale_out)
{
    const struct assay_record *record = &draft->row.record;
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);
    struct store_view *view = store_act_view(act);
    struct store_stage stage;
    struct store_row claim;

    if (!store_act_ok(act, store_stage_of(view, &draft->row, &stage)) ||
        !store_draft_is_open(view, &draft->row, &stage) ||
        !store_act_ok(act, store_stale_draft_of(view, &act->by.team, record,
                                                stale_out))) {
        return;
    }
    const bool is_stranded =
        on != NULL && record->payload.kind == ASSAY_KIND_VERDICT &&
        store_act_found(act, store_stage_find(view, on, &claim, &stage)) &&
        stage.is_replaced;

    if (stale_out->missed == STORE_MISSED_NOTHING &&
        (is_stranded || stale_out->lacks_minor_edit)) {
        stale_out->missed = STORE_MISSED_CHANGE;
    }
}

/* A source that a colleague has withdrawn stays so. */
static void add_source(struct store_act *act, const struct store_target *draft,
                       struct store_again *again)
{
    const struct assay_bytes body = draft->row.record.body;
    const struct assay_id *published =
        store_edited_published(store_act_view(act), &draft->row.record);
    struct store_source_edit edit;
    struct store_target newest;

    if (published == NULL) {
        return;
    }
    edit.from = store_again_newest_copy(act, published);
    const struct assay_id id = store_act_newest_source(act, &edit.from);
    const struct assay_bytes copy = {
        system_arena_copy(&again->bodies, body.data, body.len), body.len};

    if (!store_act_find(act, &id, 0, &newest) ||
        !store_item_is_live(&newest.item)) {
        act->outcome.hints |= STORE_HINT_SOURCE_DROPPED;
    } else if (store_act_ok(act,
                            copy.data != NULL
                                ? assay_source_read(copy, &edit.source, NULL)
                                : ASSAY_E_NOMEM)) {
        SYSTEM_ARRAY_ADD(&again->sources, edit);
    }
}

/* Adds the versions of published sources that came with the verdict. */
static void add_sources(struct store_act *act, struct store_again *again)
{
    struct store_lineage wordings = {NULL, 0};
    struct store_view *view = store_act_view(act);
    struct store_target source;
    struct store_row verdict;

    (void)store_act_ok(act, store_wordings_list(view, &again->wording.id,
                                                STORE_FOR_DESK, &wordings));
    for (size_t i = 0; i < wordings.count; i++) {
        uint64_t cursor = 0;

        while (store_act_next_own(act, &wordings.entries[i].id,
                                  ASSAY_KIND_SOURCE, &cursor, &source)) {
            if (source.item.is_waiting &&
                again->missed == STORE_MISSED_BLACKOUT) {
                store_again_check_new_source(act, again, &source);
            }
            if (source.item.is_waiting &&
                store_edited_last_verdict(view, &source.item.id, &verdict) &&
                assay_id_equal(&verdict.record.id, &again->id)) {
                add_source(act, &source, again);
            }
        }
    }
    store_lineage_clear(&wordings);
}

/* Without a verdict to begin from, the edit begins from the published wording,
 * or else from the desk's newest one, which it leaves as it is. */
static void choose_wording(struct store_act *act,
                           const struct store_stale_draft *stale,
                           struct store_again *again)
{
    struct store_wordings wordings;
    const bool has_own =
        stale->has_wording && again->wording.is_there &&
        store_is_draft(store_act_view(act), &again->wording.id);

    if (has_own) {
        again->edit.claim = store_again_newest_copy(act, &stale->wording);
    } else if (store_act_ok(act, store_wordings_find(
                                     store_act_view(act), &again->edit.claim,
                                     STORE_FOR_DESK, &wordings))) {
        again->edit.claim = wordings.current;
        again->wording.is_there = false;
    }
}

void store_again_read_draft(struct store_act *act,
                            const struct store_target *draft,
                            const struct store_stale_draft *stale,
                            struct store_again *again)
{
    const struct assay_record *record = &draft->row.record;

    if (record->payload.kind == ASSAY_KIND_VERDICT) {
        add_sources(act, again);
    } else if (record->payload.kind == ASSAY_KIND_CLAIM) {
        store_edited_copy_claim(act, &record->id, &again->wording);
        again->edit.claim = record->id;
        again->edit.cause =
            again->wording.is_minor ? STORE_EDIT_MINOR : STORE_EDIT_UNSTATED;
    } else if (store_act_ok(act, store_removal_claim_of(store_act_view(act),
                                                        &record->id,
                                                        &again->edit.claim))) {
        add_source(act, draft, again);
    }
    if (again->edit.from_verdict == NULL) {
        choose_wording(act, stale, again);
    }
    if (act->err == ASSAY_OK && stale->missed == STORE_MISSED_BLACKOUT) {
        store_again_put_bars(act, again);
    }
}

/* The draft's own versions of sources are signed anew, too. */
struct assay_id store_again_cited(struct store_act *act,
                                  const struct store_again *again,
                                  const struct assay_id *source)
{
    struct store_target cited;

    if (again->missed == STORE_MISSED_NOTHING ||
        !store_act_found(act, store_item_find(store_act_view(act), source,
                                              &cited.row, &cited.item))) {
        return *source;
    }
    const struct assay_id *published =
        cited.item.is_waiting
            ? store_edited_published(store_act_view(act), &cited.row.record)
            : NULL;

    return store_again_newest_copy(act, published != NULL ? published : source);
}

bool store_again_find_reserved(struct store_act *act,
                               const struct store_target *draft,
                               struct assay_id *planned_out)
{
    struct store_view *view = store_act_view(act);
    const struct assay_record *record = &draft->row.record;
    struct store_schedule schedule;
    struct assay_record planned;

    if (!draft->item.is_waiting ||
        !store_act_found(act, store_schedule_of_draft(view, &act->by.team,
                                                      record, &schedule))) {
        return false;
    }
    const bool is_earlier =
        store_schedule_planned(view, &schedule, ASSAY_KIND_VERDICT, &planned) &&
        assay_names_earlier(record, &planned.id);

    *planned_out = is_earlier ? planned.id : record->id;
    return true;
}
