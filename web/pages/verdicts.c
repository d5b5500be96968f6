/* SPDX-License-Identifier: Apache-2.0 */
#include "verdicts.h"

#include "../html/finding.h"
#include "../html/verdict_walk.h"
#include "../json/chain.h"
#include "changes.h"
#include "citations.h"
#include "formats/url/split.h"
#include "objections.h"
#include "parts.h"
#include "protocol/reading/ascii.h"
#include "reasons.h"
#include "related.h"
#include "versions.h"
#include "witnesses.h"

#define WORDING_LEN_MAX 240

static void write_approvals(struct web_page *page,
                            const struct store_chain_verdict *verdict)
{
    size_t named_count = 0;
    if (verdict->signoffs_count == 0) {
        return;
    }
    WEB_HTML(&page->html, " · {}",
             WEB_SAY("verdict.approved", web_count(verdict->signoffs_count)));
    for (size_t i = 0; i < verdict->endorsements.count; i++) {
        const struct store_reply *approval = &verdict->endorsements.list[i];
        if (approval->counts && approval->item.member_name.len > 0) {
            WEB_HTML(&page->html, "{}{}",
                     web_string(named_count++ == 0 ? " (" : ", "),
                     web_name(approval->item.member_name));
        }
    }
    WEB_HTML(&page->html, "{}", web_string(named_count > 0 ? ")" : ""));
}

static void write_drafter(struct web_page *page, const struct store_item *draft)
{
    if (draft == NULL) {
        return;
    }
    WEB_HTML(&page->html, " · {}",
             draft->member_name.len > 0
                 ? WEB_SAY("verdict.drafted-name", web_name(draft->member_name))
                 : web_word("verdict.drafted",
                            assay_role_name(draft->validity.authority->role)));
}

static void write_byline(struct web_page *page,
                         const struct store_chain_verdict *verdict)
{
    struct web_html *html = &page->html;
    const struct store_item *item = &verdict->item;
    const struct store_chain_verdict *credit = store_chain_credit(verdict);
    const struct store_item *author = &credit->item;
    WEB_HTML(html, "<p class='small'>");
    const char *rating = assay_rating_name(verdict->verdict.rating);
    if (item->word.len > 0 && !assay_ascii_is(item->word, rating)) {
        WEB_HTML(html, "{} · ",
                 WEB_SAY("verdict.means", web_word("rated", rating)));
    }
    WEB_HTML(html, "{} · {}", web_verdict_date(verdict),
             author->member_name.len > 0
                 ? WEB_SAY("verdict.by-name", web_name(author->member_name))
                 : web_word("verdict.by",
                            assay_role_name(author->validity.authority->role)));
    write_drafter(page, verdict->draft);
    write_approvals(page, credit);
    if (verdict->verdict.published.len > 0) {
        const struct store_item *dated =
            item->publication.is_minor_edit ? author : item;

        WEB_HTML(html, " · {}",
                 WEB_SAY("verdict.signed",
                         web_day(dated->row->record.payload.time_s)));
    }
    WEB_HTML(html, "</p>\n");
}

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
    } else if (assay_basis_has_changed(&item->basis)) {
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
                    web_desk_name(page, item->basis_team_name)));
    }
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
    return (struct web_difference){
        .of_text = web_version_compare(claim, &walk->whole->claim).of_text};
}

