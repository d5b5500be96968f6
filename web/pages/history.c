/* SPDX-License-Identifier: Apache-2.0 */
#include "history.h"

#include "parts.h"

/* The newest events that fit beside a page. */
#define EVENTS_MAX 24
#define DAY_S 86400

struct event {
    const char *kind; /* A variant of the message "event". */
    const struct store_item *by;
    enum assay_rating rating;
    struct assay_bytes date; /* If the record states one. */
    uint64_t time_s;
    uint64_t lsn;
    uint64_t received_s;
};

struct history {
    struct web_page *page;
    struct event events[EVENTS_MAX + 1]; /* The newest first. */
    size_t count;
    size_t total;
};

static bool is_later(const struct event *a, const struct event *b)
{
    if (a->time_s != b->time_s) {
        return a->time_s > b->time_s;
    }
    /* One publish record releases a claim and its verdict. */
    return a->lsn != b->lsn ? a->lsn > b->lsn
                            : a->by->row->lsn > b->by->row->lsn;
}

static void add(struct history *history, const struct store_row *row,
                struct event event)
{
    size_t at = history->count;
    event.time_s =
        event.time_s != 0 ? event.time_s : row->record.payload.time_s;
    event.lsn = row->lsn;
    event.received_s = row->received_s;
    for (; at > 0 && is_later(&event, &history->events[at - 1]); at--) {
        history->events[at] = history->events[at - 1];
    }
    history->events[at] = event;
    history->count += history->count < EVENTS_MAX ? 1 : 0;
    history->total++;
}

/* The date that a verdict may have stated has gone with its text. */
static const char *variant_of(const struct store_event *event)
{
    if (event->kind == STORE_EVENT_PUBLISHED &&
        event->of->body != STORE_BODY_HELD) {
        return "undated";
    }
    return store_event_name(event->kind);
}

static void add_event(struct history *history, const struct store_event *event)
{
    struct web_page *page = history->page;
    struct store_row row;
    if (web_page_is_ok(
            page, store_view_by_id(page->visit->view, &event->record, &row))) {
        add(history, &row,
            (struct event){.kind = variant_of(event),
                           .by = event->of,
                           .rating = event->of->rating,
                           .date = event->date,
                           .time_s = event->time_s});
    }
}

static void add_objections(struct history *history, const struct store_item *to,
                           const struct store_objections *objections)
{
    for (size_t i = 0; i < objections->count; i++) {
        const struct store_reply *reply = objections->list[i];

        add(history, reply->item.row,
            (struct event){.kind = "objected", .by = &reply->item});
        if (reply->answer != NULL) {
            add(history, reply->answer,
                (struct event){.kind = "answered", .by = to});
        }
    }
}

static void add_all(struct history *history, const struct store_check *check)
{
    for (size_t i = 0; i < check->history.count; i++) {
        add_event(history, &check->history.list[i]);
    }
    for (size_t i = 0; i < check->statement_count; i++) {
        const struct store_statement *wording = &check->statements[i];

        if (wording->is_wording) {
            add_objections(history, wording->item, &wording->objections);
        }
    }
    for (size_t i = 0; i < check->verdicts.count; i++) {
        const struct store_verdict *verdict = check->verdicts.list[i];

        if (verdict->section != STORE_SECTION_NONE) {
            add_objections(history, &verdict->item, &verdict->objections);
        }
    }
}

static void write_event(struct web_page *page, const struct event *event,
                        uint64_t first_s)
{
    struct web_value words =
        WEB_SAY("event", web_item_desk(page, event->by),
                web_word("rated", assay_rating_name(event->rating)));
    words.variant = event->kind;
    if (page->room->is_static || event->received_s < first_s) {
        WEB_HTML(&page->html, "<span>{}</span>\n", words);
    } else {
        WEB_HTML(&page->html,
                 "<a href='?as_of={}' rel='nofollow' "
                 "title='{history.then}'>{}</a>\n",
                 web_digits(event->received_s), words);
    }
}

static void write_days(const struct history *history, uint64_t first_s)
{
    struct web_html *html = &history->page->html;
    size_t at = 0;
    while (at < history->count) {
        const struct event *last = &history->events[at];
        WEB_HTML(html, "<li><small>{}</small> ",
                 last->date.len > 0 ? web_date(last->date)
                                    : web_day(last->time_s));
        while (at < history->count &&
               history->events[at].time_s / DAY_S == last->time_s / DAY_S) {
            write_event(history->page, &history->events[at++], first_s);
        }
        WEB_HTML(html, "</li>");
    }
}

void web_history_write(struct web_page *page, const struct store_check *check)
{
    struct web_html *html = &page->html;
    const struct store_item *claim = check->item;
    struct history history = {.page = page};

    add_all(&history, check);
    WEB_HTML(html, "<details><summary>{history}</summary>"
                   "<ol class='way' reversed>\n");
    write_days(&history, claim->row->received_s);
    if (history.total > history.count) {
        WEB_HTML(
            html, "<li><small>{}</small></li>",
            WEB_SAY("more.left", web_count(history.total - history.count)));
    }
    if (check->claim->said.len > 0) {
        WEB_HTML(html, "<li><small>{}</small> <span>{event.said}</span></li>",
                 web_date(check->claim->said));
    }
    WEB_HTML(html, "</ol>\n");
    if (!page->room->is_static) {
        WEB_HTML(html, "<p class='small'>{history.ask}</p>"
                       "<form class='acts'><input type='date' name='day' "
                       "required aria-label='{history.day}'>"
                       "<button>{show}</button></form>");
    }
    WEB_HTML(html, "</details>\n");
}
