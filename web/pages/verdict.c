/* SPDX-License-Identifier: Apache-2.0 */
#include "verdict.h"

#include "../html/finding.h"
#include "basis.h"
#include "byline.h"
#include "changes.h"
#include "citations.h"
#include "objections.h"
#include "parts.h"
#include "reasons.h"
#include "store/presented/read.h"
#include "store/url/split.h"
#include "witnesses.h"

#define WORDING_LEN_MAX 240

static void write_notice(struct web_page *page, struct web_value heading,
                         struct assay_bytes text)
{
    WEB_HTML(&page->html,
             "<div class='notice'><b>{}</b>"
             "<p class='prose' dir='auto'>{}</p></div>\n",
             heading, web_text(text));
}

/* Why a verdict does not count, or may soon change. */
static void write_state(struct web_page *page,
                        const struct store_verdict *verdict)
{
    const struct store_verdict *next = verdict->next;
    const struct store_item *item = &verdict->item;
    if (item->is_retracted) {
        write_notice(page,
                     WEB_SAY("verdict.retracted", web_day(item->retracted_s)),
                     item->retract_reason);
    } else if (next != NULL || verdict->is_superseded) {
        WEB_HTML(&page->html,
                 "<p class='small'><a href='#{}'>{verdict.replaced}</a></p>",
                 web_id(ASSAY_ID_VERDICT, next != NULL
                                              ? &next->item.id
                                              : &verdict->superseded_by));
    } else if (item->review.is_open) {
        write_notice(page,
                     WEB_SAY("verdict.review", web_day(item->review.time_s)),
                     item->review.reason);
    } else if (verdict->original != NULL) {
        write_notice(page, web_word("verdict.stale", NULL), ASSAY_BYTES_NONE);
    } else if (!verdict->is_accepted) {
        write_notice(page, web_word("verdict.outside", NULL), ASSAY_BYTES_NONE);
    }
}

static void write_basis(struct web_page *page, const struct store_item *item)
{
    if (item->basis.state != ASSAY_BASIS_NONE) {
        WEB_HTML(
            &page->html, "<p class='small'>{}</p>",
            WEB_SAY(item->basis.is_repeat ? "verdict.repeats" : "verdict.rests",
                    web_item_basis_desk(page, item)));
    }
}

void web_verdict_write_statement(struct web_page *page,
                                 const struct store_statement *rated,
                                 struct store_difference difference)
{
    const struct assay_claim *claim = rated->claim;

    if (difference.of_text && claim->text.len > 0) {
        WEB_HTML(&page->html,
                 "<p class='small'>{verdict.wording} <a href='{~}claim/{}/'>"
                 "<bdi lang='{}'>{}</bdi></a></p>",
                 web_item_address(rated->item), web_text(claim->lang),
                 web_excerpt(claim->text, WORDING_LEN_MAX));
    }
    if (difference.of_speaker && claim->text.len > 0) {
        WEB_HTML(&page->html, "<p class='small'>");
        web_rater_write_speaker(&page->html, claim);
        web_rater_write_correction(&page->html, rated);
        WEB_HTML(&page->html, "</p>");
    }
}

/* The notes of approvals, and other desks that agree. */
static void write_endorsements(struct web_page *page,
                               const struct store_verdict *verdict)
{
    const struct store_replies *replies = &verdict->endorsements;
    for (size_t i = 0; i < replies->count; i++) {
        const struct store_reply *reply = &replies->list[i];
        if (store_item_is_live(&reply->item) &&
            (!reply->counts || reply->text.len > 0)) {
            WEB_HTML(&page->html, "<p class='small' data-record='{}'>{} {}</p>",
                     web_item_address(&reply->item),
                     WEB_SAY(reply->counts ? "verdict.note" : "verdict.agrees",
                             web_item_desk(page, &reply->item)),
                     web_name(reply->text));
        }
    }
    web_part_more(page, verdict->on->item, &replies->more);
}

/* The next version, if its words are there to compare. */
static const struct store_verdict *
comparable(const struct store_verdict *verdict)
{
    return verdict->next != NULL && verdict->next->item.body == STORE_BODY_HELD
               ? verdict->next
               : NULL;
}

