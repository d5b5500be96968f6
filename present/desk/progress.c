/* SPDX-License-Identifier: Apache-2.0 */
#include "progress.h"

#include "../json/waiting.h"
#include "notes.h"
#include "store/refs.h"

/* Notes and unfinished verdicts of one wording that are looked at. */
#define NOTES_MAX 500

static void note_schedule(const struct present_desk *desk,
                          const struct assay_id *on,
                          struct present_lists *lists)
{
    const struct assay_authority member = {.team = desk->team};
    struct store_schedule schedule;

    if (store_schedule_find(desk->view, on, &member, &schedule) == ASSAY_OK &&
        schedule.state == STORE_SCHEDULE_SET) {
        lists->has[PRESENT_LIST_SCHEDULED] = true;
        lists->at_s = schedule.at_s;
    }
}

/* Returns whether the verdict was ever public. */
static bool note_verdict(const struct present_desk *desk,
                         const struct store_verdict *verdict,
                         struct present_lists *lists)
{
    const struct store_item *item = &verdict->item;
    struct store_stage stage;

    if (verdict->is_published && !item->is_waiting) {
        lists->has[PRESENT_LIST_PUBLISHED] |= verdict->is_latest;
    } else if (store_stage_of(desk->view, item->row, &stage) == ASSAY_OK &&
               !stage.is_dropped) {
        if (lists->waiting == nullptr ||
            item->row->lsn > lists->waiting->item.row->lsn) {
            lists->waiting = verdict;
        }
        note_schedule(desk, &item->id, lists);
    }
    return item->publication.was_public;
}

/* Returns whether one of the desk's verdicts on it was ever public. */
static bool note_wording(const struct present_desk *desk,
                         const struct store_statement *wording,
                         struct present_lists *lists)
{
    bool was_public = false;

    note_schedule(desk, &wording->item->id, lists);
    for (size_t i = 0; i < wording->verdict_count; i++) {
        const struct store_verdict *verdict = &wording->verdicts[i];

        if (present_desk_has_signed(desk, &verdict->item.row->record)) {
            was_public |= note_verdict(desk, verdict, lists);
        }
    }
    return was_public;
}

static bool is_correction(const struct present_desk *desk,
                          const struct store_event *event)
{
    return (event->kind == STORE_EVENT_REWORDED ||
            event->kind == STORE_EVENT_CHANGED ||
            event->kind == STORE_EVENT_ERROR ||
            event->kind == STORE_EVENT_NEW_FACTS) &&
           present_desk_has_signed(desk, &event->of->row->record);
}

struct present_lists present_lists_of(const struct present_desk *desk,
                                      const struct store_check *check)
{
    struct present_lists lists = {};
    bool *has = lists.has;
    bool was_public = false;

    if (check->state == STORE_STATE_WITHDRAWN ||
        check->item->validity.state != ASSAY_STANDS) {
        has[PRESENT_LIST_WITHDRAWN] = true;
        return lists;
    }
    for (size_t i = 0; i < check->statement_count; i++) {
        if (check->statements[i].is_wording) {
            was_public |= note_wording(desk, &check->statements[i], &lists);
        }
    }
    for (size_t i = 0; i < check->history.count; i++) {
        has[PRESENT_LIST_CORRECTED] |=
            is_correction(desk, &check->history.list[i]);
    }
    has[PRESENT_LIST_PUBLISHED] |=
        check->state == STORE_STATE_IN_PARTS && !check->item->is_waiting;
    has[PRESENT_LIST_WAITING] =
        lists.waiting != nullptr && !has[PRESENT_LIST_SCHEDULED];
    has[PRESENT_LIST_WITHDRAWN] = was_public && !has[PRESENT_LIST_PUBLISHED];
    has[PRESENT_LIST_OPEN] =
        !has[PRESENT_LIST_WAITING] && !has[PRESENT_LIST_SCHEDULED] &&
        !has[PRESENT_LIST_PUBLISHED] && !has[PRESENT_LIST_WITHDRAWN];
    return lists;
}

bool present_lists_wording(const struct present_desk *desk,
                           const struct store_check *check)
{
    const struct store_statement *own = check->statements;
    const struct assay_id *claim = &own->item->id;
    struct store_wordings wordings;

    if (own->shown != own->newest) {
        return own->shown == own;
    }
    return present_desk_wordings(desk, claim, &wordings) == ASSAY_OK &&
           assay_id_equal(&wordings.current, claim);
}

static void add_name(struct present_progress *progress, struct assay_bytes name)
{
    for (size_t i = 0; i < progress->name_count; i++) {
        if (assay_bytes_equal(progress->names[i], name)) {
            return;
        }
    }
    if (name.len > 0 && progress->name_count < PRESENT_PROGRESS_NAMES_MAX) {
        progress->names[progress->name_count++] = name;
    }
}

static void note_writer(const struct present_desk *desk,
                        const struct store_item *item,
                        struct present_progress *progress)
{
    if (store_item_is_live(item) && store_item_is_by(item, &desk->team)) {
        progress->step = PRESENT_STEP_WRITING;
        add_name(progress, item->member_name);
    }
}

/* Whether a note says that its author is on the check now. */
static bool is_on_it(const struct present_desk *desk, struct store_row *note)
{
    json_t *value = present_note_value(desk->view, &desk->team, "on-it", note);
    const bool is_on = json_number_value(json_object_get(value, "until")) >
                       (double)desk->now_s;

    json_decref(value);
    return is_on && !present_note_has_lapsed(desk->view, &desk->team, note);
}

