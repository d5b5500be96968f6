/* SPDX-License-Identifier: Apache-2.0 */
#include "card.h"

#include "../html/finding.h"
#include "../html/look.h"
#include "parts.h"
#include "protocol/utf8.h"
#include "store/presented/read.h"

/* With these, a card stays below 10 KB with its style and script. */
#define CLAIM_LEN_MAX 300
#define DESKS_MAX 4
#define NAME_LEN_MAX 60

static void write_verdict(struct web_page *page,
                          const struct store_verdict *verdict)
{
    struct web_html *html = &page->html;
    const struct store_item *item = &verdict->item;
    const struct store_event event = verdict->event;
    WEB_HTML(html, "<li><bdi>{}</bdi> ",
             web_excerpt(web_item_desk(page, item).bytes, NAME_LEN_MAX));
    web_rating_badge(html, verdict->verdict.rating,
                     item->word.len <= NAME_LEN_MAX ? item->word
                                                    : ASSAY_BYTES_NONE);
    WEB_HTML(html, " <small>");
    if (item->review.is_open) {
        WEB_HTML(html, "<b>{}</b>",
                 WEB_SAY("verdict.review", web_day(item->review.time_s)));
    } else if (event.kind != STORE_EVENT_PUBLISHED) {
        WEB_HTML(html, "<b>{}</b>, {}",
                 web_word("change", store_event_name(event.kind)),
                 web_event_day(&event));
    } else {
        WEB_HTML(html, "{}", web_event_day(&event));
    }
    if (store_verdict_is_repeat(verdict)) {
        WEB_HTML(
            html, " · {}",
            WEB_SAY("verdict.repeats",
                    web_name(assay_utf8_prefix(
                        web_item_basis_desk(page, item).bytes, NAME_LEN_MAX))));
    }
    web_rater_write_other_speaker(html, verdict);
    if (item->dating == ASSAY_DATING_LATE ||
        event.of->dating == ASSAY_DATING_LATE) {
        WEB_HTML(html, " · <b>{card.late}</b>");
    }
    WEB_HTML(html, "</small></li>\n");
}

/* What the lines of the verdicts don't tell. */
static void write_changes(struct web_html *html,
                          const struct store_check *check)
{
    const struct store_event *event = &check->notice;

    if (event->kind == STORE_EVENT_REWORDED ||
        event->kind == STORE_EVENT_WITHDRAWN ||
        event->kind == STORE_EVENT_BLACKED_OUT ||
        event->kind == STORE_EVENT_RETRACTED) {
        WEB_HTML(html, "<li><small><b>");
        web_event_words(html, check, event);
        WEB_HTML(html, "</b></small></li>\n");
    }
    if (check->part_notice.kind != STORE_EVENT_NONE) {
        WEB_HTML(html, "<li><small><b>");
        web_part_event_words(html, &check->part_notice);
        WEB_HTML(html, "</b></small></li>\n");
    }
}

static void write_check(struct web_page *page, const struct store_check *check)
{
    struct web_html *html = &page->html;
    const struct store_other *dissent = &check->finding.dissent;
    size_t count = 0;
    WEB_HTML(html, "<h1 dir='auto'>");
    web_part_rated(page, check, check->finding.is_named, CLAIM_LEN_MAX);
    WEB_HTML(html, "</h1>\n<ul>");
    for (size_t i = 0; i < check->current.count; i++) {
        if (!check->current.list[i]->is_unsettled && count++ < DESKS_MAX) {
            write_verdict(page, check->current.list[i]);
        }
    }
    if (count > DESKS_MAX) {
        WEB_HTML(html, "<li>{}</li>",
                 WEB_SAY("more.left", web_count(count - DESKS_MAX)));
    }
    if (check->has_unsettled) {
        WEB_HTML(html, "<li>{claim.unsettled}</li>");
    }
    if (dissent->verdict != NULL && dissent->agreement == STORE_DIFFERS) {
        WEB_HTML(html, "<li>");
        web_finding_other(html, page->visit, dissent);
        WEB_HTML(html, "</li>");
    }
    write_changes(html, check);
    WEB_HTML(html,
             "</ul><a href='{~}claim/{}/' target='_blank'>{card.more}</a>",
             web_item_address(check->item));
}

void web_card_page(struct web_page *page, const struct store_check *check)
{
    struct web_html *html = &page->html;
    page->response->exposure = WEB_CARD;
    web_page_doctype(page);
    WEB_HTML(html, "<title>{card.title}</title>\n"
                   "<meta name='robots' content='noindex'>\n"
                   "<link rel='stylesheet' href='{/}assets/pages/card.css'>\n");
    web_look_link_colour(html, web_page_site(page));
    WEB_HTML(html,
             "<script defer src='{/}assets/pages/card.js'>"
             "</script>\n</head>\n<body>\n<main>"
             "<p><small><b>{card.title}</b> · {}</small></p>\n"
             "<div id='card'>",
             web_page_title(page));
    if (check != NULL) {
        write_check(page, check);
    } else if (present_visit_lacks_checks(page->visit)) {
        page->response->status = page->room->is_static ? 200 : 500;
        WEB_HTML(html, "<h1>{unsound.title}</h1>");
    } else {
        page->response->status = 404;
        WEB_HTML(html, "<h1>{card.gone}</h1>");
    }
    WEB_HTML(html, "</div></main>\n<template><h1>{card.gone}</h1></template>\n"
                   "</body>\n</html>\n");
}
