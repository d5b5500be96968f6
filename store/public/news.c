/* SPDX-License-Identifier: Apache-2.0 */
#include "news.h"

#include "../damaged.h"
#include "../fact_check/history.h"
#include "reader_view.h"
#include "removal.h"
#include "system/array.h"

/* Verdicts on one claim. */
#define PAGE_MAX 4096

/* The news of one team's check in a chain. */
struct found {
    const struct store_chain *wording; /* The check's current one. */
    const struct store_chain *claim;   /* The one that the event is on. */
    struct store_news news;
};

struct search {
    struct store_view *view;
    uint64_t since_s;
    struct assay_buffer found;
};

/* Returns 0 for events that are not listed. */
static int weight_of(enum store_event_kind kind)
{
    static const int weights[STORE_EVENT_BLACKED_OUT + 1] = {
        [STORE_EVENT_PUBLISHED] = 1, [STORE_EVENT_REWORDED] = 2,
        [STORE_EVENT_CHANGED] = 3,   [STORE_EVENT_ERROR] = 3,
        [STORE_EVENT_NEW_FACTS] = 3, [STORE_EVENT_RETRACTED] = 3,
        [STORE_EVENT_REVIEW] = 3,    [STORE_EVENT_WITHDRAWN] = 4};

    return weights[kind];
}

static bool is_weightier(const struct store_news *a, const struct store_news *b)
{
    /* A verdict that follows a retraction is the later word. */
    const bool goes_by_time =
        weight_of(a->kind) == weight_of(b->kind) ||
        (a->kind == STORE_EVENT_RETRACTED &&
         b->kind == STORE_EVENT_PUBLISHED) ||
        (b->kind == STORE_EVENT_RETRACTED && a->kind == STORE_EVENT_PUBLISHED);

    return goes_by_time ? a->arrived_lsn > b->arrived_lsn
                        : weight_of(a->kind) > weight_of(b->kind);
}

static void note_arrival(struct store_view *view, const struct assay_id *id,
                         struct store_news *news)
{
    struct store_row row;

    if (store_view_by_id(view, id, &row) == ASSAY_OK &&
        row.lsn > news->arrived_lsn) {
        news->arrived_lsn = row.lsn;
        news->arrived_s = row.received_s;
    }
}

static void keep(struct search *search, const struct found *next)
{
    struct found *list = system_array_items(&search->found);

    for (size_t i = 0; i < search->found.len / sizeof(*list); i++) {
        if (list[i].wording != next->wording ||
            !assay_id_equal(&list[i].news.team, &next->news.team)) {
            continue;
        }
        if (is_weightier(&next->news, &list[i].news)) {
            list[i] = *next;
        }
        return;
    }
    SYSTEM_ARRAY_ADD(&search->found, *next);
}

static void add_event(void *context, const struct store_event *event)
{
    struct search *search = context;
    const struct store_item *of = event->of;
    struct found next = {.claim = event->wording};

    if (weight_of(event->kind) == 0 || of->validity.authority == NULL) {
        return;
    }
    next.wording = next.claim->current;
    next.news = (struct store_news){.kind = event->kind,
                                    .subject_lsn = of->row->lsn,
                                    .team = of->validity.authority->team,
                                    .note = event->text};
    /* A blacked-out copy arrives later, but tells nothing new. */
    note_arrival(search->view, &of->publication.origin, &next.news);
    note_arrival(search->view, &event->record, &next.news);
    if (next.news.arrived_s >= search->since_s) {
        keep(search, &next);
    }
}

static bool is_current_of(const struct store_verdict *verdict,
                          const struct assay_id *team)
{
    return verdict->part != ASSAY_PART_NONE && verdict->item.rating != 0 &&
           assay_id_equal(&verdict->item.validity.authority->team, team);
}

/* A rating stands only beside the words that it was given for. False if nobody
 * has ever judged the claim, which is then no check. */
static bool describe(const struct store_chain *whole, struct found *found)
{
    struct store_news *news = &found->news;
    const bool is_of_verdict = news->subject_lsn != found->claim->item.row->lsn;
    const struct store_chain *shown = is_of_verdict && found->claim->is_outdated
                                          ? found->claim
                                          : found->wording;
    bool is_judged = false;
    bool is_split = false;

    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *claim = store_chain_at(whole, at);
        const bool is_wording = claim->current == found->wording;
        const bool has_words =
            is_wording && !store_item_is_withdrawn(&shown->item) &&
            assay_bytes_equal(claim->claim.text, shown->claim.text);

        is_judged |= is_wording && claim->verdict_count > 0;
        for (size_t i = 0; has_words && i < claim->verdict_count; i++) {
            const struct store_item *item = &claim->verdicts[i].item;

            if (is_current_of(&claim->verdicts[i], &news->team)) {
                is_split |= news->rating != 0 && news->rating != item->rating;
                news->rating = item->rating;
                news->word = item->word;
            }
        }
    }
    if (is_split) {
        news->rating = 0;
        news->word = ASSAY_BYTES_NONE;
    }
    news->claim = shown->item.id;
    news->text = shown->claim.text;
    return is_judged;
}

