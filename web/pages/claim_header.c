/* SPDX-License-Identifier: Apache-2.0 */
#include "claim_header.h"

#include "../html/verdict_walk.h"
#include "basis.h"
#include "changes.h"
#include "parts.h"

/* A longer claim is set in smaller type. */
#define LARGE_LEN_MAX 130

/* The attributes tell the verifier whose site this claims to be. */
static void begin(struct web_page *page, const struct store_chain_verdict *lead)
{
    const struct assay_id *desk = web_visit_desk(page->visit);

    WEB_HTML(&page->html, "<header");
    if (desk != NULL) {
        WEB_HTML(&page->html, " data-desk='{}'", web_id(ASSAY_ID_TEAM, desk));
    }
    if (lead != NULL) {
        WEB_HTML(&page->html, " data-lead='{}'", web_item_address(&lead->item));
    }
    WEB_HTML(&page->html, ">");
}

static void write_topics(struct web_page *page,
                         const struct assay_text_list *topics)
{
    WEB_HTML(&page->html, "<p class='kicker'><b>{card.title}</b>");
    for (size_t i = 0; i < topics->count; i++) {
        struct assay_bytes topic = topics->items[i];
        if (page->room->is_static) {
            WEB_HTML(&page->html, " {}", web_name(topic));
        } else {
            WEB_HTML(&page->html, " <a href='{~}search/?topic={}'>{}</a>",
                     web_query(topic), web_name(topic));
        }
    }
    WEB_HTML(&page->html, "</p>\n");
}

/* The rating stands at the claim: beside the headline, it would deny that. */
static void write_lead(struct web_page *page,
                       const struct store_chain_verdict *lead)
{
    struct web_html *html = &page->html;

    if (lead->item.review.is_open) {
        WEB_HTML(html, "<p class='notice'><b>{}</b></p>\n",
                 WEB_SAY("verdict.review", web_day(lead->item.review.time_s)));
    }
    if (lead->verdict.headline.len > 0) {
        WEB_HTML(html, "<p class='headline' dir='auto' lang='{}'>{}</p>\n",
                 web_text(lead->verdict.lang),
                 web_text(lead->verdict.headline));
    }
    WEB_HTML(html, "<p class='said'>{}</p>\n",
             WEB_SAY("desk.leads", web_item_desk(page, &lead->item)));
}

/* Under a desk's name, readers would take the finding for that desk's. */
static void write_outside(struct web_page *page,
                          const struct store_chain *chain)
{
    const size_t count = web_lead_count_outside(page->visit, chain);
    const struct store_chain_verdict *first = NULL;

    if (count == 1 && web_verdict_teams(chain, 1, &first) == 1) {
        WEB_HTML(&page->html, "<p class='said'><b>{}</b></p>\n",
                 WEB_SAY("desk.another", web_item_desk(page, &first->item)));
    } else if (count > 1) {
        WEB_HTML(&page->html, "<p class='said'><b>{desk.others}</b></p>\n");
    }
}

static void write_facts(struct web_html *html, const struct store_chain *chain)
{
    const struct assay_claim *claim = &chain->claim;

    WEB_HTML(html, "<p class='said facts'>");
    if (claim->speaker.len > 0) {
        WEB_HTML(html, "<span>{claim.said-by} {}</span> ",
                 web_name(claim->speaker));
    }
    if (claim->said.len > 0) {
        WEB_HTML(html, "<span>{}</span> ", web_date(claim->said));
    }
    if (claim->place_count > 0) {
        WEB_HTML(html, "<span><a href='#said'>{claim.where}</a></span> ");
    }
    if (chain->as_of_s == STORE_NOW) {
        WEB_HTML(html, "<span class='tools'>"
                       "<a href='#check'>{check.short}</a></span>");
    }
    WEB_HTML(html, "</p>\n");
}

static void write_others(struct web_page *page, const struct store_chain *chain,
                         const struct store_chain_verdict *lead)
{
    static const char *const keys[] = {[WEB_DISAGREES] = "desk.disagrees",
                                       [WEB_IS_BASIS] = "desk.is-basis",
                                       [WEB_RATES] = "desk.rates",
                                       [WEB_AGREES] = "desk.agrees"};
    const struct web_others others = web_lead_others(chain, lead);
    struct web_html *html = &page->html;

    if (others.count == 0 || chain->state != STORE_STATE_RATED) {
        return;
    }
    WEB_HTML(html, "<ul class='desks'>");
    for (size_t i = 0; i < others.count; i++) {
        const struct store_chain_verdict *other = others.list[i];

        WEB_HTML(html, "<li><a href='#{}'>{}</a> ",
                 web_item_address(&other->item),
                 WEB_SAY(keys[web_lead_agreement(lead, other)],
                         web_item_desk(page, &other->item)));
        web_rating_badge(html, other->verdict.rating, other->item.word);
        /* Nothing else at the top says what is true. Without the label, the
         * rating would seem to be about the headline. */
        if (lead == NULL && other->verdict.headline.len > 0) {
            WEB_HTML(html,
                     "<p><small>{desk.why}</small> <bdi lang='{}'>{}</bdi></p>",
                     web_text(other->verdict.lang),
                     web_text(other->verdict.headline));
        }
        WEB_HTML(html, "</li>");
    }
    if (others.left_out > 0) {
        WEB_HTML(html, "<li>{desk.more}</li>");
    }
    WEB_HTML(html, "</ul>\n");
}

void web_claim_header_write(struct web_page *page,
                            const struct store_chain *chain)
{
    const struct store_chain_verdict *lead = chain->summary.lead;
    struct web_html *html = &page->html;

    begin(page, lead);
    write_topics(page, &chain->claim.topics);
    web_changes_write_at_top(page, chain);
    if (lead != NULL) {
        write_lead(page, lead);
    } else {
        write_outside(page, chain);
    }
    WEB_HTML(html, "<h1 dir='auto' class='{}' data-standing='{}'>",
             web_string(chain->claim.text.len > LARGE_LEN_MAX ? "long" : ""),
             web_string(assay_standing_name(chain->standing.standing)));
    web_part_title(page, chain, SIZE_MAX);
    WEB_HTML(html, "</h1>\n");
    write_facts(html, chain);
    write_others(page, chain, lead);
    web_basis_write_in_header(page, chain);
    WEB_HTML(html, "</header>\n");
}