/* A check is begun with a source, an unfinished verdict or such a note. */
static void note_writers(const struct present_desk *desk,
                         const struct store_statement *wording,
                         struct present_progress *progress)
{
    static const uint64_t kinds[] = {ASSAY_KIND_NOTE, ASSAY_KIND_DRAFT};
    struct store_item item;
    struct store_row row;

    for (size_t k = 0; k < sizeof(kinds) / sizeof(kinds[0]); k++) {
        uint64_t lsn = 0;

        for (size_t i = 0;
             i < NOTES_MAX && store_refs_next(desk->view, &wording->item->id,
                                              kinds[k], &lsn, &row) == ASSAY_OK;
             i++) {
            if ((kinds[k] == ASSAY_KIND_DRAFT || is_on_it(desk, &row)) &&
                store_item_fill(desk->view, &row, false, &item) == ASSAY_OK) {
                note_writer(desk, &item, progress);
            }
        }
    }
    for (size_t i = 0; i < wording->source_count; i++) {
        note_writer(desk, &wording->sources[i].item, progress);
    }
}

/* A verdict is with its author again if an editor has sent it back, or if its
 * claim was reworded. */
static enum assay_err note_waiting(const struct present_desk *desk,
                                   const struct store_item *verdict,
                                   struct present_progress *progress)
{
    struct present_waiting entry = {.item = *verdict};
    struct present_wording wording = {};
    struct store_row remark;
    const enum assay_err err = present_waiting_find_reason(desk->view, &entry);

    (void)present_desk_find_wording(desk, verdict->row, &wording);
    progress->verdict = verdict->id;
    if (wording.is_stranded ||
        (entry.approvals.lacking > 0 &&
         present_note_find_sent_back(desk->view, verdict->row, &remark))) {
        progress->step = PRESENT_STEP_WRITING;
        progress->is_sent_back = true;
        add_name(progress, verdict->member_name);
        return err;
    }
    progress->step = entry.approvals.lacking > 0 ? PRESENT_STEP_APPROVAL
                                                 : PRESENT_STEP_READY;
    for (size_t i = 0; i < entry.editor_count; i++) {
        add_name(progress, entry.editors[i]);
    }
    return err;
}

static enum assay_err own_progress_of(const struct present_desk *desk,
                                      const struct store_check *check,
                                      struct present_progress *progress_out)
{
    const struct present_lists lists = present_lists_of(desk, check);
    struct present_progress progress = {.claim = check->item->id};
    enum assay_err err = ASSAY_OK;

    if (lists.has[PRESENT_LIST_SCHEDULED]) {
        progress.step = PRESENT_STEP_SCHEDULED;
        progress.at_s = lists.at_s;
        if (lists.waiting != nullptr) {
            progress.verdict = lists.waiting->item.id;
        }
    } else if (lists.waiting != nullptr) {
        err = note_waiting(desk, &lists.waiting->item, &progress);
    } else if (lists.has[PRESENT_LIST_WITHDRAWN] || check->is_taken_down) {
        progress.step = PRESENT_STEP_WITHDRAWN;
    } else if (lists.has[PRESENT_LIST_PUBLISHED]) {
        progress.step = PRESENT_STEP_PUBLISHED;
    } else {
        progress.step =
            check->is_rated ? PRESENT_STEP_ELSEWHERE : PRESENT_STEP_NOT_BEGUN;
        for (size_t i = 0; i < check->statement_count; i++) {
            if (check->statements[i].is_wording) {
                note_writers(desk, &check->statements[i], &progress);
            }
        }
    }
    progress.is_change = lists.has[PRESENT_LIST_PUBLISHED] &&
                         progress.step < PRESENT_STEP_PUBLISHED;
    *progress_out = progress;
    return err;
}

static bool has_waiting_verdict(const struct present_progress *progress)
{
    return progress->is_sent_back || (progress->step >= PRESENT_STEP_APPROVAL &&
                                      progress->step <= PRESENT_STEP_SCHEDULED);
}

static bool is_untouched(const struct present_progress *progress)
{
    return progress->step == PRESENT_STEP_NOT_BEGUN ||
           progress->step == PRESENT_STEP_ELSEWHERE;
}

static void follow_part(struct present_progress *whole,
                        struct present_progress part)
{
    if (has_waiting_verdict(&part)
            ? !has_waiting_verdict(whole) || part.step < whole->step
            : part.step == PRESENT_STEP_WRITING && is_untouched(whole)) {
        part.claim = whole->claim;
        part.verdict = whole->verdict;
        part.is_change =
            whole->is_change || whole->step == PRESENT_STEP_PUBLISHED;
        *whole = part;
    }
}

enum assay_err present_progress_of(const struct present_desk *desk,
                                   const struct store_check *check,
                                   struct present_progress *progress_out)
{
    struct present_progress part = {};
    bool has_published_part = false;
    enum assay_err err = own_progress_of(desk, check, progress_out);

    for (size_t i = 0;
         err == ASSAY_OK && progress_out->step != PRESENT_STEP_WITHDRAWN &&
         i < check->part_count;
         i++) {
        err = own_progress_of(desk, check->parts[i], &part);
        follow_part(progress_out, part);
        has_published_part |= part.step == PRESENT_STEP_PUBLISHED;
    }
    if (err == ASSAY_OK && has_published_part && is_untouched(progress_out)) {
        progress_out->step = check->item->is_waiting ? PRESENT_STEP_READY
                                                     : PRESENT_STEP_PUBLISHED;
    }
    return err;
}

const char *present_step_name(enum present_step step)
{
    static const char *const names[PRESENT_STEPS] = {
        "not-begun", "writing",   "approval",  "ready",
        "scheduled", "published", "elsewhere", "withdrawn"};

    return names[step];
}
