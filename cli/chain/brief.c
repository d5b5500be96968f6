/* SPDX-License-Identifier: Apache-2.0 */
#include "brief.h"

#include "../render/brief_words.h"
#include "../render/chain_words.h"
#include "../render/claim_words.h"
#include "../render/post_notes.h"
#include "brief_problems.h"
#include "brief_sources.h"
#include "formats/input/reasons.h"
#include "protocol/rules/same_words.h"
#include "store/chain/original.h"
#include "store/presented/markup.h"

#define VERDICTS_MAX 4
#define REPORTED_MAX 2
#define PARTS_MAX 4
#define SOURCES_MAX CLI_TOLD_MAX
#define SOURCES_BESIDE_PARTS_MAX 4

#define CLAIM_LINES_MAX 4
#define PART_LINES_MAX 3
#define HEADLINE_LINES_MAX 2

/* The verdicts that count. Those that are shown have different ratings, as far
 * as there are such. */
struct findings {
    const struct store_verdict *shown[VERDICTS_MAX];
    size_t shown_count;
    size_t count;
    size_t ratings[ASSAY_RATING_COUNT + 1];
};

static void write_text(struct cli_term *term, const struct store_check *check)
{
    if (check->claim->text.len == 0) {
        cli_put(term, CLI_WARN, "A claim whose words are not here");
    } else {
        cli_claim_put(term, &(struct cli_claim_words){
                                .words.text = check->claim->text,
                                .is_verbatim = store_statement_is_verbatim(
                                    check->statements),
                                .label = "Claim: ",
                                .style = CLI_BOLD,
                                .line_count = CLAIM_LINES_MAX});
    }
    cli_end(term);
}

static void write_claim(struct cli_term *term, const struct store_check *check)
{
    const struct assay_claim *claim = check->claim;

    write_text(term, check);
    if (claim->speaker.len > 0) {
        cli_put(term, CLI_PLAIN, "Said by ");
        cli_brief_text(term, CLI_PLAIN, claim->speaker, 1);
    }
    cli_speaker_correction(term, check->statements);
    if (claim->said.len > 0) {
        cli_put(term, CLI_PLAIN, claim->speaker.len > 0 ? ", " : "Said: ");
        cli_brief_date(term, claim->said);
    }
    cli_dot(term);
    cli_put_item_id(term, check->item);
    cli_brief_tags(term, check->item);
    if (check->as_of_s != STORE_NOW) {
        cli_dot(term);
        cli_put(term, CLI_WARN, "as known here on ");
        cli_put_time(term, CLI_WARN, check->as_of_s);
    }
    cli_end(term);
}

/* The full chain has the notes of further places. */
static void write_post(struct cli_term *term, const struct store_check *check)
{
    const char *subject =
        check->statements->place_count > 1 ? "A quoted post" : "The post";

    for (size_t i = 0; i < check->statements->place_count; i++) {
        const struct store_place *place = &check->statements->places[i];

        if (cli_post_notes_line(term, subject, &place->about,
                                store_place_url(place))) {
            return;
        }
    }
}

static bool is_shown(const struct findings *findings,
                     const struct store_verdict *verdict)
{
    for (size_t i = 0; i < findings->shown_count; i++) {
        if (findings->shown[i] == verdict) {
            return true;
        }
    }
    return false;
}

static struct findings findings_of(const struct store_check *check)
{
    const struct store_verdicts *all = &check->current;
    struct findings findings = {.count = all->count};

    for (size_t i = 0; i < all->count; i++) {
        if (findings.ratings[all->list[i]->verdict.rating]++ == 0 &&
            findings.shown_count < VERDICTS_MAX) {
            findings.shown[findings.shown_count++] = all->list[i];
        }
    }
    for (size_t i = 0; findings.shown_count < VERDICTS_MAX && i < all->count;
         i++) {
        if (!is_shown(&findings, all->list[i])) {
            findings.shown[findings.shown_count++] = all->list[i];
        }
    }
    return findings;
}

static void put_tally(struct cli_term *term, const struct findings *findings)
{
    for (size_t rating = 1; rating <= ASSAY_RATING_COUNT; rating++) {
        if (findings->ratings[rating] > 0) {
            cli_dot(term);
            cli_putf(term, CLI_PLAIN, "%zu ", findings->ratings[rating]);
            cli_rating_heading(term, (enum assay_rating)rating,
                               ASSAY_BYTES_NONE);
        }
    }
}

/* Only where the verdicts that follow don't speak for themselves. */
static void write_overall(struct cli_term *term,
                          const struct store_check *check,
                          const struct findings *findings)
{
    const struct assay_joint *joint = cli_overall_of(check);
    const bool is_contested = joint->standing == ASSAY_STANDING_CONTESTED;
    const bool is_cut = findings->count > findings->shown_count;

    if (findings->count == 0 || check->is_lost || is_contested || is_cut ||
        joint->repeat_count > 0) {
        cli_put(term, CLI_WARN, is_contested ? "! " : "");
        cli_put(term, CLI_PLAIN, "Overall: ");
        cli_check_state_words(term, CLI_PLAIN, check);
        cli_end(term);
    }
    if (is_cut) {
        put_tally(term, findings);
        cli_dot(term);
        cli_putf(term, CLI_DIM, "%zu shown", findings->shown_count);
        cli_end(term);
    }
}

static void put_rating(struct cli_term *term, const struct store_check *check,
                       const struct store_verdict *verdict)
{
    cli_rating_heading(term, verdict->verdict.rating, verdict->item.word);
    cli_brief_tags(term, &verdict->item);
    cli_review_mark(term, &verdict->item.review);
    cli_brief_tag(term, verdict->stale_source != NULL, "stale");
    cli_brief_tag(term, store_verdict_is_repeat(verdict), "repeats a check");
    cli_brief_tag(
        term, !assay_same_words(verdict->on->claim->text, check->claim->text),
        "on another wording");
}

