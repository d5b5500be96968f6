/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What brief_sources.c has said below a source is not said again here.
 */
#include "brief_problems.h"

#include "../render/brief_words.h"
#include "../render/chain_words.h"
#include "formats/text/display.h"
#include "store/url/split.h"

#define TEXT_LINES_MAX 2
#define NOTE_LINES_MAX 4
/* Corrections with a line of their own. The full chain has all. */
#define CORRECTIONS_MAX 3

enum weight { BAD, WARNING, GAP };

/* A sentence is: before, the desk, after. Without after, it names no desk. */
static const struct sentence {
    enum weight weight;
    const char *before;
    const char *after;
} sentences[CLI_PROBLEM_COUNT] = {
    [CLI_PROBLEM_SIGNATURE] = {BAD, "A signature in the name of ", " is BAD"},
    [CLI_PROBLEM_INVALID] = {BAD, "A record of ", " is not valid"},
    [CLI_PROBLEM_MALFORMED] = {BAD, "A record of ", " is malformed"},
    [CLI_PROBLEM_ROOT_FORK] = {BAD, "Two root keys claim to be ", ""},
    [CLI_PROBLEM_HISTORIES] = {BAD, "A key of ",
                               " signed two ratings, in two histories"},
    [CLI_PROBLEM_CLAIM_COPY_CHANGED] =
        {BAD, "The saved copy of where it was said is damaged or was changed",
         NULL},
    [CLI_PROBLEM_SOURCE_COPY_CHANGED] = {BAD, "The saved copy of a source of ",
                                         " is damaged or was changed"},
    [CLI_PROBLEM_QUOTE_ABSENT] = {BAD, "A quote by ",
                                  " is NOT in the saved copy"},
    [CLI_PROBLEM_CLAIM_WITHDRAWN] = {WARNING, "", " withdrew the claim"},
    [CLI_PROBLEM_WORDING_WITHDRAWN] = {WARNING, "",
                                       " withdrew its newer wording"},
    [CLI_PROBLEM_REPLACED] = {WARNING, "", " has a newer wording"},
    [CLI_PROBLEM_REWORDED] = {WARNING, "", " reworded the claim"},
    [CLI_PROBLEM_CORRECTED] = {WARNING, "", " corrected its verdict"},
    [CLI_PROBLEM_CHANGED] = {WARNING, "",
                             " changed its verdict, and gave no cause"},
    [CLI_PROBLEM_UPDATED] = {WARNING, "", " updated its verdict"},
    [CLI_PROBLEM_RETRACTED] = {WARNING, "", " retracted a verdict"},
    [CLI_PROBLEM_REVIEW] = {WARNING, "", " is reviewing its verdict"},
    [CLI_PROBLEM_UNSETTLED] = {WARNING, "One desk has several current verdicts",
                               NULL},
    [CLI_PROBLEM_EARLIER] = {WARNING, "", " rated only an earlier wording"},
    [CLI_PROBLEM_BASIS] = {WARNING, "The check that the verdict of ",
                           " rests on was corrected, updated or withdrawn"},
    [CLI_PROBLEM_STALE] = {WARNING, "The verdict of ",
                           " is stale: a source is withdrawn or in doubt"},
    [CLI_PROBLEM_SOURCE_WITHDRAWN] = {WARNING, "", " withdrew a source"},
    [CLI_PROBLEM_SOURCE_WITHDRAWN_OR_EDITED] = {WARNING, "",
                                                " withdrew or edited a source"},
    [CLI_PROBLEM_COPY_WITHDRAWN] = {WARNING, "A saved copy for ",
                                    " was withdrawn"},
    [CLI_PROBLEM_WITHDRAWN_ELSEWHERE] =
        {WARNING, "Another check has withdrawn a source of ", ""},
    [CLI_PROBLEM_QUOTE_GONE] = {WARNING, "A newer copy of a source of ",
                                " lacks the quote"},
    [CLI_PROBLEM_OBJECTION] = {WARNING, "", " objects"},
    [CLI_PROBLEM_QUOTE_DIFFERS] = {WARNING, "A quote by ",
                                   " is not as its page shows it"},
    [CLI_PROBLEM_QUOTE_UNSURE] = {WARNING, "A quote by ",
                                  " is ambiguous, cuts a word, or is hidden "
                                  "from readers"},
    [CLI_PROBLEM_DATE] = {WARNING, "The date on a record of ", " is in doubt"},
    [CLI_PROBLEM_BLACKED_OUT] = {WARNING, "", " blacked out some words"},
    [CLI_PROBLEM_UNCOUNTED] = {GAP, "", ", which is not counted here, found"},
    [CLI_PROBLEM_UNCOUNTED_OBJECTION] =
        {GAP, "", ", which is not counted here, objects"},
    [CLI_PROBLEM_OVERTAKEN] =
        {GAP, "", " has an edit that missed a correction or retraction"},
    [CLI_PROBLEM_UNPUBLISHED] = {GAP, "",
                                 " has a verdict that is not published"},
    [CLI_PROBLEM_DRAFT] = {GAP, "", " has a draft, which readers don't get"},
    [CLI_PROBLEM_MISSING] = {GAP, "A record is missing here", NULL},
    [CLI_PROBLEM_ERASED] = {GAP, "A text of ", " was erased"},
    [CLI_PROBLEM_BODILESS] = {GAP, "A text of ", " is missing here"},
    [CLI_PROBLEM_FORKED] = {GAP, "A log of ", " is forked"},
    [CLI_PROBLEM_COPY_MISSING] = {GAP, "A saved copy is not here", NULL},
    [CLI_PROBLEM_UNCHECKED] = {GAP, "A quote or saved copy was not checked",
                               NULL},
    [CLI_PROBLEM_UNSAVED] = {GAP, "Where it was said, no copy was saved", NULL},
    [CLI_PROBLEM_NESTED] = {GAP,
                            "It has parts of its own, which were not checked",
                            NULL},
    [CLI_PROBLEM_CUT] = {GAP, "There are too many records to check them all",
                         NULL}};

