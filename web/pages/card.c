/* SPDX-License-Identifier: Apache-2.0 */
#include "card.h"

#include "../html/finding.h"
#include "parts.h"
#include "verdict_walk.h"

/* With these, a card stays below 10 KB with its style and script. */
#define CLAIM_LEN_MAX 300
#define DESKS_MAX 4
#define NAME_LEN_MAX 60

static void write_verdict(struct web_page *page,
                          const struct web_verdict_walk *walk)
{
    struct web_html *html = &page->html;
    const struct store_chain_verdict *verdict = walk->verdict;
    const struct store_item *item = &verdict->item;
    const char *change = web_verdict_change(walk->chain, verdict);
    WEB_HTML(html, "<li><bdi>{}</bdi> ",
             web_excerpt(web_item_desk(page, item).bytes, NAME_LEN_MAX));
    web_rating_badge(html, verdict->verdict.rating,
                     item->word.len <= NAME_LEN_MAX ? item->word
                                                    : ASSAY_BYTES_NONE);
    WEB_HTML(html, " <small>");
    if (item->review.is_open) {
        WEB_HTML(html, "<b>{}</b>",
                 WEB_SAY("verdict.review", web_day(item->review.time_s)));
    } else if (change != NULL) {
        WEB_HTML(html, "<b>{}</b>, {}", web_word("change", change),
                 web_verdict_date(verdict));
    } else {
        WEB_HTML(html, "{}", web_verdict_date(verdict));
    }
    WEB_HTML(html, "</small></li>\n");
}

static void write_check(struct web_page *page, const struct store_chain *chain)
{
    struct web_html *html = &page->html;
    struct web_verdict_walk walk = {.whole = chain};
    size_t count = 0;
    WEB_HTML(html, "<h1 dir='auto'>");
    web_part_headline(page, chain, CLAIM_LEN_MAX);
    WEB_HTML(html, "</h1>\n<ul>");
    while (web_verdict_next_current(&walk)) {
        if (count++ < DESKS_MAX) {
            write_verdict(page, &walk);
        }
    }
    if (count > DESKS_MAX) {
        WEB_HTML(html, "<li>{}</li>",
                 WEB_SAY("more.left", web_count(count - DESKS_MAX)));
    }
    WEB_HTML(html,
             "</ul><a href='{~}claim/{}/' target='_blank'>{card.more}</a>",
             web_item_address(&chain->item));
}

void web_card_page(struct web_page *page, const struct store_chain *chain)
{
    struct web_html *html = &page->html;
    page->response->exposure = WEB_CARD;
    web_page_doctype(page);
    WEB_HTML(html,
             "<title>{card.title}</title>\n"
             "<meta name='robots' content='noindex'>\n"
             "<link rel='stylesheet' href='{/}assets/pages/card.css'>\n"
             "<script type='module' src='{/}assets/pages/card.js'>"
             "</script>\n</head>\n<body>\n<main>"
             "<p><small><b>{card.title}</b> · {}</small></p>\n"
             "<div id='card'>",
             web_room_title(page->room));
    if (chain != NULL) {
        write_check(page, chain);
    } else {
        page->response->status = 404;
        WEB_HTML(html, "<h1>{card.gone}</h1>");
    }
    WEB_HTML(html, "</div></main>\n<template><h1>{card.gone}</h1></template>\n"
                   "</body>\n</html>\n");
}