static void write_verdict(struct cli_term *term,
                          const struct store_check *check,
                          const struct store_verdict *verdict)
{
    const struct store_date date = store_date_of(&verdict->item);
    struct assay_buffer summary = {0};

    put_rating(term, check, verdict);
    cli_dot(term);
    cli_brief_team(term, CLI_BOLD, &verdict->item);
    cli_namesake_mark(term, check, &verdict->item);
    cli_dot(term);
    if (date.stated.len > 0) {
        cli_brief_date(term, date.stated);
    } else {
        cli_brief_day(term, date.time_s);
    }
    cli_rated_speaker(term, verdict);
    cli_next_line(term);
    fmt_reasons_summary(store_words_of(verdict), &summary);
    cli_brief_text(term, CLI_PLAIN, assay_buffer_bytes(&summary),
                   HEADLINE_LINES_MAX);
    cli_end(term);
    assay_buffer_clear(&summary);
}

/* Checks by desks that have not signed them. */
static void write_reported(struct cli_term *term,
                           const struct store_check *check)
{
    const size_t count = check->reported.count;

    for (size_t i = 0; i < count && i < REPORTED_MAX; i++) {
        cli_check_words(term, &check->reported.list[i]->source.check);
    }
    if (count > REPORTED_MAX) {
        cli_putf(term, CLI_DIM, "and %zu more that are only reported",
                 count - REPORTED_MAX);
        cli_end(term);
    }
}

/* A verdict of the one team that has rated each part, once; or NULL. */
static const struct store_item *sole_rater(const struct store_check *check)
{
    const struct store_item *first = NULL;

    for (size_t i = 0; i < check->part_count; i++) {
        const struct findings findings = findings_of(check->parts[i]);

        if (findings.shown_count != 1) {
            return NULL;
        }
        const struct store_item *item = &findings.shown[0]->item;

        first = first != NULL ? first : item;
        if (!store_items_share_team(first, item)) {
            return NULL;
        }
    }
    return first;
}

static void write_part(struct cli_term *term, const struct store_check *part,
                       bool names_team)
{
    const struct findings findings = findings_of(part);

    if (findings.shown_count == 0) {
        cli_check_state_words(term, CLI_DIM, part);
    } else if (findings.shown_count > 1) {
        put_tally(term, &findings);
    } else {
        put_rating(term, part, findings.shown[0]);
    }
    if (findings.shown_count == 1 && names_team) {
        cli_dot(term);
        cli_brief_team(term, CLI_PLAIN, &findings.shown[0]->item);
    }
    cli_dot(term);
    cli_claim_put(term,
                  &(struct cli_claim_words){.words.text = part->claim->text,
                                            .line_count = PART_LINES_MAX});
    cli_brief_tags(term, part->item);
}

/* Each part counts once. */
static void put_tally_of_parts(struct cli_term *term,
                               const struct store_check *check)
{
    struct findings agreed = {.count = 0};
    size_t differing_count = 0;

    for (size_t i = 0; i < check->part_count; i++) {
        const struct findings findings = findings_of(check->parts[i]);

        if (findings.shown_count == 0) {
            continue;
        }
        const enum assay_rating rating = findings.shown[0]->verdict.rating;

        if (findings.ratings[rating] == findings.count) {
            agreed.ratings[rating]++;
        } else {
            differing_count++;
        }
    }
    put_tally(term, &agreed);
    if (differing_count > 0) {
        cli_dot(term);
        cli_putf(term, CLI_WARN, "%zu rated differently", differing_count);
    }
}

static void write_parts(struct cli_term *term, const struct store_check *check)
{
    const size_t count = check->part_count;
    const size_t shown_count = count < PARTS_MAX ? count : PARTS_MAX;
    const struct store_item *rater = sole_rater(check);

    if (count == 0) {
        return;
    }
    cli_putf(term, CLI_BOLD, "%zu part%s", count, count == 1 ? "" : "s");
    if (rater != NULL) {
        cli_put(term, CLI_PLAIN, ", rated by ");
        cli_brief_team(term, CLI_PLAIN, rater);
    }
    if (shown_count < count) {
        put_tally_of_parts(term, check);
        cli_dot(term);
        cli_putf(term, CLI_DIM, "%zu shown", shown_count);
    }
    for (size_t i = 0; i < shown_count; i++) {
        cli_node_begin(term, i + 1 == shown_count);
        write_part(term, check->parts[i], rater == NULL);
        cli_node_end(term);
    }
}

static void write_findings(struct cli_term *term,
                           const struct store_check *check)
{
    const struct findings findings = findings_of(check);

    write_overall(term, check, &findings);
    for (size_t i = 0; i < findings.shown_count; i++) {
        write_verdict(term, check, findings.shown[i]);
    }
    cli_related_write(term, check);
    write_reported(term, check);
    write_parts(term, check);
}

void cli_brief_write(struct cli_term *term, const struct store_check *check,
                     struct assay_bytes program)
{
    struct cli_told told;

    term->cuts_urls = true;
    term->look.keeps_texts = false; /* A pipe gets it only on request. */
    write_claim(term, check);
    write_post(term, check);
    cli_gap_line(term);
    write_findings(term, check);
    cli_gap_line(term);
    cli_brief_sources(
        term, check,
        check->part_count > 0 ? SOURCES_BESIDE_PARTS_MAX : SOURCES_MAX, &told);
    cli_gap_line(term);
    cli_brief_problems(term, check, &told);
    if (program.len > 0) {
        cli_brief_open_command(term, program, check, &told);
    }
    cli_put(term, CLI_DIM, "Reasons and records: --full");
    cli_end(term);
}