static void put_mark(struct cli_term *term, enum weight weight)
{
    static const char *const marks[] = {"\u2717 ", "! ", "\u25cb "};

    cli_put(term, weight == BAD ? CLI_BAD : CLI_WARN, marks[weight]);
}

static void put_target(struct cli_term *term, const struct store_item *target)
{
    const uint64_t kind =
        target->is_held ? target->row->record.payload.kind : ASSAY_KIND_SOURCE;

    if (kind != ASSAY_KIND_VERDICT) {
        cli_put(term, CLI_PLAIN,
                kind == ASSAY_KIND_CLAIM ? " to the claim" : " to a source");
    } else if (target->rating == 0) {
        cli_put(term, CLI_PLAIN, " to a verdict");
    } else {
        cli_put(term, CLI_PLAIN, " to the rating ");
        cli_rating_heading(term, target->rating, ASSAY_BYTES_NONE);
    }
}

static void put_others(struct cli_term *term, const struct cli_problem *problem)
{
    const char *lead = ", with ";
    char number[FMT_NUMBER_MAX];

    fmt_number(problem->count - 1, number);
    cli_putf(term, CLI_PLAIN, " (and %s more", number);
    for (enum assay_rating rating = ASSAY_RATING_TRUE;
         rating <= ASSAY_RATING_COUNT; rating++) {
        if (rating != problem->rating &&
            (problem->ratings >> rating & 1) != 0) {
            cli_put(term, CLI_PLAIN, lead);
            cli_rating_heading(term, rating, ASSAY_BYTES_NONE);
            lead = ", ";
        }
    }
    cli_put(term, CLI_PLAIN, ")");
}

static const char *rating_lead(enum cli_problem_kind kind)
{
    if (kind == CLI_PROBLEM_BASIS) {
        return ". That verdict says ";
    }
    return kind == CLI_PROBLEM_UNCOUNTED ? " it " : ": ";
}

/* What tells the first case from others. */
static void put_subject(struct cli_term *term, enum cli_problem_kind kind,
                        const struct cli_problem *problem)
{
    const struct assay_bytes site = store_url_site(problem->url);

    if (problem->rating != 0) {
        cli_put(term, CLI_PLAIN, rating_lead(kind));
        cli_rating_heading(term, problem->rating, ASSAY_BYTES_NONE);
    }
    if (problem->target != NULL) {
        put_target(term, problem->target);
    }
    if (site.len > 0) {
        cli_put(term, CLI_PLAIN, " at ");
        cli_put_text(term, CLI_PLAIN, site, CLI_LINE);
    }
    if (sentences[kind].weight == BAD) {
        cli_dot(term);
        cli_put_item_id(term, problem->item);
    }
    if (problem->other != NULL) {
        cli_dot(term);
        cli_put_id(term, CLI_DIM, ASSAY_ID_CLAIM, problem->other->hash, 0);
    }
}

static void put_whole(struct cli_term *term, struct assay_bytes note)
{
    if (cli_brief_shows(term, note, NOTE_LINES_MAX)) {
        cli_put_text(term, CLI_PLAIN, note, CLI_LINE);
    } else {
        cli_put(term, CLI_DIM, CLI_BRIEF_LEFT_OUT);
    }
}

/* Only objections have a target. Anybody can write one, of any length. */
static void put_note(struct cli_term *term, const struct cli_problem *problem)
{
    if (problem->target != NULL) {
        cli_brief_text(term, CLI_PLAIN, problem->text, TEXT_LINES_MAX);
    } else {
        put_whole(term, problem->text);
    }
}

