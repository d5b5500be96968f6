/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Where the site's desk has no single rating, a finding sums up the verdicts,
 * also those that their desks have extended from joined claims. Each desk
 * counts once, and one that only repeats another counted check adds nothing.
 *
 * - "3 desks: false": the checks agree.
 * - "3 desks: misleading to false": they differ in degree.
 * - "Desks differ": they differ in more than degree.
 * - "One desk ...": one desk made all the checks, and they differ. They are
 *   "contradicting" if one is true or mostly true, and another misleading,
 *   mostly false or false.
 *
 * Without a verdict that counts, the words name the check's state (check_state
 * in docs/engineers/json.md).
 *
 * Titles, previews, lists, feeds and cards have the rating of the site's desk,
 * and name a desk that disagrees. If a verdict that it has borrowed from a
 * partner has changed, the partner's current rating stands beside it, never as
 * the desk's own, and the check never leads the front page.
 *
 * If a desk has two versions with different ratings, no list, Atom feed, card
 * or search gives either as its finding, and the page has no ClaimReview.
 * Exports of verdicts have both until the desk has chosen.
 *
 * If one verdict is retracted while another counts, lists, feeds and cards say
 * "Another rating was taken back".
 */
#include "finding.h"

#include "formats/quote/cut.h"
#include "present/json/chain.h"
#include "protocol/reading/ascii.h"
#include "store/chain/original.h"
#include "store/fact_check/notice.h"
#include "store/fact_check/wordings.h"
#include "verdict_walk.h"

/* More than any preview shows. */
#define TITLE_LEN_MAX 400

const char *web_finding_sign(const struct web_finding *finding)
{
    if (finding->state != STORE_STATE_RATED) {
        return "open";
    }
    if (finding->standing == ASSAY_STANDING_CONTESTED) {
        return "differ";
    }
    if (finding->rating == ASSAY_RATING_MIXED ||
        finding->rating == ASSAY_RATING_MISLEADING) {
        return assay_rating_name(finding->rating);
    }
    static const char *const sides[] = {"false", "open", "true"};
    return sides[assay_rating_side(finding->rating) + 1];
}

/* Keeps the desks with the smallest ids. */
static void add_desk(struct web_finding *finding, const struct store_item *item)
{
    for (size_t i = 0; i < finding->desk_count; i++) {
        const struct store_item *listed = finding->desks[i];
        const int order = assay_id_compare(&item->validity.authority->team,
                                           &listed->validity.authority->team);

        if (order == 0) {
            return;
        }
        if (order < 0) {
            finding->desks[i] = item;
            item = listed;
        }
    }
    if (finding->desk_count <= WEB_FINDING_DESKS_MAX) {
        finding->desks[finding->desk_count++] = item;
    }
}

static void sum_up(struct web_finding *finding, const struct store_chain *whole)
{
    const struct assay_joint *joint = &whole->summary.applied;
    struct web_verdict_walk walk = {.whole = whole};

    finding->standing = joint->standing;
    finding->summary = assay_joint_summary(joint);
    while (finding->state == STORE_STATE_RATED &&
           web_verdict_next_current(&walk)) {
        if (walk.verdict->part == ASSAY_PART_CHECK && finding->word.len == 0) {
            finding->word = walk.verdict->item.word;
        }
        add_desk(finding, &walk.verdict->item);
    }
    for (enum assay_rating r = ASSAY_RATING_TRUE; r <= ASSAY_RATING_COUNT;
         r++) {
        if (joint->ratings[r] > 0) {
            finding->rating = finding->rating == 0 ? r : finding->rating;
            finding->last_rating = r;
        }
    }
    if (store_state_is_lost(whole)) {
        /* "Verdict retracted" must not seem to be about another desk's. */
        finding->is_named = web_verdict_next_current(&walk);
    } else {
        finding->is_named = finding->desk_count > 0 &&
                            joint->standing != ASSAY_STANDING_CONTESTED;
    }
}

