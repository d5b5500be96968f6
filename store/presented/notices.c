/* SPDX-License-Identifier: Apache-2.0 */
/* The history of a check, and the events that stand beside its rating. */
#include "../fact_check/notice.h"
#include "../public/cover.h"
#include "presenting.h"
#include "system/array.h"

static void add_event(void *history, const struct store_event *event)
{
    struct store_event ours = *event;

    ours.is_uncounted =
        event->version != nullptr && !event->version->verdict->is_accepted;
    SYSTEM_ARRAY_ADD(history, ours);
}

static struct store_event event_of(const struct store_version *version)
{
    return version != nullptr ? store_history_of(version)
                              : (struct store_event){};
}

static bool is_listed(const struct store_presenting *it,
                      const struct store_event *event)
{
    return event->of->validity.authority != nullptr &&
           (it->options->listed == nullptr ||
            store_item_is_by(event->of, it->options->listed));
}

/* A change of the claim is listed unless a verdict's change came with it. */
static void take_changes(struct store_presenting *it)
{
    const struct store_events *history = &it->check->history;
    const struct store_event *notice = &it->check->notice;
    struct assay_buffer changes = {};
    uint64_t last_s = 0;

    for (size_t i = 0; i < history->count; i++) {
        const struct store_event *event = &history->list[i];

        if (event->kind >= STORE_EVENT_CHANGED &&
            event->kind <= STORE_EVENT_RETRACTED &&
            event->version->is_of_check && !event->is_uncounted &&
            is_listed(it, event)) {
            SYSTEM_ARRAY_ADD(&changes, *event);
            last_s = event->time_s > last_s ? event->time_s : last_s;
        }
    }
    if ((notice->kind == STORE_EVENT_REWORDED ||
         notice->kind == STORE_EVENT_WITHDRAWN) &&
        last_s < notice->time_s && is_listed(it, notice)) {
        SYSTEM_ARRAY_ADD(&changes, *notice);
    }
    it->check->changes.count = changes.len / sizeof(struct store_event);
    it->check->changes.list = store_presenting_keep(it, &changes);
}

static const struct store_event *last_change_of(const struct store_check *check)
{
    const struct store_event *last = nullptr;

    for (size_t i = 0; i < check->changes.count; i++) {
        const struct store_event *change = &check->changes.list[i];
        const bool is_desks = store_item_is_by(change->of, check->desk);

        if (last == nullptr ||
            (is_desks != store_item_is_by(last->of, check->desk)
                 ? is_desks
                 : change->time_s >= last->time_s)) {
            last = change;
        }
    }
    return last;
}

static void take_notices(struct store_presenting *it)
{
    struct store_events *notices = &it->check->notices;
    const struct store_version *at = store_notice_next(it->whole, nullptr);
    struct assay_buffer list = {};

    for (; at != nullptr && notices->count < STORE_NOTICES_MAX;
         at = store_notice_next(it->whole, at)) {
        const struct store_verdict *was = store_notice_was(it->whole, at);
        struct store_event event = store_history_of(at);

        event.was = was != nullptr ? &was->item : nullptr;
        SYSTEM_ARRAY_ADD(&list, event);
        notices->count++;
    }
    notices->list = store_presenting_keep(it, &list);
    it->check->has_more_notices = at != nullptr;
}

static struct store_event exported_notice(const struct store_presenting *it)
{
    const struct assay_id *desk = it->viewer->desk;
    struct store_view *view = it->viewer->view;
    struct store_event notice = store_notice_of(it->whole, desk);

    /* The desk has not followed another desk's correction. */
    if (notice.kind == STORE_EVENT_REWORDED &&
        it->whole->shown != it->whole->current &&
        notice.of->validity.authority != nullptr &&
        !store_item_is_by(notice.of, desk)) {
        return (struct store_event){};
    }
    /* A desk's own view has the words that readers must not get. */
    if (notice.text.len > 0 &&
        (store_cover_is_any(store_cover_of(view, desk, &notice.record)) ||
         store_cover_is_any(store_cover_of(view, desk, &notice.of->id)))) {
        notice.text = ASSAY_BYTES_NONE;
    }
    return notice;
}

void store_present_notices(struct store_presenting *it)
{
    struct store_check *check = it->check;
    struct assay_buffer history = {};

    store_history_each(it->whole, add_event, &history);
    check->history.count = history.len / sizeof(struct store_event);
    check->history.list = store_presenting_keep(it, &history);
    if (it->err != ASSAY_OK) {
        return;
    }
    check->notice = it->viewer->is_export ? exported_notice(it)
                                          : store_notice_of(it->whole, nullptr);
    check->retracted = store_notice_retracted(it->whole);
    check->correction = event_of(store_notice_correction(it->whole));
    check->part_notice = event_of(store_notice_of_parts(it->whole));
    check->untold = store_notice_untold(it->whole);
    check->blackout = store_history_blackout(it->whole);
    take_notices(it);
    take_changes(it);
    if (it->err == ASSAY_OK) {
        check->last_change = last_change_of(check);
    }
}