/* An earlier version is not current anyway, and keeps all its words. */
static const struct assay_verdict *words_of(const struct store_verdict *verdict)
{
    return verdict->next == NULL ? store_words_of(verdict) : &verdict->verdict;
}

/* The desk has signed these words, so they stay for those who ask. */
static void write_outdated(struct web_page *page,
                           const struct store_check *check,
                           const struct store_verdict *verdict)
{
    const struct store_original *original = verdict->original;
    const struct assay_verdict *words = &verdict->verdict;

    if (!store_original_outdates(original)) {
        return;
    }
    WEB_HTML(&page->html, "<details><summary>{verdict.outdated}</summary>");
    if (original->is_headline_outdated) {
        WEB_HTML(
            &page->html,
            "<p class='small'>{versions.headline} <bdi lang='{}'>{}</bdi></p>",
            web_text(words->lang), web_text(words->headline));
    }
    if (original->is_rationale_outdated) {
        web_reasons_write(page, check, verdict);
    }
    WEB_HTML(&page->html, "</details>\n");
}

/* Only the headline of a verdict that counts looks like one. That of the
 * leading verdict is at the top of the page. */
static void write_headline(struct web_page *page,
                           const struct store_check *check,
                           const struct store_verdict *verdict)
{
    const struct assay_verdict *words = words_of(verdict);
    const struct store_verdict *next = comparable(verdict);

    if (words->headline.len == 0 || verdict == check->lead ||
        (next != NULL &&
         assay_bytes_equal(words->headline, next->verdict.headline))) {
        return;
    }
    if (verdict->counts) {
        WEB_HTML(&page->html,
                 "<h4 class='headline' dir='auto' lang='{}'>{}</h4>\n",
                 web_text(words->lang), web_text(words->headline));
    } else {
        WEB_HTML(&page->html,
                 "<p class='small'>{versions.headline} "
                 "<bdi lang='{}'>{}</bdi></p>\n",
                 web_text(words->lang), web_text(words->headline));
    }
}

/* Whether a names no record with a relation that b doesn't. */
static bool names_no_more(const struct assay_record *a,
                          const struct assay_record *b,
                          enum assay_relation relation)
{
    for (size_t i = 0; i < a->payload.about_count; i++) {
        const struct assay_about *about = &a->payload.about[i];

        if (about->relation == relation &&
            !assay_record_names(b, relation, &about->id)) {
            return false;
        }
    }
    return true;
}

/* True also without a next version. */
static bool names_others(const struct store_verdict *verdict,
                         const struct store_verdict *next,
                         enum assay_relation relation)
{
    const struct assay_record *own = &verdict->item.row->record;

    return next == NULL ||
           !names_no_more(own, &next->item.row->record, relation) ||
           !names_no_more(&next->item.row->record, own, relation);
}

/* An earlier version leaves out what the next one has kept. */
static void write_reasons(struct web_page *page,
                          const struct store_check *check,
                          const struct store_verdict *verdict)
{
    const struct assay_verdict *words = words_of(verdict);
    const struct store_verdict *next = comparable(verdict);

    if (words->rationale.data != NULL &&
        (next == NULL ||
         !assay_bytes_equal(words->rationale, next->verdict.rationale))) {
        web_reasons_write(page, check, verdict);
    }
    if (verdict->next == NULL) {
        write_outdated(page, check, verdict);
    }
    if (words->review_url.len > 0 &&
        (next == NULL ||
         !assay_bytes_equal(words->review_url, next->verdict.review_url))) {
        WEB_HTML(&page->html, "<p class='small'><a href='{}'>{}</a></p>",
                 web_url(words->review_url),
                 WEB_SAY("verdict.article",
                         web_text(store_url_site(words->review_url))));
    }
    if (names_others(verdict, next, ASSAY_REL_RESTS_ON)) {
        write_basis(page, &verdict->item);
    }
    web_verdict_write_statement(page, verdict->on->readable,
                                verdict->difference);
    write_endorsements(page, verdict);
    /* The tree of sources says what the current verdicts cite. */
    if (!verdict->counts && names_others(verdict, next, ASSAY_REL_CITES)) {
        web_citations_write(page, check, &verdict->item);
    }
}

