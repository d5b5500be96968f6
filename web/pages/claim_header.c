/* SPDX-License-Identifier: Apache-2.0 */
#include "claim_header.h"

#include "basis.h"
#include "byline.h"
#include "changes.h"
#include "claim_notices.h"
#include "parts.h"
#include "store/chain/original.h"
#include "verdict.h"

/* A longer claim is set in smaller type. */
#define LARGE_LEN_MAX 130

/* The attributes tell the verifier whose site this claims to be. */
static void begin(struct web_page *page, const struct store_verdict *lead)
{
    const struct assay_id *desk = present_visit_desk(page->visit);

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

static void write_review(struct web_page *page,
                         const struct assay_review *review)
{
    if (review->is_open) {
        WEB_HTML(&page->html, "<div class='notice'><b>{}</b>",
                 WEB_SAY("verdict.review", web_day(review->time_s)));
        web_part_prose(page, review->reason);
        WEB_HTML(&page->html, "</div>\n");
    }
}

static void write_headline(struct web_html *html,
                           const struct assay_verdict *verdict)
{
    if (verdict->headline.len > 0) {
        WEB_HTML(html, "<p class='headline' dir='auto' lang='{}'>{}</p>\n",
                 web_text(verdict->lang), web_text(verdict->headline));
    }
}

/* Under a desk's name, readers would take any finding for that desk's. own is
 * the article or the leading verdict, if there is one. */
static void write_rater(struct web_page *page, const struct store_check *check,
                        const struct store_verdict *own)
{
    if (check->is_outside && check->desks.count == 1) {
        WEB_HTML(&page->html, "<p class='said'><b>{}</b></p>\n",
                 WEB_SAY("desk.another",
                         web_item_desk(page, &check->desks.list[0]->item)));
    } else if (check->is_outside) {
        WEB_HTML(&page->html, "<p class='said'><b>{desk.others}</b></p>\n");
    } else if (own != NULL) {
        WEB_HTML(&page->html, "<p class='said'>{}</p>\n",
                 WEB_SAY("desk.leads", web_item_desk(page, &own->item)));
    }
}

static void write_claim(struct web_page *page, const struct store_check *check)
{
    const struct assay_claim *claim = check->claim;
    struct web_html *html = &page->html;

    WEB_HTML(
        html, "<h1 dir='auto' class='{}' data-standing='{}'>",
        web_string(claim->text.len > LARGE_LEN_MAX ? "long" : ""),
        web_string(assay_standing_name(check->statements->standing.standing)));
    /* The line above or the list below names the desks. */
    web_part_rated(page, check, false, SIZE_MAX);
    WEB_HTML(html, "</h1>\n<p class='said facts'>");
    if (claim->speaker.len > 0) {
        WEB_HTML(html, "<span>{claim.said-by} {}", web_name(claim->speaker));
        web_rater_write_correction(html, check->statements);
        WEB_HTML(html, "</span> ");
    }
    if (claim->said.len > 0) {
        WEB_HTML(html, "<span>{}</span> ", web_date(claim->said));
    }
    if (claim->place_count > 0) {
        WEB_HTML(html, "<span><a href='#said'>{claim.where}</a></span>");
    }
    if (check->lead != NULL) {
        web_rater_write_other_speaker(html, check->lead);
    }
    WEB_HTML(html, "</p>");
}

static void write_byline(struct web_page *page, const struct store_check *check,
                         const struct store_verdict *article)
{
    struct web_html *html = &page->html;

    WEB_HTML(html, "<p class='said facts'>");
    if (article != NULL) {
        const struct assay_id *team = &article->item.validity.authority->team;

        WEB_HTML(html, "<span>");
        web_byline_write(page, article);
        WEB_HTML(html, "</span> ");
        if (present_visit_shows_team(page->visit, team)) {
            WEB_HTML(html, "<a href='{~}team/{}/'>{team.about}</a> ",
                     web_id(ASSAY_ID_TEAM, team));
        }
    }
    if (check->as_of_s == STORE_NOW) {
        WEB_HTML(html, "<span class='tools'>"
                       "<a href='#check'>{check.short}</a></span>");
    }
    WEB_HTML(html, "</p>\n");
}

/* Where no verdict is the page's own, nothing else at the top says what is
 * true. Without the label, the rating would seem to be about the headline. */
static void write_other(struct web_page *page, const struct store_other *other,
                        bool has_own)
{
    const struct store_verdict *verdict = other->verdict;
    struct web_html *html = &page->html;

    WEB_HTML(html, "<li><a href='#{}'>", web_item_address(&verdict->item));
    web_finding_other(html, page->visit, other);
    WEB_HTML(html, "</a> ");
    web_rating_badge(html, verdict->verdict.rating, verdict->item.word);
    if (other->agreement == STORE_DIFFERS) {
        web_verdict_write_statement(page, verdict->on->readable,
                                    (struct store_difference){true, true});
    } else {
        web_rater_write_other_speaker(html, verdict);
        if (!has_own && store_words_of(verdict)->headline.len > 0) {
            WEB_HTML(html,
                     "<p><small>{desk.why}</small> <bdi lang='{}'>{}</bdi></p>",
                     web_text(verdict->verdict.lang),
                     web_text(verdict->verdict.headline));
        }
    }
    WEB_HTML(html, "</li>");
}

static void write_others(struct web_page *page, const struct store_check *check,
                         bool has_own)
{
    const struct store_others *others = &check->others;

    if (others->count == 0 || check->state != STORE_STATE_RATED) {
        return;
    }
    WEB_HTML(&page->html, "<ul class='desks' id='ratings'>");
    for (size_t i = 0; i < others->count; i++) {
        write_other(page, &others->list[i], has_own);
    }
    if (others->left_out > 0) {
        WEB_HTML(&page->html, "<li>{desk.more}</li>");
    }
    WEB_HTML(&page->html, "</ul>\n");
}

/* The rating stands in a frame with the claim: beside the headline, it would
 * deny that. */
void web_claim_header_write(struct web_page *page,
                            const struct store_check *check)
{
    const struct store_verdict *lead = check->lead;
    const struct store_verdict *article = check->article;
    const struct store_verdict *own = article != NULL ? article : lead;
    struct web_html *html = &page->html;

    begin(page, lead);
    write_topics(page, &check->claim->topics);
    if (own != NULL) {
        write_review(page, &own->item.review);
        write_headline(html, store_words_of(own));
        WEB_HTML(html, "<div class='rated'>");
    } else {
        WEB_HTML(html, "<div>");
    }
    write_rater(page, check, own);
    write_claim(page, check);
    WEB_HTML(html, "</div>\n");
    write_byline(page, check, article);
    web_changes_write_at_top(page, check);
    web_claim_notices_write_edits(page, check);
    write_others(page, check, own != NULL);
    web_basis_write_in_header(page, check);
    WEB_HTML(html, "</header>\n");
}
