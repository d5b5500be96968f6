/* SPDX-License-Identifier: Apache-2.0 */
#include "chain_words.h"

#include "claim_words.h"
#include "formats/input/moment.h"
#include "formats/text/display.h"
#include "present/item_id.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/markup.h"
#include "protocol/utf8.h"
#include "store/presented/markup.h"

#include <inttypes.h>
#include <stdio.h>

#define RELATED_MAX 2
#define RELATED_LINES_MAX 3

bool cli_chain_more(const struct store_check *check,
                    const struct store_statement *claim, size_t index,
                    char *out)
{
    const struct {
        const char *what;
        const char *which;
        const struct store_more *more;
    } lists[CLI_CHAIN_LISTS] = {
        {"verdict", " (counted above)", &claim->verdict_more},
        {"source", "", &claim->source_more},
        {"challenge", " to the claim", &claim->challenges.more},
        {"linked claim", "",
         claim == check->statements ? &check->link_more
                                    : &(struct store_more){}},
    };
    char number[FMT_NUMBER_MAX];

    if (lists[index].more->next_lsn == 0) {
        return false;
    }
    fmt_number(lists[index].more->count, number);
    (void)snprintf(out, CLI_MORE_MAX,
                   "For %s more %s%s%s, add --after %" PRIu64 ".", number,
                   lists[index].what, lists[index].more->count == 1 ? "" : "s",
                   lists[index].which, lists[index].more->next_lsn);
    return true;
}

void cli_heading(const char *name, char *out)
{
    size_t len = 0;

    while (name[len] != '\0' && len + 1 < CLI_HEADING_MAX) {
        char letter = name[len];

        if (letter >= 'a' && letter <= 'z') {
            letter = (char)(letter - 'a' + 'A');
        }
        out[len++] = letter == '-' ? ' ' : letter;
    }
    out[len] = '\0';
}

void cli_rating_heading(struct cli_term *term, enum assay_rating rating,
                        struct assay_bytes word)
{
    static const enum cli_style styles[] = {CLI_BAD, CLI_WARN, CLI_GOOD};
    char heading[CLI_HEADING_MAX];

    cli_heading(assay_rating_name(rating), heading);
    cli_put(term, styles[assay_rating_side(rating) + 1], heading);
    cli_rating_word(term, rating, word);
}

void cli_rating_word(struct cli_term *term, enum assay_rating rating,
                     struct assay_bytes word)
{
    if (word.data != NULL && !assay_ascii_is(word, assay_rating_name(rating))) {
        cli_put(term, CLI_PLAIN, " (");
        cli_put_text(term, CLI_PLAIN, word, CLI_LINE);
        cli_put(term, CLI_PLAIN, ")");
    }
}

static void put_count(struct cli_term *term, enum cli_style style, size_t count,
                      const char *noun)
{
    static const char *const names[] = {"no",    "one",  "two", "three",
                                        "four",  "five", "six", "seven",
                                        "eight", "nine"};

    if (count < sizeof(names) / sizeof(names[0])) {
        cli_putf(term, style, "%s %s%s", names[count], noun,
                 count == 1 ? "" : "s");
    } else {
        cli_putf(term, style, "%zu %ss", count, noun);
    }
}

static const char *sentence_of(const struct assay_joint *joint)
{
    switch (joint->standing) {
    case ASSAY_STANDING_NONE:
        return "no verdict counts yet";
    case ASSAY_STANDING_SINGLE:
        return "one team has checked this";
    case ASSAY_STANDING_AGREED:
        return "the ratings agree";
    case ASSAY_STANDING_CLOSE:
        return "the ratings differ in degree, not in direction";
    case ASSAY_STANDING_CONTESTED:
        return assay_joint_summary(joint).contradicts
                   ? "the ratings contradict each other"
                   : "the ratings differ";
    }
    return "unknown";
}

void cli_put_item_id(struct cli_term *term, const struct store_item *item)
{
    char id[ASSAY_ID_TEXT_MAX];

    present_item_id(item, 0, id);
    cli_put(term, CLI_DIM, id);
}

