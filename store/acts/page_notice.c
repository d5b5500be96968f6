/* SPDX-License-Identifier: Apache-2.0 */
#include "page_notice.h"

#include "../chain/page_notices.h"
#include "../public/cover.h"
#include "../teams/counted.h"
#include "../teams/trust.h"
#include "planner.h"
#include "protocol/rules/basis.h"
#include "protocol/rules/holding.h"
#include "system/array.h"

static bool is_by_publisher(enum assay_page_event event)
{
    return event == ASSAY_PAGE_RETRACTED || event == ASSAY_PAGE_CORRECTED;
}

/* A notice corrects only those on the same matter. */
static bool is_same_matter(enum assay_page_event a, enum assay_page_event b)
{
    return a == b || (!is_by_publisher(a) && !is_by_publisher(b));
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
static enum assay_err next_shown(struct store_page_notices *search,
                                 const struct assay_id *desk)
{
    enum assay_err err;

    while ((err = store_page_notices_next(search)) == ASSAY_OK) {
        const struct store_cover cover =
            store_cover_of(search->view, desk, &search->found.item.id);

        if (!cover.is_taken_down && !cover.is_hidden) {
            break;
        }
    }
    return err;
}

/* A correction keeps the newest evidence that it doesn't replace, but none of a
 * colleague's draft. */
static void keep_evidence(struct store_act *act,
                          struct assay_page_notice *notice,
                          struct assay_buffer *archive)
{
    struct store_page_notices search = store_page_notices_of(
        store_act_view(act), notice->url, ASSAY_BYTES_NONE);
    const struct assay_page_notice *said = &search.found.said;
    const struct store_item *item = &search.found.item;
    const struct assay_page_notice given = *notice;

    search.takes_drafts = true;
    while (store_act_found(act, next_shown(&search, &act->by.team))) {
        if (!store_act_is_own(act, item) || said->event != notice->event ||
            (item->is_waiting && !store_act_is_own_work(act, item))) {
            continue;
        }
        if (given.archive.len == 0 && said->archive.len > 0) {
            archive->len = 0;
            assay_buffer_add(archive, said->archive);
            notice->archive = assay_buffer_bytes(archive);
        }
        if (!given.has_capture && said->has_capture) {
            notice->has_capture = true;
            notice->capture = said->capture;
        }
    }
    (void)store_act_ok(act, assay_buffer_err(archive));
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
    const struct assay_id *original =
        next->about_count > 0 ? &next->about[0].id : nullptr;

    search.takes_drafts = true;
    act->outcome.is_repeat = false;
    while (store_act_found(act, next_shown(&search, &act->by.team))) {
        if (!store_act_is_own(act, item) ||
            !is_same_matter(search.found.said.event, notice->event)) {
            continue;
        }
        const struct assay_id *adopted =
            assay_record_about(&search.row.record, ASSAY_REL_RESTS_ON);

        /* The reason is still the other desk's. */
        if (adopted != nullptr && original == nullptr &&
            assay_bytes_equal(search.found.said.reason, notice->reason)) {
            store_act_name(act, next, ASSAY_REL_RESTS_ON, adopted);
        }
        if (says_same(&search.found.said, notice) &&
            (original == nullptr || adopted == nullptr ||
             assay_id_equal(original, adopted)) &&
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

static void put_notice(struct store_act *act,
                       const struct assay_page_notice *notice,
                       const struct assay_id *original)
{
    struct store_draft next = {.kind = ASSAY_KIND_PAGE_NOTICE};
    struct assay_buffer list = {};
    struct store_body body;

    if (notice->has_capture) {
        (void)store_act_has(act, &notice->capture, ASSAY_KIND_CAPTURE);
    }
    if (original != nullptr &&
        store_act_has(act, original, ASSAY_KIND_PAGE_NOTICE)) {
        store_act_name(act, &next, ASSAY_REL_RESTS_ON, original);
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

void store_act_page_notice(struct store_act *act,
                           const struct assay_page_notice *notice,
                           const struct assay_id *original)
{
    struct assay_page_notice whole = *notice;
    struct assay_buffer archive = {};

    if (original == nullptr) {
        keep_evidence(act, &whole, &archive);
    }
    put_notice(act, &whole, original);
    assay_buffer_clear(&archive);
}

static bool is_set(const struct assay_id *id)
{
    return !assay_id_equal(id, &(struct assay_id){});
}

/* A correction is no news to a desk that has told of a retraction, nor is a
 * page's loss to one that knows where it has moved. */
static bool is_said(const struct store_page_news *news,
                    enum assay_page_event event)
{
    const enum assay_page_event stronger =
        is_by_publisher(event) ? ASSAY_PAGE_RETRACTED : ASSAY_PAGE_MOVED;
    const enum assay_page_event said =
        is_set(&news->own[event]) ? event : stronger;

    return is_set(&news->own[said]) && !news->is_outdated[said];
}

/* Whether a notice was adopted from the desk, or from one that has ended. */
static bool is_echo(struct store_view *view, struct store_row row,
                    const struct assay_id *desk)
{
    bool is_so = store_page_notice_outdated(view, row) != nullptr;
    struct store_item original;

    for (int step = 0;
         !is_so && step < ASSAY_BASIS_STEPS_MAX &&
         store_page_notice_original(view, &row, &original) == ASSAY_OK;
         step++) {
        is_so = store_item_is_by(&original, desk);
    }
    return is_so;
}

enum assay_err store_page_news_read(struct store_view *view,
                                    const struct assay_id *desk,
                                    struct assay_bytes url,
                                    struct store_page_news *news_out)
{
    struct store_page_notices search =
        store_page_notices_of(view, url, ASSAY_BYTES_NONE);
    const struct store_page_notice *found = &search.found;
    struct store_teams counted = {};
    enum assay_err err = store_counted_by_desk(view, desk, &counted);

    *news_out = (struct store_page_news){};
    while (err == ASSAY_OK && (err = next_shown(&search, desk)) == ASSAY_OK) {
        const struct assay_id *team = store_item_team(&found->item);

        if (store_item_is_by(&found->item, desk)) {
            news_out->own[found->said.event] = found->item.id;
            news_out->is_outdated[found->said.event] =
                store_page_notice_outdated(view, search.row) != nullptr;
        } else if ((store_teams_have(&counted, team) ||
                    store_trust_has(view, team)) &&
                   !is_echo(view, search.row, desk)) {
            news_out->theirs[found->said.event] = found->item.id;
        }
    }
    store_teams_clear(&counted);
    for (enum assay_page_event event = ASSAY_PAGE_RETRACTED;
         event <= ASSAY_PAGE_MOVED && !is_set(&news_out->to_adopt); event++) {
        if (!is_said(news_out, event)) {
            news_out->to_adopt = news_out->theirs[event];
        }
    }
    return assay_allow_not_found(err);
}

struct assay_id store_page_news_own(const struct store_page_news *news,
                                    enum assay_page_event event)
{
    if (!is_by_publisher(event)) {
        event = is_set(&news->own[ASSAY_PAGE_GONE]) ? ASSAY_PAGE_GONE
                                                    : ASSAY_PAGE_MOVED;
    }
    return news->own[event];
}

void store_act_adopt_page_notice(struct store_act *act, struct assay_bytes url)
{
    struct assay_page_notice notice;
    struct store_page_news news;
    struct store_target theirs;
    struct assay_buffer body = {};

    if (store_act_ok(act, store_page_news_read(store_act_view(act),
                                               &act->by.team, url, &news)) &&
        store_act_need(act, is_set(&news.to_adopt),
                       STORE_REFUSAL_NO_PAGE_NOTICE, nullptr) &&
        store_act_find(act, &news.to_adopt, 0, &theirs) &&
        store_act_ok(act, assay_page_notice_read(
                              store_act_copy_body(act, &theirs, &body), &notice,
                              nullptr))) {
        /* The saved copy is in the other desk. */
        notice.has_capture = false;
        notice.capture = (struct assay_id){};
        store_act_page_notice(act, &notice, &news.to_adopt);
    }
    assay_buffer_clear(&body);
}