static bool is_alone(struct present_visit *visit,
                     const struct web_verdict_walk *lead)
{
    const struct assay_id *desk = present_visit_desk(visit);
    struct web_verdict_walk walk = {.whole = lead->whole};

    if (desk == NULL ||
        !assay_id_equal(desk, &lead->verdict->item.validity.authority->team)) {
        return false;
    }
    while (web_verdict_next(&walk)) {
        if (present_verdict_counts(walk.verdict) &&
            !web_verdicts_share_team(walk.verdict, lead->verdict)) {
            return false;
        }
    }
    return true;
}

static const char *how_contested(const struct web_finding *finding)
{
    if (finding->summary.desk_count > 1) {
        return "contested";
    }
    return finding->summary.contradicts ? "contradictory" : "unsettled";
}

static bool has_quotation_mark(struct assay_bytes text)
{
    static const char *const marks[] = {"\"", "“", "”", "„",
                                        "«",  "»", "‘", "「"};

    for (size_t i = 0; i < sizeof(marks) / sizeof(marks[0]); i++) {
        if (assay_ascii_find(text, 0, marks[i]) < text.len) {
            return true;
        }
    }
    return text.data[0] == '\'';
}

static bool contains(struct assay_bytes text, struct assay_bytes words)
{
    for (size_t at = 0; at + words.len <= text.len; at++) {
        if (memcmp(text.data + at, words.data, words.len) == 0 &&
            !fmt_quote_is_cut(text, (struct fmt_range){at, at + words.len})) {
            return true;
        }
    }
    return false;
}

struct web_finding web_finding_of(struct present_visit *visit,
                                  const struct store_chain *chain)
{
    struct web_finding finding = {.state = chain->state,
                                  .lacks_text = store_state_lacks_text(chain),
                                  .lead = web_rater_lead(visit, chain),
                                  .visit = visit};
    const struct store_chain_verdict *lead = finding.lead.verdict;

    if (lead == NULL) {
        sum_up(&finding, chain);
    } else {
        finding.state = STORE_STATE_RATED;
        finding.standing = ASSAY_STANDING_SINGLE;
        finding.rating = lead->verdict.rating;
        finding.word = lead->item.word;
        finding.is_named = !is_alone(visit, &finding.lead);
        add_desk(&finding, &lead->item);
    }
    const struct web_others others = web_lead_others(chain, lead);

    if (finding.is_named && finding.desk_count > 0 && others.count > 0 &&
        others.list[0].agreement <= WEB_DIFFERS) {
        finding.dissent = others.list[0];
    }
    return finding;
}

void web_finding_desks(struct web_html *html, const struct web_finding *finding)
{
    if (finding->is_named && finding->desk_count == 0) {
        WEB_HTML(html, "{}", web_rater_own_name(html, finding->visit));
    }
    for (size_t i = 0; i < finding->desk_count; i++) {
        WEB_HTML(html, "{}{}", web_string(i > 0 ? ", " : ""),
                 i < WEB_FINDING_DESKS_MAX
                     ? web_rater_name(html, finding->visit, finding->desks[i])
                     : web_string("…"));
    }
}

void web_finding_by(struct web_html *html, const struct web_finding *finding)
{
    if (finding->is_named) {
        WEB_HTML(html, " (");
        web_finding_desks(html, finding);
        WEB_HTML(html, ")");
    }
}