void cli_put_team(struct cli_term *term, enum cli_style style,
                  const struct store_item *item)
{
    if (item->team_name.data != NULL) {
        cli_put_text(term, style, item->team_name, CLI_LINE);
    } else if (item->validity.authority != NULL) {
        cli_put_id(term, style, ASSAY_ID_TEAM, store_item_team(item)->hash, 0);
    } else {
        cli_put(term, style, "a team not known here");
    }
}

void cli_joint_words(struct cli_term *term, enum cli_style style,
                     const struct assay_joint *joint)
{
    const char *sentence = sentence_of(joint);

    if (joint->repeat_count == 0) {
        cli_put(term, style, sentence);
        if (joint->check_count > 1) {
            cli_putf(term, CLI_PLAIN, " (%zu team%s)", joint->team_count,
                     joint->team_count == 1 ? "" : "s");
        }
        return;
    }
    if (joint->check_count > 1) {
        cli_putf(term, style, "%s: ", sentence);
    }
    put_count(term, style, joint->check_count, "check");
    cli_put(term, style, ", repeated by ");
    put_count(term, style, joint->repeat_count, "desk");
}

const char *cli_basis_trouble(const struct assay_basis *basis)
{
    if (basis->state == ASSAY_BASIS_SUPERSEDED) {
        return "the verdict that it rests on was corrected or updated";
    }
    if (basis->state == ASSAY_BASIS_WITHDRAWN) {
        return "the verdict that it rests on was withdrawn";
    }
    return basis->is_stale ? "the check that it indirectly rests on was "
                             "replaced or withdrawn"
                           : NULL;
}

void cli_check_words(struct cli_term *term,
                     const struct assay_desk_check *check)
{
    if (check->desk.data == NULL) {
        return;
    }
    cli_put(term, CLI_PLAIN, "found ");
    if (check->rating != 0) {
        cli_put(term, CLI_BOLD, assay_rating_name(check->rating));
        cli_rating_word(term, check->rating, check->word);
    } else {
        cli_put_text(term, CLI_BOLD, check->word, CLI_LINE);
    }
    cli_put(term, CLI_PLAIN, " by ");
    cli_put_text(term, CLI_PLAIN, check->desk, CLI_LINE);
    if (check->date.data != NULL) {
        cli_put(term, CLI_PLAIN,
                check->date.len > strlen("YYYY-MM") ? " on " : " in ");
        cli_put_text(term, CLI_PLAIN, check->date, CLI_LINE);
    }
    cli_dot(term);
    cli_put(term, CLI_DIM, "reported, not counted");
    cli_end(term);
}

struct assay_text_quote cli_place_words(const struct assay_place *place)
{
    if (place->exact.data == NULL) {
        return place->text_quote;
    }
    return (struct assay_text_quote){.exact = place->exact,
                                     .prefix = place->prefix,
                                     .suffix = place->suffix};
}

const char *cli_flaw_words(enum store_quote_flaw flaw)
{
    static const char *const words[] = {
        [STORE_FLAW_DIFFERS] = "the saved copy shows these words differently",
        [STORE_FLAW_HIDDEN] =
            "the saved copy hides these words from its readers",
        [STORE_FLAW_FORMULA] =
            "the saved copy has a formula here that these words misstate",
        [STORE_FLAW_ACROSS_ROWS] =
            "the saved PDF has these words in different rows",
        [STORE_FLAW_COVERED] =
            "the saved PDF strikes out, covers or hides words of this quote"};

    return words[flaw];
}

void cli_flaw_write(struct cli_term *term, const struct store_place *place)
{
    if (place->flaw == STORE_FLAW_DIFFERS) {
        cli_put(term, CLI_WARN,
                "! the saved copy shows the quote differently: ");
        cli_put_text(term, CLI_PLAIN, place->page_words, CLI_LINE);
        cli_end(term);
    } else if (place->flaw != STORE_FLAW_NONE) {
        cli_putf(term, CLI_WARN, "! %s", cli_flaw_words(place->flaw));
        cli_end(term);
    }
}

const char *cli_place_markup(const struct store_place *place)
{
    if (assay_markup_has_stroke(place->page_words)) {
        return "the saved copy strikes out words of this quote";
    }
    if (place->flaw != STORE_FLAW_NONE) {
        return cli_flaw_words(place->flaw);
    }
    return cli_place_is_quoted(place) &&
                   assay_markup_has_stroke(cli_place_words(&place->place).exact)
               ? "in the saved copy, which strikes out words of it"
               : NULL;
}

