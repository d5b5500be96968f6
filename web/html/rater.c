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

struct web_value web_rater_own_name(const struct web_html *html,
                                    struct present_visit *visit)
{
    const struct assay_id *desk = present_visit_desk(visit);
    size_t count = 0;
    const struct assay_id *teams = present_visit_teams(visit, &count);
    const struct assay_bytes *names = present_visit_team_names(visit);

    for (size_t i = 0; desk != NULL && names != NULL && i < count; i++) {
        if (assay_id_equal(&teams[i], desk)) {
            return name_or_words(html, names[i]);
        }
    }
    return name_or_words(html, ASSAY_BYTES_NONE);
}

struct web_verdict_walk web_rater_lead(const struct present_visit *visit,
                                       const struct store_chain *whole)
{
    struct web_verdict_walk lead = {.whole = whole};
    struct web_verdict_walk walk = {.whole = whole};
    const struct assay_id *team = visit->listed_team;

    if (team == NULL || assay_id_equal(team, &whole->summary.desk)) {
        lead.verdict = whole->summary.lead;
        lead.chain = whole->summary.lead_claim;
        return lead;
    }
    while (whole->state != STORE_STATE_WITHDRAWN &&
           web_verdict_next_current(&walk)) {
        if (!assay_id_equal(&walk.verdict->item.validity.authority->team,
                            team)) {
            continue;
        }
        if (web_verdict_is_unsettled(&walk) ||
            (lead.verdict != NULL &&
             lead.verdict->item.rating != walk.verdict->item.rating)) {
            return (struct web_verdict_walk){.whole = whole};
        }
        lead = lead.verdict != NULL ? lead : walk;
    }
    return lead;
}

bool web_rater_has_other_speaker(const struct web_verdict_walk *at)
{
    return at->verdict != NULL &&
           store_state_rated_speaker(at->whole, at->chain).len > 0;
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
                                const struct store_chain *claim)
{
    const struct store_corrected *speaker = &claim->speaker;

    /* Readers can verify only the name in the check's current wording. */
    if (speaker->is_corrected) {
        WEB_HTML(html, " {}",
                 speaker->text.len > 0 &&
                         assay_bytes_equal(speaker->text,
                                           claim->current->claim.speaker)
                     ? WEB_SAY("claim.speaker-is", web_name(speaker->text))
                     : web_word("claim.speaker-corrected", NULL));
    }
}

static struct web_value separator_of(const struct web_html *html)
{
    return web_string(html->is_text_only ? " – " : " · ");
}

static void write_rated_speaker(struct web_html *html,
                                const struct store_chain *claim)
{
    WEB_HTML(
        html, "{}",
        WEB_SAY("claim.rated-speaker", web_name(claim->shown->claim.speaker)));
    web_rater_write_correction(html, claim->shown);
}

void web_rater_write_other_speaker(struct web_html *html,
                                   const struct web_verdict_walk *at)
{
    if (web_rater_has_other_speaker(at)) {
        WEB_HTML(html, "{}", separator_of(html));
        write_rated_speaker(html, at->chain);
    }
}

void web_rater_write_other_speakers(struct web_html *html,
                                    struct present_visit *visit,
                                    const struct store_chain *whole)
{
    struct web_verdict_walk walk = {.whole = whole};
    size_t count = 0;

    while (count < SPEAKERS_MAX && web_verdict_next_current(&walk)) {
        if (web_rater_has_other_speaker(&walk)) {
            WEB_HTML(html, "{}{}: ", separator_of(html),
                     web_rater_name(html, visit, &walk.verdict->item));
            write_rated_speaker(html, walk.chain);
            count++;
        }
    }
}

void web_rater_write_related(struct web_html *html, struct present_visit *visit,
                             const struct web_verdict_walk *at)
{
    const struct store_item *item = &at->verdict->item;
    const struct assay_claim *claim = &store_state_readable(at->chain)->claim;

    web_rating_badge(html, item->rating, item->word);
    WEB_HTML(html, " ({}) <bdi lang='{}'>{}</bdi> · ",
             web_rater_name(html, visit, item), web_text(claim->lang),
             claim->text.len > 0 ? web_excerpt(claim->text, WORDS_LEN_MAX)
                                 : web_word("text.gone", NULL));
    web_rater_write_speaker(html, claim);
    web_rater_write_correction(html, at->chain);
}
