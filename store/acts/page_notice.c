/* SPDX-License-Identifier: Apache-2.0 */
#include "page_notice.h"

#include "../chain/page_notices.h"
#include "../public/cover.h"
#include "../teams/counted.h"
#include "planner.h"
#include "protocol/rules/holding.h"
#include "system/array.h"

static bool is_by_publisher(enum assay_page_event event)
{
    return event == ASSAY_PAGE_RETRACTED || event == ASSAY_PAGE_CORRECTED;
}

static bool says_same(const struct assay_page_notice *a,
                      const struct assay_page_notice *b)
{
    return a->event == b->event && assay_bytes_equal(a->reason, b->reason) &&
           assay_bytes_equal(a->new_url, b->new_url) &&
           assay_bytes_equal(a->archive, b->archive) &&
           assay_id_equal(&a->capture, &b->capture);
}

/* Moves to the next notice that is neither taken down nor hidden. */
static bool next_shown(struct store_act *act, struct store_page_notices *search)
{
    while (act->err == ASSAY_OK &&
           store_act_found(act, store_page_notices_next(search))) {
        const struct store_cover cover =
            store_cover_of(search->view, &act->by.team, &search->found.item.id);

        if (!cover.is_taken_down && !cover.is_hidden) {
            return true;
        }
    }
    return false;
}

/* Names the desk's published notices on the same matter, and lists its drafts.
 * If one of them says the same, that is the outcome. */
static void find_earlier(struct store_act *act,
                         const struct assay_page_notice *notice,
                         struct store_draft *next, struct assay_buffer *drafts)
{
    struct store_page_notices search = store_page_notices_of(
        store_act_view(act), notice->url, ASSAY_BYTES_NONE);
    const struct store_item *item = &search.found.item;

    search.takes_drafts = true;
    act->outcome.is_repeat = false;
    while (next_shown(act, &search)) {
        if (!store_act_is_own(act, item) ||
            is_by_publisher(search.found.said.event) !=
                is_by_publisher(notice->event)) {
            continue;
        }
        if (says_same(&search.found.said, notice) &&
            !(item->is_waiting && assay_holding_may_release(&act->by))) {
            act->outcome.id = item->id;
            act->outcome.is_repeat = true;
        }
        if (!item->is_waiting) {
            store_act_name(act, next, ASSAY_REL_EDIT_OF, &item->id);
        } else if (store_act_may_retract(act, item)) {
            SYSTEM_ARRAY_ADD(drafts, item->id);
        }
    }
    (void)store_act_ok(act, assay_buffer_err(drafts));
}

void store_act_page_notice(struct store_act *act,
                           const struct assay_page_notice *notice)
{
    struct store_draft next = {.kind = ASSAY_KIND_PAGE_NOTICE};
    struct assay_buffer list = {};
    struct store_body body;

    if (notice->has_capture) {
        (void)store_act_has(act, &notice->capture, ASSAY_KIND_CAPTURE);
    }
    find_earlier(act, notice, &next, &list);
    const struct assay_id *drafts = system_array_items(&list);

    for (size_t i = 0;
         !act->outcome.is_repeat && i < list.len / sizeof(*drafts); i++) {
        struct store_draft discard =
            store_draft_on(ASSAY_KIND_RETRACT, &drafts[i]);

        (void)store_act_put_note(act, &discard, assay_bytes_of("Edited."));
    }
    assay_buffer_clear(&list);
    /* It reaches published checks, even in a team that has no drafts. */
    if (!assay_holding_may_release(&act->by)) {
        store_act_name(act, &next, ASSAY_REL_HELD_FOR, &act->by.team);
    }
    if (!act->outcome.is_repeat) {
        act->outcome.draft_count += !assay_holding_may_release(&act->by);
        assay_page_notice_write(notice, body.salt, store_body_begin(&body));
        act->outcome.id = store_act_put_body(act, &next, &body);
    }
}

/* A bit for each event of which the desk has a notice. */
static unsigned own_events(struct store_act *act, struct assay_bytes url)
{
    struct store_page_notices search =
        store_page_notices_of(store_act_view(act), url, ASSAY_BYTES_NONE);
    unsigned events = 0;

    while (next_shown(act, &search)) {
        if (store_act_is_own(act, &search.found.item)) {
            events |= 1U << search.found.said.event;
        }
    }
    /* Another desk's correction must not end the desk's own retraction. */
    return (events >> ASSAY_PAGE_RETRACTED & 1U) != 0
               ? events | 1U << ASSAY_PAGE_CORRECTED
               : events;
}

void store_act_adopt_page_notice(struct store_act *act, struct assay_bytes url)
{
    const unsigned own = own_events(act, url);
    struct store_page_notices search =
        store_page_notices_of(store_act_view(act), url, ASSAY_BYTES_NONE);
    struct store_teams counted = {};
    struct assay_page_notice notice = {};
    struct assay_buffer body = {};

    (void)store_act_ok(
        act, store_counted_by_desk(search.view, &act->by.team, &counted));
    while (notice.event != ASSAY_PAGE_RETRACTED && next_shown(act, &search)) {
        if ((own >> search.found.said.event & 1U) == 0 &&
            store_teams_have(&counted, store_item_team(&search.found.item))) {
            body.len = 0;
            assay_buffer_add(&body, search.row.record.body);
            notice.event = search.found.said.event;
        }
    }
    if (store_act_ok(act, assay_buffer_err(&body)) &&
        store_act_need(act, body.len > 0, STORE_REFUSAL_NO_PAGE_NOTICE,
                       nullptr) &&
        store_act_ok(act, assay_page_notice_read(assay_buffer_bytes(&body),
                                                 &notice, nullptr))) {
        /* The saved copy is in the other desk. */
        notice.has_capture = false;
        notice.capture = (struct assay_id){};
        store_act_page_notice(act, &notice);
    }
    store_teams_clear(&counted);
    assay_buffer_clear(&body);
}
