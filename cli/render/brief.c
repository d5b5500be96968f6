/* SPDX-License-Identifier: Apache-2.0 */
#include "brief.h"

#include "brief_problems.h"
#include "brief_sources.h"
#include "brief_words.h"
#include "chain_words.h"
#include "claim_words.h"
#include "formats/input/reasons.h"
#include "post_notes.h"
#include "present/json/chain.h"
#include "protocol/rules/same_words.h"
#include "store/chain/original.h"
#include "store/fact_check/sources.h"
#include "store/fact_check/state.h"
#include "store/fact_check/verbatim.h"
#include "store/presented/check.h"

#define VERDICTS_MAX 4
#define REPORTED_MAX 2
#define PARTS_MAX 4
#define SOURCES_MAX CLI_TOLD_MAX
#define SOURCES_BESIDE_PARTS_MAX 4

#define CLAIM_LINES_MAX 4
#define PART_LINES_MAX 3
#define HEADLINE_LINES_MAX 2

/* A verdict that counts, on the claim or on one that is joined to it. In a
 * desk's own ledger, that can be a draft. */
struct finding {
    const struct store_chain *whole;
    const struct store_chain *chain;
    const struct store_verdict *verdict;
    size_t chain_index;
    size_t index;
};

/* The verdicts that count. Those that are shown have different ratings, as far
 * as there are such. */
struct findings {
    struct finding shown[VERDICTS_MAX];
    size_t shown_count;
    size_t count;
    size_t ratings[ASSAY_RATING_COUNT + 1];
};

static void write_text(struct cli_term *term, const struct store_chain *chain)
{
    if (chain->claim.text.len == 0) {
        cli_put(term, CLI_WARN, "A claim whose words are not here");
    } else {
        cli_claim_put(term, &(struct cli_claim_words){
                                .words.text = chain->claim.text,
                                .is_verbatim = store_claim_is_verbatim(chain),
                                .label = "Claim: ",
                                .style = CLI_BOLD,
                                .line_count = CLAIM_LINES_MAX});
    }
    cli_end(term);
}

static void write_claim(struct cli_term *term, const struct store_chain *chain)
{
    const struct assay_claim *claim = &chain->claim;

    write_text(term, chain);
    if (claim->speaker.len > 0) {
        cli_put(term, CLI_PLAIN, "Said by ");
        cli_brief_text(term, CLI_PLAIN, claim->speaker, 1);
    }
    cli_speaker_correction(term, chain);
    if (claim->said.len > 0) {
        cli_put(term, CLI_PLAIN, claim->speaker.len > 0 ? ", " : "Said: ");
        cli_brief_date(term, claim->said);
    }
    cli_dot(term);
    cli_brief_id(term, &chain->item);
    cli_brief_tags(term, &chain->item);
    if (chain->as_of_s != STORE_NOW) {
        cli_dot(term);
        cli_put(term, CLI_WARN, "as known here on ");
        cli_put_time(term, CLI_WARN, chain->as_of_s);
    }
    cli_end(term);
}

/* The full chain has the notes of further places. */
static void write_post(struct cli_term *term, const struct store_chain *chain)
{
    const char *subject = chain->place_count > 1 ? "A quoted post" : "The post";

    for (size_t i = 0; i < chain->place_count; i++) {
        const struct store_place *place = &chain->places[i];

        if (cli_post_notes_line(term, subject, &place->about,
                                store_place_url(place))) {
            return;
        }
    }
}

/* Begin with whole and zeros. */
static bool next_finding(struct finding *at)
{
    while (at->chain_index <= at->whole->joined_count) {
        at->chain = store_chain_at(at->whole, at->chain_index);
        if (at->index == at->chain->verdict_count) {
            at->chain_index++;
            at->index = 0;
            continue;
        }
        at->verdict = &at->chain->verdicts[at->index++];
        if (at->verdict->counts &&
            store_state_shows(at->whole, at->chain, at->verdict)) {
            return true;
        }
    }
    return false;
}

