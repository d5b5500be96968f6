/* SPDX-License-Identifier: Apache-2.0 */
#include "rater.h"

#include "finding.h"
#include "formats/text/display.h"
#include "messages.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#define WORDS_LEN_MAX 240
#define SPEAKERS_MAX 3

/* The whole note stands at the original. */
#define NOTE_LEN_MAX 500

static bool has_namesake(struct present_visit *visit,
                         const struct assay_id *team, struct assay_bytes name)
{
    size_t count = 0;
    const struct assay_id *teams = present_visit_teams(visit, &count);
    const struct assay_bytes *names = present_visit_team_names(visit);

    for (size_t i = 0; names != NULL && i < count; i++) {
        if (names[i].len == name.len && !assay_id_equal(&teams[i], team) &&
            strncasecmp((const char *)names[i].data, (const char *)name.data,
                        name.len) == 0) {
            return true;
        }
    }
    return false;
}

struct assay_bytes web_rater_label(struct present_visit *visit,
                                   const struct assay_id *team,
                                   struct assay_bytes name)
{
    const struct assay_id *desk = present_visit_desk(visit);
    char id[ASSAY_ID_TEXT_MAX];

    if (name.len == 0 || (desk != NULL && assay_id_equal(desk, team)) ||
        !has_namesake(visit, team, name)) {
        return name;
    }
    const size_t size = name.len + sizeof(" ()") + sizeof(id);
    char *label = system_arena_take(&visit->texts, size);

    if (label == NULL) {
        return ASSAY_BYTES_NONE;
    }
    fmt_id_short(ASSAY_ID_TEAM, team->hash, 0, id);
    (void)snprintf(label, size, "%.*s (%s)", (int)name.len, name.data, id);
    return assay_bytes_of(label);
}

static struct web_value name_or_words(const struct web_html *html,
                                      struct assay_bytes name)
{
    return web_name(name.len > 0
                        ? name
                        : web_message_find(&html->language,
                                           assay_bytes_of("team.unnamed")));
}

struct web_value web_rater_name(const struct web_html *html,
                                struct present_visit *visit,
                                const struct store_item *item)
{
    const struct assay_authority *by = item->validity.authority;
    const struct assay_bytes name =
        by != NULL ? web_rater_label(visit, &by->team, item->team_name)
                   : item->team_name;

    return name_or_words(html, name);
}

struct web_value web_rater_name_of(const struct web_html *html,
                                   struct present_visit *visit,
                                   const struct assay_id *desk)
{
    return name_or_words(
        html, web_rater_label(visit, desk, store_team_name(visit->view, desk)));
}

void web_rater_write_anchor(struct web_html *html, struct present_visit *visit,
                            const struct store_check *check)
{
    const struct store_verdict *lead = check->lead;

    if (lead != nullptr && check->statements->shown->is_replaced &&
        !present_visit_is_of(visit, store_item_team(&lead->item))) {
        WEB_HTML(html, "#{}", web_id(ASSAY_ID_VERDICT, &lead->item.id));
    }
}

void web_rater_write_speaker(struct web_html *html,
                             const struct assay_claim *claim)
{
    if (claim->speaker.len > 0) {
        WEB_HTML(html, "{claim.said-by} {}", web_name(claim->speaker));
    } else {
        WEB_HTML(html, "{claim.no-speaker}");
    }
    if (claim->said.len > 0) {
        WEB_HTML(html, " · {}", web_date(claim->said));
    }
}

void web_rater_write_correction(struct web_html *html,
                                const struct store_statement *statement)
{
    const struct store_corrected *speaker = &statement->speaker;

    /* Readers can verify only the name in the check's current wording. */
    if (speaker->is_corrected) {
        WEB_HTML(html, " {}",
                 speaker->text.len > 0 &&
                         assay_bytes_equal(speaker->text,
                                           statement->newest->claim->speaker)
                     ? WEB_SAY("claim.speaker-is", web_name(speaker->text))
                     : web_word("claim.speaker-corrected", NULL));
    }
}

static struct web_value separator_of(const struct web_html *html)
{
    return web_string(html->is_text_only ? " – " : " · ");
}

static void write_rated_speaker(struct web_html *html,
                                const struct store_statement *rated)
{
    WEB_HTML(html, "{}",
             WEB_SAY("claim.rated-speaker", web_name(rated->claim->speaker)));
    web_rater_write_correction(html, rated);
}

void web_rater_write_other_speaker(struct web_html *html,
                                   const struct store_verdict *verdict)
{
    if (verdict->other_speaker != NULL) {
        WEB_HTML(html, "{}", separator_of(html));
        write_rated_speaker(html, verdict->other_speaker);
    }
}

void web_rater_write_other_speakers(struct web_html *html,
                                    struct present_visit *visit,
                                    const struct store_check *check)
{
    size_t count = 0;

    for (size_t i = 0; count < SPEAKERS_MAX && i < check->current.count; i++) {
        const struct store_verdict *verdict = check->current.list[i];

        if (verdict->other_speaker != NULL) {
            WEB_HTML(html, "{}{}: ", separator_of(html),
                     web_rater_name(html, visit, &verdict->item));
            write_rated_speaker(html, verdict->other_speaker);
            count++;
        }
    }
}

void web_rater_write_related(struct web_html *html, struct present_visit *visit,
                             const struct store_verdict *verdict)
{
    const struct store_item *item = &verdict->item;
    const struct assay_claim *claim = verdict->on->readable->claim;

    web_rating_badge(html, item->rating, item->word);
    WEB_HTML(html, " ({}) <bdi lang='{}'>{}</bdi> · ",
             web_rater_name(html, visit, item), web_text(claim->lang),
             claim->text.len > 0 ? web_excerpt(claim->text, WORDS_LEN_MAX)
                                 : web_word("text.gone", NULL));
    web_rater_write_speaker(html, claim);
    web_rater_write_correction(html, verdict->on);
}

void web_lender_write_statement(struct web_html *html,
                                const struct store_lender *lender)
{
    if (lender->difference.of_text) {
        WEB_HTML(html, " – {verdict.wording} {}",
                 web_excerpt(lender->statement.text, WORDS_LEN_MAX));
    }
    if (lender->difference.of_speaker) {
        WEB_HTML(html, " – ");
        web_rater_write_speaker(html, &lender->statement);
    }
}

void web_lender_write_notice(struct web_html *html, struct present_visit *visit,
                             const struct store_lender *lender)
{
    const struct store_original *change = lender->change;

    if (change->notice != STORE_EVENT_NONE) {
        WEB_HTML(html, "<p dir='auto'><b>{}: {}, {}</b> {}</p>",
                 web_rater_name(html, visit, &lender->verdict),
                 web_word("change", store_event_name(change->notice)),
                 web_day(change->notice_s),
                 web_excerpt(change->note, NOTE_LEN_MAX));
    }
}
