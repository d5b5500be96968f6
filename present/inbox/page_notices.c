/* SPDX-License-Identifier: Apache-2.0 */
/* One row for each page with a notice on which the desk's verdicts rest. */
#include "sources.h"

#include "search/cited/cited.h"
#include "store/acts/page_notice.h"
#include "store/chain/page_notices.h"
#include "store/public/cover.h"

struct question {
    const struct assay_id *team;
    bool needs_stale;
    bool is_reached;
    struct present_inbox_item *item;
};

/* The desk's verdicts come first. */
static enum assay_err look_at_verdict(void *context,
                                      const struct search_resting *resting)
{
    struct question *question = context;
    const bool is_own =
        store_item_is_by(&resting->verdict->item, question->team);

    question->is_reached =
        is_own &&
        (!question->needs_stale || resting->verdict->retracted_page_count > 0);
    if (question->is_reached && question->needs_stale) {
        question->item->other = resting->verdict->item.id;
        question->item->cites = resting->verdict->stale_cites;
    }
    return is_own && !question->is_reached ? ASSAY_OK : ASSAY_E_NOT_FOUND;
}

static bool is_reached(struct present_inbox *inbox,
                       const struct assay_page_notice *said, bool needs_stale,
                       struct present_inbox_item *item)
{
    const struct present_desk *desk = inbox->desk;
    const struct search_asker asker = {.own_teams = desk->counted.ids,
                                       .own_team_count = desk->counted.count,
                                       .desk = &desk->team};
    const struct search_cited page = search_cited_noticed(said);
    struct question question = {
        .team = &desk->team, .needs_stale = needs_stale, .item = item};

    inbox->has_failed |=
        search_cited_each(desk->unmasked, &asker, &page, look_at_verdict,
                          &question, nullptr) == ASSAY_E_NOMEM;
    return question.is_reached;
}

/* Adds what has become of the original of a notice that the desk has adopted.
 * Returns whether the notice is in force and needs no such row. */
static bool add_adopted(struct present_inbox *inbox, struct assay_bytes url,
                        struct present_inbox_item item)
{
    struct store_view *view = inbox->desk->unmasked;
    struct store_page_notices search =
        store_page_notices_of(view, url, ASSAY_BYTES_NONE);

    while (store_page_notices_next(&search) == ASSAY_OK) {
        if (assay_id_equal(&search.found.item.id, &item.subject)) {
            item.cause = store_cover_of(view, &inbox->desk->team, &item.subject)
                                 .is_borrowed
                             ? "original-removed"
                             : store_page_notice_outdated(view, search.row);
            if (item.cause != nullptr) {
                present_inbox_add(inbox, &item, assay_bytes_of(item.cause));
            }
            return item.cause == nullptr;
        }
    }
    return false;
}

static void add_notice(struct present_inbox *inbox, struct store_row *row)
{
    const struct present_desk *desk = inbox->desk;
    const bool is_own = present_desk_has_signed(desk, &row->record);
    struct assay_page_notice said;
    struct store_page_news news;

    if (!assay_page_notice_of(&row->record, &said) ||
        store_page_news_read(desk->unmasked, &desk->team, said.url, &news) !=
            ASSAY_OK) {
        return;
    }
    const struct assay_id *due =
        is_own ? &news.own[said.event] : &news.to_adopt;
    struct present_inbox_item item = {
        .kind = PRESENT_INBOX_PAGE_NOTICE,
        .order = row->lsn,
        .subject = row->record.id,
        .cause = is_own ? "own" : assay_page_event_name(said.event)};

    bool is_due = assay_id_equal(due, &item.subject);

    if (is_own) {
        /* One that went with a takedown still makes other checks stale. */
        is_due |= add_adopted(inbox, said.url, item) &&
                  assay_id_equal(due, &(struct assay_id){});
    } else {
        item.other = store_page_news_own(&news, said.event);
    }
    if (is_due && (!is_own || said.event == ASSAY_PAGE_RETRACTED) &&
        is_reached(inbox, &said, is_own, &item)) {
        present_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
    }
}

struct assay_bytes
present_inbox_noticed_url(const struct present_desk *desk,
                          const struct present_inbox_item *item)
{
    struct assay_page_notice said;
    struct store_row row;

    return store_view_by_id(desk->view, &item->subject, &row) == ASSAY_OK &&
                   assay_page_notice_of(&row.record, &said)
               ? said.url
               : ASSAY_BYTES_NONE;
}

enum assay_err present_inbox_add_page_notices(struct present_inbox *inbox)
{
    return present_inbox_look_at(inbox, ASSAY_KIND_PAGE_NOTICE, add_notice);
}
