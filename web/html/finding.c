/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Where no verdict leads, the words sum up those that count:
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
 */
#include "finding.h"

#include "formats/quote/cut.h"
#include "protocol/reading/ascii.h"

/* More than any preview shows. */
#define TITLE_LEN_MAX 400

const char *web_finding_sign(const struct store_finding *finding)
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

static const char *how_contested(const struct store_finding *finding)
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
        if (assay_ascii_contains(text, marks[i])) {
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

void web_finding_desks(struct web_html *html, struct present_visit *visit,
                       const struct store_check *check)
{
    const struct store_finding *finding = &check->finding;

    if (finding->is_named && finding->desk_count == 0) {
        WEB_HTML(html, "{}", web_rater_name_of(html, visit, check->desk));
    }
    for (size_t i = 0; i < finding->desk_count; i++) {
        WEB_HTML(html, "{}{}", web_string(i > 0 ? ", " : ""),
                 i < STORE_FINDING_DESKS_MAX
                     ? web_rater_name(html, visit, finding->desks[i])
                     : web_string("…"));
    }
}

void web_finding_words(struct web_html *html,
                       const struct store_finding *finding)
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

struct web_value web_finding_unrated(const struct store_check *check)
{
    if (check->finding.lacks_text) {
        return web_word("text.gone", NULL);
    }
    return web_word(
        check->has_rated_parts ? "claim.in-parts" : "claim.unchecked", NULL);
}

void web_finding_other(struct web_html *html, struct present_visit *visit,
                       const struct store_other *other)
{
    static const char *const keys[] = {[STORE_DISAGREES] = "desk.disagrees",
                                       [STORE_DIFFERS] = "desk.differs",
                                       [STORE_IS_BASIS] = "desk.is-basis",
                                       [STORE_RATES] = "desk.rates",
                                       [STORE_AGREES] = "desk.agrees"};
    const char *key =
        other->agreement == STORE_DIFFERS && other->verdict->on->is_wording
            ? "desk.differs.wording"
            : keys[other->agreement];

    WEB_HTML(html, "{}",
             WEB_SAY(key, web_rater_name(html, visit, &other->verdict->item)));
}

bool web_claim_needs_quotes(const struct store_statement *statement)
{
    const struct assay_claim *claim = statement->claim;
    struct assay_bytes words = claim->text;

    if (words.len > 0 && words.data[words.len - 1] == '.') {
        words.len--;
    }
    for (size_t i = 0; words.len > 0 && i < claim->place_count; i++) {
        const struct assay_place *place = &claim->places[i];

        if (i < statement->place_count &&
            !store_place_is_as_shown(&statement->places[i])) {
            continue;
        }
        if (contains(place->exact, words) ||
            contains(place->text_quote.exact, words)) {
            return !has_quotation_mark(words);
        }
    }
    return false;
}

static void write_claim(struct web_html *html, const struct store_check *check,
                        size_t len_max)
{
    const struct assay_claim *claim = check->claim;
    const char *key =
        web_claim_needs_quotes(check->statements) ? "quoted" : "paraphrased";

    WEB_HTML(html, "{}",
             claim->text.len > 0
                 ? WEB_SAY(key, web_excerpt(claim->text, len_max))
                 : web_word("text.gone", NULL));
}

struct web_value web_finding_dispute(const struct store_check *check)
{
    return web_word("claim", assay_joint_summary(&check->applied).desk_count > 1
                                 ? "contested"
                                 : "unsettled");
}

void web_finding_badge(struct web_html *html,
                       const struct store_finding *finding)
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
    struct store_finding one = {.state = STORE_STATE_RATED,
                                .standing = ASSAY_STANDING_SINGLE,
                                .rating = rating,
                                .word = word};
    web_finding_badge(html, &one);
}

struct web_value web_rating_word(const struct store_item *verdict)
{
    return verdict->word.len > 0
               ? web_name(verdict->word)
               : web_word("rating", assay_rating_name(verdict->rating));
}

