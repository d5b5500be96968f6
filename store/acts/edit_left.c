/* SPDX-License-Identifier: Apache-2.0 */
/* The drafts that an edit is not laid over, so that it doesn't take them along:
 * those that are stale, those that are or were scheduled, and the wording of an
 * edit that was discarded. They stay as they are. */
#include "edit.h"

#include "../desk/schedule.h"
#include "../desk/stage.h"
#include "../publish/edited.h"
#include "protocol/record/earlier.h"

static bool find_schedule(const struct store_editing *editing,
                          const struct assay_record *draft,
                          struct store_schedule *schedule_out)
{
    struct store_act *act = editing->act;

    return store_act_found(act, store_schedule_of_draft(store_act_view(act),
                                                        &act->by.team, draft,
                                                        schedule_out));
}

static void tell_of(const struct store_editing *editing,
                    const struct assay_record *draft)
{
    struct store_outcome *outcome = &editing->act->outcome;

    if ((outcome->hints & STORE_HINT_DRAFT_LEFT) == 0) {
        outcome->hints |= STORE_HINT_DRAFT_LEFT;
        outcome->left = draft->id;
        outcome->left_kind = draft->payload.kind;
    }
}

/* Whether the member began from a draft, or from one that it has replaced. */
static bool is_named(const struct store_editing *editing,
                     const struct store_succession *succession,
                     const struct assay_record *draft)
{
    const struct assay_id *from = editing->edit->from_verdict;
    const struct store_verdict *began =
        from != NULL ? store_succession_verdict(succession, from) : NULL;

    return began != NULL && began->item.is_waiting &&
           (assay_id_equal(from, &draft->id) ||
            assay_names_earlier(draft, from));
}

/* An edit mends the one that waits for its hour if it has an hour, too, or if
 * it stays a draft and has no note of its own. */
static bool continues(const struct store_editing *editing,
                      const struct store_verdict *draft,
                      const struct store_schedule *schedule)
{
    const struct store_edit *edit = editing->edit;
    const struct assay_change *change = &draft->verdict.change;
    const struct store_act *act = editing->act;
    const bool has_own_note =
        edit->cause != STORE_EDIT_UNSTATED &&
        (edit->cause != store_edit_cause_of(change->cause) ||
         !assay_bytes_equal(edit->note, change->what));

    return edit->from_verdict == NULL &&
           schedule->state != STORE_SCHEDULE_OVER &&
           (act->at_s != 0 || (!act->publishes && !has_own_note));
}

static bool has_public(const struct store_succession *succession)
{
    bool is_found = false;

    for (size_t i = 0; i < succession->count; i++) {
        is_found |= store_succession_is_public(succession->open[i]);
    }
    return is_found;
}

/* A first verdict is all that there is to edit. */
static bool is_left(struct store_editing *editing,
                    const struct store_succession *succession,
                    const struct store_verdict *draft)
{
    const struct assay_record *record = &draft->item.row->record;
    const bool is_meant = is_named(editing, succession, record);
    struct store_schedule schedule;

    if (store_act_is_stale(editing->act, record)) {
        return store_act_need(editing->act, !is_meant, STORE_REFUSAL_OVERTAKEN,
                              &record->id);
    }
    if (!find_schedule(editing, record, &schedule)) {
        return false;
    }
    const bool is_taken = is_meant || !has_public(succession) ||
                          continues(editing, draft, &schedule);

    editing->is_reserved |= is_taken;
    return !is_taken;
}

/* The drafts that a left one has replaced stay replaced. */
static bool is_behind(const struct store_succession *left,
                      const struct store_verdict *verdict)
{
    bool is_found = false;

    for (size_t i = 0; i < left->count; i++) {
        is_found |= left->open[i] == verdict ||
                    assay_names_earlier(&left->open[i]->item.row->record,
                                        &verdict->item.id);
    }
    return is_found && verdict->item.is_waiting;
}

void store_editing_leave_drafts(struct store_editing *editing,
                                struct store_succession *succession)
{
    struct store_succession left = {.count = 0};
    struct store_stage stage;
    size_t count = 0;

    for (size_t i = 0; i < succession->count; i++) {
        const struct store_verdict *open = succession->open[i];

        if (open->item.is_waiting &&
            store_act_ok(editing->act,
                         store_stage_of(store_act_view(editing->act),
                                        open->item.row, &stage)) &&
            !stage.is_dropped && is_left(editing, succession, open)) {
            left.open[left.count++] = open;
            tell_of(editing, &open->item.row->record);
        }
    }
    for (size_t i = 0; i < succession->count; i++) {
        if (!is_behind(&left, succession->open[i])) {
            succession->open[count++] = succession->open[i];
        }
    }
    succession->count = count;
}

/* Readers then prefer the edit, and the inbox offers to apply the minor one
 * again. If the edit replaced it, its changes would be undone unseen. */
void store_editing_leave_minor_edits(struct store_editing *editing,
                                     const struct store_succession *succession)
{
    const struct store_verdict *newest = store_succession_verdict(
        succession, &editing->verdicts[STORE_NEWEST].id);
    struct store_draft *next = &editing->draft;
    size_t count = 0;

    if (!editing->is_reserved || newest == NULL) {
        return;
    }
    for (size_t i = 0; i < next->about_count; i++) {
        const struct assay_id *id = &next->about[i].id;
        const struct store_verdict *old =
            store_succession_verdict(succession, id);

        if (old == NULL || old->item.is_waiting ||
            !old->item.publication.is_minor_edit ||
            assay_names_earlier(&newest->item.row->record, id)) {
            next->about[count++] = next->about[i];
        }
    }
    next->about_count = count;
}

bool store_editing_leaves_wording(struct store_editing *editing,
                                  const struct store_succession *succession,
                                  const struct assay_id *named)
{
    const struct store_item *wording = &succession->chain->item;
    const struct assay_record *record = &wording->row->record;
    struct store_act *act = editing->act;
    struct store_schedule schedule;
    struct store_stage stage = {.is_dropped = true};
    struct store_row verdict;

    if (!wording->is_waiting || !editing->claims[STORE_PUBLIC].is_there) {
        return false;
    }
    for (size_t i = 0; i < succession->count; i++) {
        if (assay_record_is_on(&succession->open[i]->item.row->record,
                               &wording->id)) {
            return false;
        }
    }
    const bool had_verdict =
        store_edited_last_verdict(store_act_view(act), &wording->id,
                                  &verdict) &&
        assay_record_is_on(&verdict.record, &wording->id) &&
        store_act_ok(act,
                     store_stage_of(store_act_view(act), &verdict, &stage));
    const bool is_scheduled = find_schedule(editing, record, &schedule);
    const bool is_meant =
        assay_id_equal(named, &wording->id) && stage.is_dropped;

    if (!store_act_is_stale(act, record) &&
        (is_meant || (!had_verdict && !is_scheduled))) {
        editing->is_reserved |= is_scheduled && !had_verdict;
        return false;
    }
    editing->leaves_bare = !had_verdict && !wording->is_retracted;
    tell_of(editing, record);
    return true;
}