void web_finding_words(struct web_html *html, const struct web_finding *finding)
{
    const char *rating = assay_rating_name(finding->rating);
    if (finding->lacks_text) {
        WEB_HTML(html, "{finding.unavailable}");
    } else if (finding->state != STORE_STATE_RATED) {
        WEB_HTML(html, "{}",
                 web_word("finding", store_state_name(finding->state)));
    } else if (finding->standing == ASSAY_STANDING_CONTESTED) {
        WEB_HTML(html, "{}", web_word("finding", how_contested(finding)));
    } else if (finding->standing == ASSAY_STANDING_SINGLE) {
        WEB_HTML(html, "{}",
                 finding->word.len > 0 ? web_text(finding->word)
                                       : web_word("rating", rating));
    } else {
        WEB_HTML(html, "{}",
                 WEB_SAY("finding.agreed",
                         web_count(finding->summary.desk_count),
                         web_word("rated", rating)));
        if (finding->last_rating != finding->rating) {
            WEB_HTML(
                html, " {finding.to} {}",
                web_word("rated", assay_rating_name(finding->last_rating)));
        }
    }
}

struct web_value web_finding_unrated(const struct store_chain *whole)
{
    if (store_state_lacks_text(whole)) {
        return web_word("text.gone", NULL);
    }
    return web_word(
        whole->has_rated_parts ? "claim.in-parts" : "claim.unchecked", NULL);
}

void web_finding_dissent(struct web_html *html,
                         const struct web_finding *finding)
{
    const struct web_other *other = &finding->dissent;

    WEB_HTML(
        html, "{}",
        WEB_SAY(web_lead_key(finding->lead.whole, other),
                web_rater_name(html, finding->visit, &other->verdict->item)));
}

bool web_claim_needs_quotes(const struct store_chain *chain)
{
    const struct assay_claim *claim = &chain->claim;
    struct assay_bytes words = claim->text;

    if (words.len > 0 && words.data[words.len - 1] == '.') {
        words.len--;
    }
    for (size_t i = 0; words.len > 0 && i < claim->place_count; i++) {
        const struct assay_place *place = &claim->places[i];

        if (i < chain->place_count &&
            !store_place_is_as_shown(&chain->places[i])) {
            continue;
        }
        if (contains(place->exact, words) ||
            contains(place->text_quote.exact, words)) {
            return !has_quotation_mark(words);
        }
    }
    return false;
}

static void write_claim(struct web_html *html, const struct store_chain *chain,
                        size_t len_max)
{
    const struct assay_claim *claim = &chain->claim;
    const char *key = web_claim_needs_quotes(chain) ? "quoted" : "paraphrased";

    WEB_HTML(html, "{}",
             claim->text.len > 0
                 ? WEB_SAY(key, web_excerpt(claim->text, len_max))
                 : web_word("text.gone", NULL));
}

const struct store_chain_verdict *
web_finding_verdict(struct present_visit *visit,
                    const struct store_chain *chain)
{
    struct web_verdict_walk walk = web_rater_lead(visit, chain);

    if (walk.verdict != NULL) {
        return walk.verdict;
    }
    if (store_state_is_lost(chain) || web_finding_is_disputed(chain)) {
        return NULL;
    }
    return web_verdict_next_current(&walk) ? walk.verdict : NULL;
}

const struct store_chain_verdict *
web_finding_headline(struct present_visit *visit,
                     const struct store_chain *chain)
{
    const struct store_chain_verdict *of = web_finding_verdict(visit, chain);
    const bool is_rated = chain->state == STORE_STATE_RATED ||
                          web_rater_lead(visit, chain).verdict != NULL;

    return of != NULL && store_words_of(of)->headline.len > 0 && is_rated
               ? of
               : NULL;
}

bool web_finding_is_disputed(const struct store_chain *chain)
{
    return chain->summary.applied.standing == ASSAY_STANDING_CONTESTED ||
           web_verdicts_have_unsettled(chain);
}

struct web_value web_finding_dispute(const struct store_chain *chain)
{
    return web_word("claim",
                    assay_joint_summary(&chain->summary.applied).desk_count > 1
                        ? "contested"
                        : "unsettled");
}

void web_finding_badge(struct web_html *html, const struct web_finding *finding)
{
    WEB_HTML(html, "<span class='finding {}' lang='{}' dir='auto'>",
             web_string(web_finding_sign(finding)),
             web_string(html->language.tag));
    web_finding_words(html, finding);
    WEB_HTML(html, "</span>");
}

