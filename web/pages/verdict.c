/* SPDX-License-Identifier: Apache-2.0 */
#include "verdict.h"

#include "../html/finding.h"
#include "basis.h"
#include "byline.h"
#include "changes.h"
#include "citations.h"
#include "formats/url/split.h"
#include "objections.h"
#include "parts.h"
#include "present/json/chain.h"
#include "reasons.h"
#include "store/chain/original.h"
#include "store/fact_check/state.h"
#include "store/fact_check/wordings.h"
#include "versions.h"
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
                        const struct store_chain_verdict *verdict,
                        const struct store_chain_verdict *next)
{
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

bool web_verdict_is_of_joined(const struct web_verdict_walk *walk)
{
    return present_verdict_counts(walk->verdict) && !walk->verdict->applies &&
           !store_wordings_have(walk->whole, walk->chain);
}

static struct web_difference difference_of(const struct web_verdict_walk *walk,
                                           const struct web_verdict_walk *next)
{
    const struct assay_claim *claim = &walk->chain->claim;

    if (next->verdict != NULL) {
        return web_version_compare(claim, &next->chain->claim);
    }
    if (web_version_count_concurrent(walk) > 0) {
        return web_version_compare_concurrent(walk);
    }
    if (web_verdict_is_of_joined(walk)) {
        return (struct web_difference){true, true};
    }
    struct web_difference difference = web_version_compare(
        &store_state_readable(walk->chain)->claim, &walk->whole->claim);
    const struct assay_authority *author = walk->chain->item.validity.authority;

    /* A desk has corrected the speaker for its own verdict, too. */
    difference.of_speaker &=
        !store_wordings_have(walk->whole, walk->chain) ||
        walk->chain == walk->chain->current || author == NULL ||
        !assay_id_equal(&author->team,
                        &walk->verdict->item.validity.authority->team);
    return difference;
}

void web_verdict_write_statement(struct web_page *page,
                                 const struct store_chain *rated,
                                 struct web_difference difference)
{
    const struct assay_claim *claim = &rated->claim;

    if (difference.of_text && claim->text.len > 0) {
        WEB_HTML(&page->html,
                 "<p class='small'>{verdict.wording} <a href='{~}claim/{}/'>"
                 "<bdi lang='{}'>{}</bdi></a></p>",
                 web_item_address(&rated->item), web_text(claim->lang),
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
                               const struct web_verdict_walk *walk)
{
    const struct store_replies *replies = &walk->verdict->endorsements;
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
    web_part_more(page, walk->chain, &replies->more);
}

/* The next version, if its words are there to compare. */
static const struct store_chain_verdict *
comparable(const struct web_verdict_walk *after)
{
    return after->verdict != NULL &&
                   after->verdict->item.body == STORE_BODY_HELD
               ? after->verdict
               : NULL;
}

/* An earlier version is not current anyway, and keeps all its words. */
static const struct assay_verdict *
words_of(const struct web_verdict_walk *walk,
         const struct web_verdict_walk *after)
{
    return after->verdict == NULL ? store_words_of(walk->verdict)
                                  : &walk->verdict->verdict;
}

/* The desk has signed these words, so they stay for those who ask. */
static void write_outdated(struct web_page *page,
                           const struct web_verdict_walk *walk)
{
    const struct store_original *original = walk->verdict->original;
    const struct assay_verdict *verdict = &walk->verdict->verdict;

    if (!store_original_outdates(original)) {
        return;
    }
    WEB_HTML(&page->html, "<details><summary>{verdict.outdated}</summary>");
    if (original->is_headline_outdated) {
        WEB_HTML(
            &page->html,
            "<p class='small'>{versions.headline} <bdi lang='{}'>{}</bdi></p>",
            web_text(verdict->lang), web_text(verdict->headline));
    }
    if (original->is_rationale_outdated) {
        web_reasons_write(page, walk->whole, walk->verdict);
    }
    WEB_HTML(&page->html, "</details>\n");
}

/* Only the headline of a verdict that counts looks like one. That of the
 * leading verdict is at the top of the page. */
static void write_headline(struct web_page *page,
                           const struct web_verdict_walk *walk,
                           const struct web_verdict_walk *after)
{
    const struct assay_verdict *verdict = words_of(walk, after);
    const struct store_chain_verdict *next = comparable(after);

    if (verdict->headline.len == 0 ||
        walk->verdict == walk->whole->summary.lead ||
        (next != NULL &&
         assay_bytes_equal(verdict->headline, next->verdict.headline))) {
        return;
    }
    if (present_verdict_counts(walk->verdict)) {
        WEB_HTML(&page->html,
                 "<h4 class='headline' dir='auto' lang='{}'>{}</h4>\n",
                 web_text(verdict->lang), web_text(verdict->headline));
    } else {
        WEB_HTML(&page->html,
                 "<p class='small'>{versions.headline} "
                 "<bdi lang='{}'>{}</bdi></p>\n",
                 web_text(verdict->lang), web_text(verdict->headline));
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
static bool names_others(const struct store_chain_verdict *verdict,
                         const struct store_chain_verdict *next,
                         enum assay_relation relation)
{
    const struct assay_record *own = &verdict->item.row->record;

    return next == NULL ||
           !names_no_more(own, &next->item.row->record, relation) ||
           !names_no_more(&next->item.row->record, own, relation);
}

/* An earlier version leaves out what the next one has kept. */
static void write_reasons(struct web_page *page,
                          const struct web_verdict_walk *walk,
                          const struct web_verdict_walk *after)
{
    const struct assay_verdict *verdict = words_of(walk, after);
    const struct store_chain_verdict *next = comparable(after);

    if (verdict->rationale.data != NULL &&
        (next == NULL ||
         !assay_bytes_equal(verdict->rationale, next->verdict.rationale))) {
        web_reasons_write(page, walk->whole, walk->verdict);
    }
    if (after->verdict == NULL) {
        write_outdated(page, walk);
    }
    if (verdict->review_url.len > 0 &&
        (next == NULL ||
         !assay_bytes_equal(verdict->review_url, next->verdict.review_url))) {
        WEB_HTML(&page->html, "<p class='small'><a href='{}'>{}</a></p>",
                 web_url(verdict->review_url),
                 WEB_SAY("verdict.article",
                         web_text(fmt_url_site(verdict->review_url))));
    }
    if (names_others(walk->verdict, next, ASSAY_REL_RESTS_ON)) {
        write_basis(page, &walk->verdict->item);
    }
    web_verdict_write_statement(page, store_state_readable(walk->chain),
                                difference_of(walk, after));
    write_endorsements(page, walk);
    /* The tree of sources says what the current verdicts cite. */
    if (!present_verdict_counts(walk->verdict) &&
        names_others(walk->verdict, next, ASSAY_REL_CITES)) {
        web_citations_write(page, walk->whole, &walk->verdict->item);
    }
}

/* A desk must not get rid of an objection by blacking out a word. */
static void write_objections_to(struct web_page *page,
                                const struct store_chain *whole,
                                const struct store_chain_verdict *verdict)
{
    const struct assay_publication *own = &verdict->item.publication;

    for (size_t i = 0; own->is_copy && i < whole->version_count; i++) {
        const struct store_chain_verdict *other = whole->versions[i].verdict;

        if (other->item.is_blacked_out &&
            assay_id_equal(&other->item.publication.origin, &own->origin)) {
            web_objections_write(page, whole, &other->challenges);
        }
    }
    web_objections_write(page, whole, &verdict->challenges);
}

/* Nor by moving its article. */
static void write_objections(struct web_page *page,
                             const struct web_verdict_walk *walk)
{
    const struct store_version *version = walk->verdict->entry;
    const struct store_version *later;

    do {
        write_objections_to(page, walk->whole, version->verdict);
        later = version;
        version = store_version_moved_from(later);
    } while (version != NULL && version->moved_to == later);
}

/* The reasons and objections stand at the newest address. */
static void write_moved(struct web_page *page,
                        const struct web_verdict_walk *walk,
                        const struct store_chain_verdict *later)
{
    WEB_HTML(&page->html,
             "<p class='small'><a href='#{}'>{verdict.moved}</a></p>"
             "<p class='small'>{}</p>",
             web_item_address(&later->item),
             WEB_SAY("verdict.address",
                     web_name(walk->verdict->verdict.review_url)));
    write_endorsements(page, walk);
}

/* Readers can compare the two versions. Objections stand at the newer one. */
static void write_mended(struct web_page *page,
                         const struct web_verdict_walk *walk,
                         const struct web_verdict_walk *next,
                         const struct store_chain_verdict *later)
{
    WEB_HTML(&page->html,
             "<p class='small'><a href='#{}'>{verdict.mended}</a></p>",
             web_item_address(&later->item));
    if (walk->verdict->item.body == STORE_BODY_HELD) {
        write_headline(page, walk, next);
        write_reasons(page, walk, next);
    } else {
        WEB_HTML(&page->html, "<p><i>{text.gone}</i></p>");
    }
}

static void write_stale(struct web_page *page,
                        const struct store_chain_verdict *verdict)
{
    const struct store_chain_source *stale = verdict->stale_source;

    if (stale != NULL) {
        WEB_HTML(&page->html, "<p class='notice'><b>{}</b></p>\n",
                 web_word("stale", store_doubt_name(stale->doubt)));
    }
}

static void write_contents(struct web_page *page,
                           const struct web_verdict_walk *walk,
                           const struct web_verdict_walk *next)
{
    write_state(page, walk->verdict, next->verdict);
    write_stale(page, walk->verdict);
    if (web_version_count_concurrent(walk) > 0) {
        WEB_HTML(&page->html, "<p class='small'>{versions.concurrent}</p>");
    } else if (next->verdict == NULL && walk->chain->is_outdated &&
               walk->chain->state == STORE_STATE_REPLACED) {
        write_notice(page, web_word("verdict.earlier", NULL), ASSAY_BYTES_NONE);
    }
    if (walk->verdict->item.body == STORE_BODY_HELD) {
        web_changes_write_in_verdict(page, walk->verdict);
        write_headline(page, walk, next);
        write_reasons(page, walk, next);
    } else {
        WEB_HTML(&page->html, "<p><i>{text.gone}</i></p>");
    }
    write_objections(page, walk);
}

static bool is_struck(const struct web_verdict_walk *walk,
                      const struct store_chain_verdict *next)
{
    const struct store_item *item = &walk->verdict->item;

    return item->is_retracted || walk->verdict->entry->is_changed ||
           (next != NULL && next->item.rating != 0 &&
            next->item.rating != item->rating);
}

void web_verdict_write(struct web_page *page,
                       const struct web_verdict_walk *walk)
{
    struct web_html *html = &page->html;
    const struct store_chain_verdict *verdict = walk->verdict;
    struct web_value id = web_item_address(&verdict->item);
    const struct store_version *later = verdict->entry->moved_to;
    const struct web_verdict_walk next = web_version_next(walk);
    bool has_words = verdict->item.body == STORE_BODY_HELD;
    WEB_HTML(html, "<article id='{}' data-record='{}'", id, id);
    if (!present_verdict_counts(verdict)) {
        WEB_HTML(html, " class='past{}'",
                 web_string(is_struck(walk, next.verdict) ? " struck" : ""));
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
    if (later != NULL && later->verdict->item.publication.is_minor_edit) {
        write_mended(page, walk, &next, later->verdict);
    } else if (later != NULL) {
        write_moved(page, walk, later->verdict);
    } else {
        write_contents(page, walk, &next);
    }
    WEB_HTML(html, "</article>\n");
}

void web_verdict_write_article(struct web_page *page,
                               const struct web_verdict_walk *walk)
{
    const struct store_chain_verdict *verdict = walk->verdict;
    const struct web_value id = web_item_address(&verdict->item);
    const struct web_verdict_walk none = {.whole = walk->whole};

    WEB_HTML(&page->html, "<article id='{}' data-record='{}'>", id, id);
    web_witnesses_write(page, &verdict->item);
    web_histories_write(page, verdict);
    if (!verdict->item.review.is_open) {
        write_state(page, verdict, NULL);
    }
    write_stale(page, verdict);
    web_basis_write_in_article(page, walk->whole);
    write_reasons(page, walk, &none);
    write_objections(page, walk);
    WEB_HTML(&page->html, "</article>\n");
}