static void write_problem(struct cli_term *term, enum cli_problem_kind kind,
                          const struct cli_problem *problem)
{
    const struct sentence *sentence = &sentences[kind];
    const enum cli_style style = sentence->weight == BAD ? CLI_BAD : CLI_PLAIN;

    put_mark(term, sentence->weight);
    cli_put(term, style, problem->is_of_part ? "In a part: " : "");
    cli_put(term, style, sentence->before);
    if (sentence->after != NULL) {
        cli_brief_team(term, style, problem->item);
        cli_put(term, style, sentence->after);
    }
    put_subject(term, kind, problem);
    if (problem->count > 1) {
        put_others(term, problem);
    }
    if (problem->text.len > 0) {
        cli_put(term, CLI_PLAIN, ": ");
        put_note(term, problem);
    } else if (sentence->weight != BAD && problem->other == NULL) {
        cli_put(term, CLI_PLAIN, ".");
    }
    if (problem->answer.len > 0) {
        cli_next_line(term);
        cli_brief_team(term, CLI_PLAIN, problem->target);
        cli_put(term, CLI_PLAIN, " answers: ");
        put_whole(term, problem->answer);
    }
    cli_end(term);
}

/* A later correction must not push the note of an earlier one out of sight. */
static void write_corrections(struct cli_term *term,
                              const struct store_check *whole,
                              const struct cli_problem *latest)
{
    struct cli_problem all[CORRECTIONS_MAX] = {*latest};
    size_t count = 1;

    for (size_t i = 0; i <= whole->part_count; i++) {
        const struct store_events *notices =
            i == 0 ? &whole->notices : &whole->parts[i - 1]->notices;

        for (size_t at = 0;
             count < CORRECTIONS_MAX && all[0].count > 1 && at < notices->count;
             at++) {
            const struct store_event event = notices->list[at];

            if (event.kind == STORE_EVENT_ERROR && event.text.len > 0 &&
                !assay_bytes_equal(event.text, latest->text)) {
                all[0].count--;
                all[count++] = (struct cli_problem){
                    .item = event.of, .is_of_part = i > 0, .text = event.text};
            }
        }
    }
    for (size_t i = 0; i < count; i++) {
        write_problem(term, CLI_PROBLEM_CORRECTED, &all[i]);
    }
}

/* Beside a bad signature, a tick could pass for the last word. So could
 * one for some of the quotes. */
static void write_sound(struct cli_term *term,
                        const struct cli_problems *problems)
{
    const size_t count = problems->found_count == problems->quote_count
                             ? problems->found_count
                             : 0;

    if (problems->of[CLI_PROBLEM_SIGNATURE].count > 0) {
        return;
    }
    cli_put(term, CLI_GOOD, "\u2713 ");
    cli_put(term, CLI_PLAIN,
            problems->of[CLI_PROBLEM_CUT].count > 0
                ? "The signatures that were checked hold"
                : "All signatures hold");
    if (count == 1) {
        cli_put(term, CLI_PLAIN,
                ", and the claim's own quote is in its saved copy");
    } else if (count > 1) {
        cli_putf(term, CLI_PLAIN,
                 ", and the claim's own %zu quotes are in saved copies", count);
    }
    cli_put(term, CLI_PLAIN, ".");
    cli_end(term);
}

void cli_brief_problems(struct cli_term *term, const struct store_check *check,
                        const struct cli_told *told)
{
    struct cli_problems problems;

    cli_problems_find(check, told, &problems);
    struct cli_problem *reworded = &problems.of[CLI_PROBLEM_REWORDED];

    if (!reworded->is_of_part) {
        reworded->text = check->rewording.notes[0];
    }
    for (enum cli_problem_kind kind = 0; kind < CLI_PROBLEM_COUNT; kind++) {
        if (kind == CLI_PROBLEM_CORRECTED && problems.of[kind].count > 0) {
            write_corrections(term, check, &problems.of[kind]);
        } else if (problems.of[kind].count > 0) {
            write_problem(term, kind, &problems.of[kind]);
        }
    }
    cli_brief_behind(term, check);
    write_sound(term, &problems);
}

void cli_brief_behind(struct cli_term *term, const struct store_check *check)
{
    for (size_t i = 0; i < check->behind_count; i++) {
        put_mark(term, WARNING);
        cli_put(term, CLI_PLAIN, "The part from ");
        cli_brief_team(term, CLI_PLAIN, check->behind[i].item);
        cli_put(term, CLI_PLAIN, " has not been updated here since ");
        cli_put_time(term, CLI_PLAIN, check->behind[i].since_s);
        cli_put(term, CLI_PLAIN, ". It may have been corrected.");
        cli_end(term);
    }
}