static bool is_shown(const struct findings *findings,
                     const struct store_verdict *verdict)
{
    for (size_t i = 0; i < findings->shown_count; i++) {
        if (findings->shown[i].verdict == verdict) {
            return true;
        }
    }
    return false;
}

static struct findings findings_of(const struct store_chain *chain)
{
    struct findings findings = {.count = 0};
    struct finding finding = {.whole = chain};

    while (next_finding(&finding)) {
        findings.count++;
        if (findings.ratings[finding.verdict->verdict.rating]++ == 0 &&
            findings.shown_count < VERDICTS_MAX) {
            findings.shown[findings.shown_count++] = finding;
        }
    }
    finding = (struct finding){.whole = chain};
    while (findings.shown_count < VERDICTS_MAX && next_finding(&finding)) {
        if (!is_shown(&findings, finding.verdict)) {
            findings.shown[findings.shown_count++] = finding;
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
                          const struct store_chain *chain,
                          const struct findings *findings)
{
    const struct assay_joint *joint = cli_overall_of(chain);
    const bool is_contested = joint->standing == ASSAY_STANDING_CONTESTED;
    const bool is_cut = findings->count > findings->shown_count;

    if (findings->count == 0 || store_state_is_lost(chain) || is_contested ||
        is_cut || joint->repeat_count > 0) {
        cli_put(term, CLI_WARN, is_contested ? "! " : "");
        cli_put(term, CLI_PLAIN, "Overall: ");
        cli_check_state_words(term, CLI_PLAIN, chain);
        cli_end(term);
    }
    if (is_cut) {
        put_tally(term, findings);
        cli_dot(term);
        cli_putf(term, CLI_DIM, "%zu shown", findings->shown_count);
        cli_end(term);
    }
}

static void put_rating(struct cli_term *term, const struct finding *finding)
{
    const struct store_verdict *verdict = finding->verdict;

    cli_rating_heading(term, verdict->verdict.rating, verdict->item.word);
    cli_brief_tags(term, &verdict->item);
    cli_review_mark(term, &verdict->item.review);
    cli_brief_tag(term, verdict->stale_source != NULL, "stale");
    cli_brief_tag(term, verdict->part == ASSAY_PART_REPEAT, "repeats a check");
    cli_brief_tag(term,
                  !assay_same_words(finding->chain->claim.text,
                                    finding->whole->claim.text),
                  "on another wording");
}

static void write_verdict(struct cli_term *term, const struct finding *finding)
{
    const struct store_verdict *verdict = finding->verdict;
    const struct store_date date = store_date_of(&verdict->item);
    struct assay_buffer summary = {0};

    put_rating(term, finding);
    cli_dot(term);
    cli_brief_team(term, CLI_BOLD, &verdict->item);
    cli_namesake_mark(term, finding->whole, &verdict->item);
    cli_dot(term);
    if (date.stated.len > 0) {
        cli_brief_date(term, date.stated);
    } else {
        cli_brief_day(term, date.time_s);
    }
    cli_rated_speaker(term, finding->whole, finding->chain);
    cli_next_line(term);
    fmt_reasons_summary(store_words_of(verdict), &summary);
    cli_brief_text(term, CLI_PLAIN, assay_buffer_bytes(&summary),
                   HEADLINE_LINES_MAX);
    cli_end(term);
    assay_buffer_clear(&summary);
}

/* Checks by desks that have not signed them. */
static void write_reported(struct cli_term *term,
                           const struct store_chain *whole)
{
    struct store_source_walk walk = {.whole = whole};
    size_t count = 0;

    while (store_source_next(&walk)) {
        if (walk.source->is_check && count++ < REPORTED_MAX) {
            cli_check_words(term, &walk.source->source.check);
        }
    }
    if (count > REPORTED_MAX) {
        cli_putf(term, CLI_DIM, "and %zu more that are only reported",
                 count - REPORTED_MAX);
        cli_end(term);
    }
}

/* A verdict of the one team that has rated each part, once; or NULL. */
static const struct store_item *sole_rater(const struct store_chain *whole)
{
    const struct store_item *first = NULL;

    for (size_t i = 0; i < whole->part_count; i++) {
        const struct findings findings = findings_of(whole->parts[i]);

        if (findings.shown_count != 1) {
            return NULL;
        }
        const struct store_item *item = &findings.shown[0].verdict->item;

        first = first != NULL ? first : item;
        if (!assay_id_equal(&first->validity.authority->team,
                            &item->validity.authority->team)) {
            return NULL;
        }
    }
    return first;
}

static void write_part(struct cli_term *term, const struct store_chain *part,
                       bool names_team)
{
    const struct findings findings = findings_of(part);

    if (findings.shown_count == 0) {
        cli_check_state_words(term, CLI_DIM, part);
    } else if (findings.shown_count > 1) {
        put_tally(term, &findings);
    } else {
        put_rating(term, &findings.shown[0]);
    }
    if (findings.shown_count == 1 && names_team) {
        cli_dot(term);
        cli_brief_team(term, CLI_PLAIN, &findings.shown[0].verdict->item);
    }
    cli_dot(term);
    cli_claim_put(term,
                  &(struct cli_claim_words){.words.text = part->claim.text,
                                            .line_count = PART_LINES_MAX});
    cli_brief_tags(term, &part->item);
}

/* Each part counts once. */
static void put_tally_of_parts(struct cli_term *term,
                               const struct store_chain *whole)
{
    struct findings agreed = {.count = 0};
    size_t differing_count = 0;

    for (size_t i = 0; i < whole->part_count; i++) {
        const struct findings findings = findings_of(whole->parts[i]);

        if (findings.shown_count == 0) {
            continue;
        }
        const enum assay_rating rating =
            findings.shown[0].verdict->verdict.rating;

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

static void write_parts(struct cli_term *term, const struct store_chain *whole)
{
    const size_t count = whole->part_count;
    const size_t shown_count = count < PARTS_MAX ? count : PARTS_MAX;
    const struct store_item *rater = sole_rater(whole);

    if (count == 0) {
        return;
    }
    cli_putf(term, CLI_BOLD, "%zu part%s", count, count == 1 ? "" : "s");
    if (rater != NULL) {
        cli_put(term, CLI_PLAIN, ", rated by ");
        cli_brief_team(term, CLI_PLAIN, rater);
    }
    if (shown_count < count) {
        put_tally_of_parts(term, whole);
        cli_dot(term);
        cli_putf(term, CLI_DIM, "%zu shown", shown_count);
    }
    for (size_t i = 0; i < shown_count; i++) {
        cli_node_begin(term, i + 1 == shown_count);
        write_part(term, whole->parts[i], rater == NULL);
        cli_node_end(term);
    }
}

static void write_findings(struct cli_term *term,
                           const struct store_chain *chain)
{
    const struct findings findings = findings_of(chain);

    write_overall(term, chain, &findings);
    for (size_t i = 0; i < findings.shown_count; i++) {
        write_verdict(term, &findings.shown[i]);
    }
    cli_related_write(term, chain);
    write_reported(term, chain);
    write_parts(term, chain);
}

enum assay_err cli_brief_write(struct cli_term *term,
                               const struct store_chain *chain,
                               struct assay_bytes program)
{
    struct cli_told told;

    {
        term->cuts_urls = true;
        term->look.keeps_texts = false; /* A pipe gets it only on request. */
        write_claim(term, chain);
        write_post(term, chain);
        cli_gap_line(term);
        write_findings(term, chain);
        cli_gap_line(term);
        cli_brief_sources(term, chain, &chain->check->tree,
                          chain->part_count > 0 ? SOURCES_BESIDE_PARTS_MAX
                                                : SOURCES_MAX,
                          &told);
        cli_gap_line(term);
        cli_brief_problems(term, chain, &told);
        if (program.len > 0) {
            cli_brief_open_command(term, program, chain, &told);
        }
        cli_put(term, CLI_DIM, "Reasons and records: --full");
        cli_end(term);
    }
    return ASSAY_OK;
}