void web_rating_badge(struct web_html *html, enum assay_rating rating,
                      struct assay_bytes word)
{
    struct web_finding one = {.state = STORE_STATE_RATED,
                              .standing = ASSAY_STANDING_SINGLE,
                              .rating = rating,
                              .word = word};
    web_finding_badge(html, &one);
}

void web_finding_title(struct web_html *html, struct present_visit *visit,
                       const struct store_chain *chain)
{
    struct web_html bare = *html;
    struct web_finding finding = web_finding_of(visit, chain);
    bare.is_text_only = true;
    if (chain->as_of_s != STORE_NOW) {
        WEB_HTML(&bare, "{} ",
                 WEB_SAY("finding.as-of", web_day(chain->as_of_s)));
    }
    web_finding_words(&bare, &finding);
    web_finding_by(&bare, &finding);
    WEB_HTML(&bare, " – ");
    write_claim(&bare, chain, TITLE_LEN_MAX);
    if (finding.lead.verdict != NULL) {
        web_rater_write_other_speaker(&bare, &finding.lead);
    } else {
        web_rater_write_other_speakers(&bare, visit, chain);
    }
    if (finding.dissent.verdict != NULL) {
        WEB_HTML(&bare, " – ");
        web_finding_dissent(&bare, &finding);
    }
}

void web_finding_news(struct web_html *html, struct present_visit *visit,
                      const struct store_chain *chain)
{
    const struct store_event notice = store_notice_of(chain, NULL);

    web_finding_title(html, visit, chain);
    if (notice.kind != STORE_EVENT_NONE) {
        WEB_HTML(html, " – ");
        web_event_words(html, chain, &notice);
    }
}

void web_finding_plain(struct present_visit *visit,
                       const struct store_chain *chain, const char *lang,
                       struct assay_buffer *out)
{
    struct web_html plain = {
        .out = out, .language = web_language_find(lang), .is_unescaped = true};

    web_finding_news(&plain, visit, chain);
}

struct web_value web_event_day(const struct store_event *event)
{
    return event->date.len > 0 ? web_date(event->date) : web_day(event->time_s);
}

void web_event_words(struct web_html *html, const struct store_chain *whole,
                     const struct store_event *event)
{
    if (event->kind == STORE_EVENT_REVIEW) {
        WEB_HTML(html, "{}", WEB_SAY("verdict.review", web_event_day(event)));
    } else if (event->kind == STORE_EVENT_RETRACTED &&
               whole->state == STORE_STATE_RATED) {
        /* It stands beside a rating, and must not seem to be about that. */
        WEB_HTML(html, "{change.other-retracted}, {}", web_event_day(event));
    } else {
        WEB_HTML(html, "{}, {}",
                 web_word("change", store_event_name(event->kind)),
                 web_event_day(event));
    }
}

static void write_entry(struct web_html *html, const struct store_chain *whole,
                        const struct store_event *event)
{
    WEB_HTML(html, " · <b>");
    web_event_words(html, whole, event);
    WEB_HTML(html, "</b>");
}

void web_finding_notices(struct web_html *html, const struct store_chain *whole)
{
    const struct store_version *correction = store_notice_correction(whole);
    const struct store_version *of_part = store_notice_of_parts(whole);
    struct store_event event = store_notice_of(whole, NULL);

    if (event.kind != STORE_EVENT_NONE) {
        write_entry(html, whole, &event);
    }
    if (correction != NULL && event.kind != STORE_EVENT_ERROR) {
        event = store_history_of(correction);
        write_entry(html, whole, &event);
    }
    if (of_part != NULL) {
        event = store_history_of(of_part);
        WEB_HTML(html, " · <b>{}, {}</b>",
                 web_word("change.part", event.kind == STORE_EVENT_ERROR
                                             ? "error"
                                             : "changed"),
                 web_event_day(&event));
    }
}