void web_finding_title(struct web_html *html, struct present_visit *visit,
                       const struct store_check *check)
{
    const struct store_finding *finding = &check->finding;
    struct web_html bare = *html;

    bare.is_text_only = true;
    if (check->as_of_s != STORE_NOW) {
        WEB_HTML(&bare, "{} ",
                 WEB_SAY("finding.as-of", web_day(check->as_of_s)));
    }
    web_finding_words(&bare, finding);
    if (finding->is_named) {
        WEB_HTML(&bare, " (");
        web_finding_desks(&bare, visit, check);
        WEB_HTML(&bare, ")");
    }
    WEB_HTML(&bare, " – ");
    write_claim(&bare, check, TITLE_LEN_MAX);
    if (check->lead != NULL) {
        web_rater_write_other_speaker(&bare, check->lead);
    } else {
        web_rater_write_other_speakers(&bare, visit, check);
    }
    if (finding->dissent.verdict != NULL) {
        WEB_HTML(&bare, " – ");
        web_finding_other(&bare, visit, &finding->dissent);
    }
}

void web_finding_news(struct web_html *html, struct present_visit *visit,
                      const struct store_check *check)
{
    web_finding_title(html, visit, check);
    if (check->notice.kind != STORE_EVENT_NONE) {
        WEB_HTML(html, " – ");
        web_event_words(html, check, &check->notice);
    }
}

void web_finding_plain(struct present_visit *visit,
                       const struct store_check *check, const char *lang,
                       struct assay_buffer *out)
{
    struct web_html plain = {
        .out = out, .language = web_language_find(lang), .is_unescaped = true};

    web_finding_news(&plain, visit, check);
}

struct web_value web_event_day(const struct store_event *event)
{
    return event->date.len > 0 ? web_date(event->date) : web_day(event->time_s);
}

struct web_value web_verdict_date(const struct store_verdict *verdict)
{
    const struct store_date date = store_date_of(&verdict->item);

    return date.stated.len > 0 ? web_date(date.stated) : web_day(date.time_s);
}

void web_event_words(struct web_html *html, const struct store_check *check,
                     const struct store_event *event)
{
    if (event->kind == STORE_EVENT_REVIEW) {
        WEB_HTML(html, "{}", WEB_SAY("verdict.review", web_event_day(event)));
    } else if (event->kind == STORE_EVENT_RETRACTED &&
               (check->state == STORE_STATE_RATED ||
                (check->state == STORE_STATE_WITHDRAWN &&
                 check->current.count > 0))) {
        /* It stands beside a rating, and must not seem to be about that. */
        WEB_HTML(html, "{change.other-retracted}, {}", web_event_day(event));
    } else {
        WEB_HTML(html, "{}, {}",
                 web_word("change", store_event_name(event->kind)),
                 web_event_day(event));
    }
}

static void write_entry(struct web_html *html, const struct store_check *check,
                        const struct store_event *event)
{
    WEB_HTML(html, " · <b>");
    web_event_words(html, check, event);
    WEB_HTML(html, "</b>");
}

void web_part_event_words(struct web_html *html,
                          const struct store_event *event)
{
    WEB_HTML(html, "{}, {}",
             web_word("change.part",
                      event->kind == STORE_EVENT_ERROR ? "error" : "changed"),
             web_event_day(event));
}

void web_finding_notices(struct web_html *html, const struct store_check *check)
{
    if (check->notice.kind != STORE_EVENT_NONE) {
        write_entry(html, check, &check->notice);
    }
    if (check->correction.kind != STORE_EVENT_NONE &&
        check->notice.kind != STORE_EVENT_ERROR) {
        write_entry(html, check, &check->correction);
    }
    if (check->part_notice.kind != STORE_EVENT_NONE) {
        WEB_HTML(html, " · <b>");
        web_part_event_words(html, &check->part_notice);
        WEB_HTML(html, "</b>");
    }
}