/* The reasons and objections stand at the newest address. */
static void write_moved(struct web_page *page,
                        const struct store_verdict *verdict)
{
    WEB_HTML(&page->html,
             "<p class='small'><a href='#{}'>{verdict.moved}</a></p>"
             "<p class='small'>{}</p>",
             web_item_address(&verdict->moved_to->item),
             WEB_SAY("verdict.address", web_name(verdict->verdict.review_url)));
    write_endorsements(page, verdict);
}

/* Readers can compare the two versions. Objections stand at the newer one. */
static void write_mended(struct web_page *page, const struct store_check *check,
                         const struct store_verdict *verdict)
{
    WEB_HTML(&page->html,
             "<p class='small'><a href='#{}'>{verdict.mended}</a></p>",
             web_item_address(&verdict->moved_to->item));
    if (verdict->item.body == STORE_BODY_HELD) {
        write_headline(page, check, verdict);
        write_reasons(page, check, verdict);
    } else {
        WEB_HTML(&page->html, "<p><i>{text.gone}</i></p>");
    }
}

void web_verdict_write_stale(struct web_page *page,
                             const struct store_verdict *verdict)
{
    const struct store_source *stale = verdict->stale_source;

    if (stale != NULL) {
        WEB_HTML(&page->html, "<p class='notice'><b>{}</b></p>\n",
                 web_word("stale", store_doubt_name(stale->doubt)));
    }
}

static void write_contents(struct web_page *page,
                           const struct store_check *check,
                           const struct store_verdict *verdict)
{
    write_state(page, verdict);
    web_verdict_write_stale(page, verdict);
    if (verdict->concurrent_count > 0) {
        WEB_HTML(&page->html, "<p class='small'>{versions.concurrent}</p>");
    } else if (verdict->next == NULL && verdict->on->is_outdated &&
               verdict->on->state == STORE_STATE_REPLACED) {
        write_notice(page, web_word("verdict.earlier", NULL), ASSAY_BYTES_NONE);
    }
    if (verdict->item.body == STORE_BODY_HELD) {
        web_changes_write_in_verdict(page, verdict);
        write_headline(page, check, verdict);
        write_reasons(page, check, verdict);
    } else {
        WEB_HTML(&page->html, "<p><i>{text.gone}</i></p>");
    }
    web_objections_write(page, check, &verdict->objections);
}

void web_verdict_write(struct web_page *page, const struct store_check *check,
                       const struct store_verdict *verdict)
{
    struct web_html *html = &page->html;
    struct web_value id = web_item_address(&verdict->item);
    const struct store_verdict *later = verdict->moved_to;
    bool has_words = verdict->item.body == STORE_BODY_HELD;
    WEB_HTML(html, "<article id='{}' data-record='{}'", id, id);
    if (!verdict->counts) {
        WEB_HTML(html, " class='past{}'",
                 web_string(verdict->is_struck ? " struck" : ""));
    }
    WEB_HTML(html, "><h3>");
    web_part_desk(page, &verdict->item);
    if (has_words) {
        WEB_HTML(html, " ");
        web_rating_badge(html, verdict->verdict.rating, verdict->item.word);
    }
    WEB_HTML(html, "</h3>\n<p class='small'>");
    web_byline_write(page, verdict);
    WEB_HTML(html, "</p>\n");
    web_witnesses_write(page, &verdict->item);
    web_histories_write(page, verdict);
    if (later != NULL && later->item.publication.is_minor_edit) {
        write_mended(page, check, verdict);
    } else if (later != NULL) {
        write_moved(page, verdict);
    } else {
        write_contents(page, check, verdict);
    }
    WEB_HTML(html, "</article>\n");
}

void web_verdict_write_article(struct web_page *page,
                               const struct store_check *check)
{
    const struct store_verdict *verdict = check->article;
    const struct web_value id = web_item_address(&verdict->item);

    WEB_HTML(&page->html, "<article id='{}' data-record='{}'>", id, id);
    web_witnesses_write(page, &verdict->item);
    web_histories_write(page, verdict);
    if (!verdict->item.review.is_open) {
        write_state(page, verdict);
    }
    web_verdict_write_stale(page, verdict);
    web_basis_write_in_article(page, check);
    write_reasons(page, check, verdict);
    web_objections_write(page, check, &verdict->objections);
    WEB_HTML(&page->html, "</article>\n");
}