bool cli_place_is_quoted(const struct store_place *place)
{
    return place->sight != ASSAY_UNSEEN &&
           (place->state == STORE_PLACE_FOUND ||
            place->state == STORE_PLACE_AMBIGUOUS);
}

static void write_interview(struct cli_term *term,
                            const struct assay_interview *interview)
{
    static const char *const labels[] = {
        [ASSAY_INTERVIEW_IN_PERSON] = "Interview with: ",
        [ASSAY_INTERVIEW_PHONE] = "Phone call with: ",
        [ASSAY_INTERVIEW_WRITTEN] = "Written answers from: "};

    cli_put(term, CLI_DIM, labels[interview->how]);
    cli_put_text(term, CLI_PLAIN, interview->who, CLI_LINE);
    if (interview->date.len > 0) {
        cli_dot(term);
        cli_put_text(term, CLI_PLAIN, interview->date, CLI_LINE);
    }
    cli_end(term);
}

static void write_detail(struct cli_term *term, const char *label,
                         const char *words)
{
    cli_put(term, CLI_DIM, label);
    cli_put(term, CLI_PLAIN, words);
    cli_end(term);
}

void cli_place_details(struct cli_term *term, const struct assay_place *place)
{
    char text[FMT_NUMBER_MAX];

    if (place->interview.how != ASSAY_INTERVIEW_NONE) {
        write_interview(term, &place->interview);
    }
    if (place->page > 0) {
        fmt_number(place->page, text);
        write_detail(term, "On page: ", text);
    }
    if (place->has_moment) {
        fmt_moment_write(place->moment_s, text);
        write_detail(term, "At: ", text);
    }
    if (place->show != ASSAY_SHOW_NOTHING) {
        write_detail(term, "Readers get: ",
                     place->show == ASSAY_SHOW_PLAYER ? "a player"
                                                      : "a picture");
    }
}

bool cli_place_lacks_url(const struct store_place *place)
{
    bool is_known = place->about.media_type.data != NULL;

    return is_known && !place->is_bare && place->about.url.data == NULL &&
           place->place.url.data == NULL &&
           place->place.interview.how == ASSAY_INTERVIEW_NONE;
}

void cli_review_mark(struct cli_term *term, const struct assay_review *review)
{
    if (review->is_open) {
        cli_put(term, CLI_PLAIN, " ");
        cli_put_glued(term, CLI_WARN, "[under review]");
    }
}

const char *cli_change_label(const struct assay_change *change)
{
    return change->cause == ASSAY_CAUSE_ERROR
               ? "Correction (the team's error): "
               : "Update (new facts): ";
}

void cli_says(struct cli_term *term, enum cli_style style, const char *label,
              struct assay_bytes text)
{
    if (text.data != NULL) {
        cli_put(term, CLI_DIM, label);
        cli_put_text(term, style, text, CLI_PROSE);
        cli_end(term);
    }
}

void cli_reasons_write(struct cli_term *term, enum cli_style headline_style,
                       const struct assay_verdict *verdict,
                       const struct store_original *original)
{
    static const struct store_original unchanged = {.notice = STORE_EVENT_NONE};
    const struct store_original *its = original != NULL ? original : &unchanged;

    if (store_original_outdates(its)) {
        cli_put(term, CLI_WARN,
                "! outdated: it has words of a check that has since changed");
        cli_end(term);
    }
    cli_says(term, CLI_WARN,
             its->notice == STORE_EVENT_ERROR ? "The original was corrected: "
                                              : "The original was updated: ",
             its->note);
    cli_says(term, its->is_headline_outdated ? CLI_DIM : headline_style,
             its->is_headline_outdated ? "Outdated headline: " : "Headline: ",
             verdict->headline);
    cli_says(term, its->is_rationale_outdated ? CLI_DIM : CLI_PLAIN,
             its->is_rationale_outdated ? "Outdated reasons: " : "Why: ",
             verdict->rationale);
}