/* For which words and speaker a verdict was given, where that is in doubt. */
static void write_statement(struct web_page *page,
                            const struct web_verdict_walk *walk,
                            const struct web_verdict_walk *next)
{
    const struct assay_claim *claim = &walk->chain->claim;
    const struct web_difference difference = difference_of(walk, next);

    if (difference.of_text) {
        WEB_HTML(&page->html,
                 "<p class='small'>{verdict.wording} <a href='{~}claim/{}/'>"
                 "<bdi lang='{}'>{}</bdi></a></p>",
                 web_item_address(&walk->chain->item), web_text(claim->lang),
                 web_excerpt(claim->text, WORDING_LEN_MAX));
    }
    if (difference.of_speaker) {
        web_version_write_speaker(page, claim);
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

/* Only the headline of a verdict that counts looks like one. That of the
 * leading verdict is at the top of the page. */
static void write_headline(struct web_page *page,
                           const struct web_verdict_walk *walk)
{
    const struct assay_verdict *verdict = &walk->verdict->verdict;

    if (verdict->headline.len == 0 || walk->verdict == walk->first) {
        return;
    }
    if (web_verdict_counts(walk->verdict)) {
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
    const struct assay_verdict *verdict = &walk->verdict->verdict;
    const struct store_chain_verdict *next =
        after->verdict != NULL && after->verdict->item.body == STORE_BODY_HELD
            ? after->verdict
            : NULL;

    if (next == NULL ||
        !assay_bytes_equal(verdict->headline, next->verdict.headline)) {
        write_headline(page, walk);
    }
    if (next == NULL ||
        !assay_bytes_equal(verdict->rationale, next->verdict.rationale)) {
        web_reasons_write(page, walk->whole, walk->verdict);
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
    write_statement(page, walk, after);
    write_endorsements(page, walk);
    /* The tree of sources says what the current verdicts cite. */
    if (!web_verdict_counts(walk->verdict) &&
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

    for (size_t at = 0; own->is_copy && at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);

        for (size_t i = 0; i < chain->verdict_count; i++) {
            const struct store_chain_verdict *other = &chain->verdicts[i];

            if (other->item.is_blacked_out &&
                assay_id_equal(&other->item.publication.origin, &own->origin)) {
                web_objections_write(page, whole, &other->challenges);
            }
        }
    }
    web_objections_write(page, whole, &verdict->challenges);
}

/* Nor by moving its article. */
static void write_objections(struct web_page *page,
                             const struct web_verdict_walk *walk)
{
    const struct store_chain_verdict *version = walk->verdict;
    const struct store_chain_verdict *later;

    do {
        write_objections_to(page, walk->whole, version);
        later = version;
        version = store_history_moved_from(walk->whole, later);
    } while (version != NULL &&
             store_history_moved_to(walk->whole, version) == later);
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
        write_reasons(page, walk, next);
    } else {
        WEB_HTML(&page->html, "<p><i>{text.gone}</i></p>");
    }
}

static void write_contents(struct web_page *page,
                           const struct web_verdict_walk *walk,
                           const struct web_verdict_walk *next)
{
    const struct store_chain_source *stale = walk->verdict->stale_source;

    write_state(page, walk->verdict, next->verdict);
    if (stale != NULL) {
        WEB_HTML(&page->html, "<p class='notice'><b>{}</b></p>\n",
                 web_word("stale", store_doubt_name(stale->doubt)));
    }
    if (web_version_count_concurrent(walk) > 0) {
        WEB_HTML(&page->html, "<p class='small'>{versions.concurrent}</p>");
    } else if (next->verdict == NULL && walk->chain->is_outdated &&
               walk->chain->state == STORE_STATE_REPLACED) {
        write_notice(page, web_word("verdict.earlier", NULL), ASSAY_BYTES_NONE);
    }
    if (walk->verdict->item.body == STORE_BODY_HELD) {
        web_changes_write_in_verdict(page, walk->whole, walk->verdict);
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

    return item->is_retracted ||
           store_history_is_changed(walk->whole, walk->verdict) ||
           (next != NULL && next->item.rating != 0 &&
            next->item.rating != item->rating);
}

static void write_verdict(struct web_page *page,
                          const struct web_verdict_walk *walk)
{
    struct web_html *html = &page->html;
    const struct store_chain_verdict *verdict = walk->verdict;
    struct web_value id = web_item_address(&verdict->item);
    const struct store_chain_verdict *later =
        store_history_moved_to(walk->whole, verdict);
    const struct web_verdict_walk next = web_version_next(walk);
    bool has_words = verdict->item.body == STORE_BODY_HELD;
    WEB_HTML(html, "<article id='{}' data-record='{}'", id, id);
    if (!web_verdict_counts(verdict)) {
        WEB_HTML(html, " class='past{}'",
                 web_string(is_struck(walk, next.verdict) ? " struck" : ""));
    }
    WEB_HTML(html, "><h3>");
    web_part_desk(page, &verdict->item);
    if (has_words) {
        WEB_HTML(html, " ");
        web_rating_badge(html, verdict->verdict.rating, verdict->item.word);
    }
    WEB_HTML(html, "</h3>\n");
    write_byline(page, verdict);
    web_witnesses_write(page, &verdict->item);
    web_histories_write(page, verdict);
    if (later != NULL && later->item.publication.is_minor_edit) {
        write_mended(page, walk, &next, later);
    } else if (later != NULL) {
        write_moved(page, walk, later);
    } else {
        write_contents(page, walk, &next);
    }
    WEB_HTML(html, "</article>\n");
}

static void write_reported_check(struct web_page *page,
                                 const struct store_chain_source *source)
{
    const struct assay_desk_check *check = &source->source.check;
    struct web_value id = web_item_address(&source->item);
    WEB_HTML(
        &page->html,
        "<div class='objection' data-record='{}'><b><a href='#{}'>{}</a></b>",
        id, id,
        WEB_SAY("source.check", web_name(check->desk), web_text(check->word)));
    if (check->date.len > 0) {
        WEB_HTML(&page->html, " <small>{}</small>", web_date(check->date));
    }
    WEB_HTML(&page->html, "<p class='small'>{}</p></div>\n",
             WEB_SAY("source.unsigned", web_item_desk(page, &source->item)));
}

/* The checks by other desks that sources report. */
static void write_reported_checks(struct web_page *page,
                                  const struct store_chain *whole)
{
    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);
        for (size_t i = 0; i < chain->source_count; i++) {
            if (chain->sources[i].is_check) {
                write_reported_check(page, &chain->sources[i]);
            }
        }
    }
}

static void write_earlier(struct web_page *page,
                          const struct store_chain *whole, bool is_open)
{
    struct web_verdict_walk walk = {.whole = whole};

    WEB_HTML(&page->html,
             "<details{}><summary>{versions.verdicts}</summary>"
             "<p class='small'>{versions.differences}</p>\n",
             web_string(is_open ? " open" : ""));
    while (web_verdict_next(&walk)) {
        if (!web_verdict_counts(walk.verdict) &&
            web_version_is_earlier(&walk)) {
            write_verdict(page, &walk);
        }
    }
    WEB_HTML(&page->html, "</details>\n");
}

void web_verdicts_write(struct web_page *page, const struct store_chain *whole)
{
    struct web_html *html = &page->html;
    const struct assay_joint *joint = &whole->joint;
    struct web_verdict_walk walk = {.whole = whole,
                                    .first = whole->summary.lead};
    if (joint->standing == ASSAY_STANDING_NONE) {
        WEB_HTML(html, "<h2>{claim.found-none}</h2><p>{}</p>\n",
                 web_finding_unrated(whole));
    } else if (joint->repeat_count > 0) {
        WEB_HTML(html, "<h2>{}, {}</h2>\n",
                 WEB_SAY("claim.checks", web_count(joint->check_count)),
                 WEB_SAY("claim.repeats", web_count(joint->repeat_count)));
    } else {
        WEB_HTML(html, "<h2>{}</h2>\n",
                 WEB_SAY("claim.found", web_count(joint->team_count)));
    }
    WEB_HTML(html, "<div class='verdicts'>");
    while (web_verdict_next(&walk)) {
        if (web_verdict_counts(walk.verdict)) {
            write_verdict(page, &walk);
        }
    }
    WEB_HTML(html, "</div>\n");
    for (size_t i = 0; i <= whole->joined_count; i++) {
        const struct store_chain *chain = store_chain_at(whole, i);
        web_part_more(page, chain, &chain->verdict_more);
    }
    write_reported_checks(page, whole);
    web_related_write_parts(page, whole);
}

void web_verdicts_write_past(struct web_page *page,
                             const struct store_chain *whole)
{
    struct web_verdict_walk walk = {.whole = whole};
    struct web_section section = web_section_begin(page, "claim.past", NULL);
    bool has_earlier = false;
    bool has_two_histories = false; /* No fold may hide that warning. */

    while (web_verdict_next(&walk)) {
        if (web_verdict_counts(walk.verdict)) {
            continue;
        }
        if (web_version_is_earlier(&walk)) {
            has_earlier = true;
            has_two_histories |= walk.verdict->other_history != NULL;
        } else {
            write_verdict(page, &walk);
        }
    }
    if (has_earlier) {
        write_earlier(page, whole, has_two_histories);
    }
    web_section_end(page, &section);
}