static enum assay_err add_check(struct store_visibility *room,
                                struct search *search,
                                const struct assay_id *claim,
                                struct assay_buffer *list)
{
    const struct store_check_options options = {.page_max = PAGE_MAX,
                                                .desk = room->team,
                                                .is_for_list = true,
                                                .spares_sources = true};
    struct store_chain *whole = NULL;
    const enum assay_err err =
        store_reader_chain(room, search->view, claim, &options, &whole);

    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }

    search->found.len = 0;
    store_history_each(whole, add_event, search);
    struct found *found = system_array_items(&search->found);

    for (size_t i = 0; i < search->found.len / sizeof(*found); i++) {
        if (describe(whole, &found[i])) {
            SYSTEM_ARRAY_ADD(list, found[i].news);
        }
    }
    store_chain_free(whole);
    return assay_buffer_err(&search->found);
}

static bool may_be_news(uint64_t kind)
{
    return kind == ASSAY_KIND_VERDICT || kind == ASSAY_KIND_ENDORSE ||
           kind == ASSAY_KIND_PUBLISH || kind == ASSAY_KIND_LINK ||
           kind == ASSAY_KIND_CHALLENGE || kind == ASSAY_KIND_RETRACT;
}

/* Adds the claims that a record bears on. */
static enum assay_err add_claims(struct store_view *view,
                                 const struct assay_payload *payload,
                                 struct assay_buffer *claims)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < payload->about_count; i++) {
        struct assay_id claim;

        if (payload->kind != ASSAY_KIND_PUBLISH &&
            payload->about[i].relation != ASSAY_REL_ON) {
            continue;
        }
        struct store_fence fence = store_fence_begin(view);

        err = store_fence_end(&fence, store_removal_claim_of(
                                          view, &payload->about[i].id, &claim));
        if (err == ASSAY_OK) {
            SYSTEM_ARRAY_ADD(claims, claim);
        }
        err = assay_allow_not_found(err);
    }
    return err;
}

static enum assay_err find_claims(struct store_view *view, uint64_t since_s,
                                  struct assay_buffer *claims)
{
    enum assay_err err = ASSAY_OK;

    for (uint64_t lsn = store_view_last_lsn(view); err == ASSAY_OK && lsn > 0;
         lsn--) {
        struct store_row row;

        err = store_readable_by_lsn(view, lsn, &row);
        if (err == ASSAY_OK && row.received_s < since_s) {
            break;
        }
        if (err == ASSAY_OK && may_be_news(row.record.payload.kind)) {
            err = add_claims(view, &row.record.payload, claims);
        }
        err = assay_allow_not_found(err);
    }
    return err == ASSAY_OK ? assay_buffer_err(claims) : err;
}

static int compare_ids(const void *left, const void *right)
{
    return assay_id_compare(left, right);
}

static int compare_news(const void *left, const void *right)
{
    const struct store_news *a = left;
    const struct store_news *b = right;

    return a->arrived_lsn != b->arrived_lsn
               ? system_array_order(b->arrived_lsn, a->arrived_lsn)
               : system_array_order(b->subject_lsn, a->subject_lsn);
}

enum assay_err store_news_list(struct store_visibility *room,
                               struct store_view *view, uint64_t since_s,
                               struct assay_buffer *list)
{
    struct search search = {.view = view, .since_s = since_s};
    struct assay_buffer claims = {0};
    enum assay_err err = find_claims(room->view, since_s, &claims);
    const size_t count =
        system_array_unique(&claims, sizeof(struct assay_id), compare_ids);
    const struct assay_id *ids = system_array_items(&claims);

    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        err = add_check(room, &search, &ids[i], list);
    }
    /* Wordings and joined claims lead to the same news. */
    (void)system_array_unique(list, sizeof(struct store_news), compare_news);
    assay_buffer_clear(&search.found);
    assay_buffer_clear(&claims);
    return err == ASSAY_OK ? assay_buffer_err(list) : err;
}