void cli_namesake_mark(struct cli_term *term, const struct store_check *check,
                       const struct store_item *verdict)
{
    const struct assay_id *team = store_item_team(verdict);

    for (size_t i = 0; team != NULL && i < check->verdicts.count; i++) {
        const struct store_item *other = &check->verdicts.list[i]->item;

        if (other->team_name.len > 0 && other->validity.authority != NULL &&
            assay_bytes_equal(other->team_name, verdict->team_name) &&
            !store_item_is_by(other, team)) {
            cli_put(term, CLI_DIM, " (");
            cli_put_id(term, CLI_DIM, ASSAY_ID_TEAM, team->hash, 0);
            cli_put(term, CLI_DIM, ")");
            return;
        }
    }
}

void cli_check_state_words(struct cli_term *term, enum cli_style style,
                           const struct store_check *check)
{
    const struct assay_joint *joint = check->state == STORE_STATE_REPLACED
                                          ? &check->joint
                                          : cli_overall_of(check);
    const char *reason = store_state_reason(check->state);

    if (check->finding.lacks_text) {
        cli_put(term, style, "the verdict is not available here");
    } else if (joint->standing == ASSAY_STANDING_NONE && reason != NULL) {
        cli_put(term, style, reason);
    } else if (check->is_lost && joint->standing == ASSAY_STANDING_SINGLE) {
        cli_putf(term, style, "%s; one other team has checked this", reason);
    } else if (check->is_lost) {
        cli_putf(term, style, "%s; among the other teams, ", reason);
        cli_joint_words(term, style, joint);
    } else {
        cli_joint_words(term, style, joint);
    }
}

void cli_speaker_correction(struct cli_term *term,
                            const struct store_statement *claim)
{
    const struct assay_bytes name = claim->speaker.text;

    if (claim->speaker.is_corrected) {
        cli_put(term, CLI_WARN,
                name.len > 0 ? " (since corrected to " : " (since corrected");
        cli_put_text(term, CLI_WARN, name, CLI_LINE);
        cli_put(term, CLI_WARN, ")");
    }
}

void cli_rated_speaker(struct cli_term *term,
                       const struct store_verdict *verdict)
{
    if (verdict->other_speaker != NULL) {
        cli_dot(term);
        cli_put(term, CLI_PLAIN, "rated as claimed by ");
        cli_put_text(term, CLI_PLAIN, verdict->other_speaker->claim->speaker,
                     CLI_LINE);
        cli_speaker_correction(term, verdict->other_speaker);
    }
}

static void write_related(struct cli_term *term,
                          const struct store_check *check,
                          const struct store_verdict *verdict)
{
    const struct store_statement *rated = verdict->on->readable;
    const struct assay_claim *claim = rated->claim;

    cli_put(term, CLI_DIM, "Related check: ");
    cli_rating_heading(term, verdict->item.rating, verdict->item.word);
    cli_dot(term);
    cli_put_team(term, CLI_PLAIN, &verdict->item);
    cli_namesake_mark(term, check, &verdict->item);
    cli_put(term, CLI_PLAIN, ", of ");
    cli_claim_put(term, &(struct cli_claim_words){
                            .words.text = claim->text,
                            .is_verbatim = store_statement_is_verbatim(rated),
                            .label = "the claim: ",
                            .line_count = RELATED_LINES_MAX});
    if (claim->speaker.len + claim->said.len > 0) {
        cli_dot(term);
    }
    cli_put(term, CLI_PLAIN, claim->speaker.len > 0 ? "said by " : "");
    cli_put_text(term, CLI_PLAIN, claim->speaker, CLI_LINE);
    cli_speaker_correction(term, rated);
    if (claim->speaker.len > 0 && claim->said.len > 0) {
        cli_put(term, CLI_PLAIN, ", ");
    }
    cli_put_text(term, CLI_PLAIN, claim->said, CLI_LINE);
    cli_end(term);
}

void cli_related_write(struct cli_term *term, const struct store_check *check)
{
    const size_t count = check->related.count;

    for (size_t i = 0; i < count && i < RELATED_MAX; i++) {
        write_related(term, check, check->related.list[i]);
    }
    if (count > RELATED_MAX) {
        cli_putf(term, CLI_DIM, "and %zu more related", count - RELATED_MAX);
        cli_end(term);
    }
}
