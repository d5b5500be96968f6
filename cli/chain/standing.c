/* SPDX-License-Identifier: Apache-2.0 */
#include "tree.h"

#include "../render/brief_words.h"

/* Verdicts on one claim, and checks by other desks, that the summary names. */
#define NAMED_MAX 6

static void put_finding(struct cli_term *term, const struct store_check *check,
                        const struct store_verdict *verdict)
{
    cli_put_team(term, CLI_PLAIN, &verdict->item);
    cli_putf(term, CLI_BOLD, ": %s",
             assay_rating_name(verdict->verdict.rating));
    cli_rating_word(term, verdict->verdict.rating, verdict->item.word);
    cli_review_mark(term, &verdict->item.review);
    cli_brief_tag(term, verdict->stale_source != NULL, "stale");
    cli_brief_tag(term, store_verdict_is_repeat(verdict), "repeats");
    cli_brief_tag(term, !verdict->counts, "not counted");
    if (verdict->on != check->statements) {
        cli_put(term, CLI_DIM, ", on ");
        cli_put_item_id(term, verdict->on->item);
        cli_put(term, CLI_WARN,
                store_item_is_withdrawn(verdict->on->item) ? " (retracted)"
                                                           : "");
    }
}

/* The joined claims of a part are not printed, so an id would tell nothing. */
static bool is_named(const struct store_verdict *verdict, bool is_part)
{
    return cli_verdict_is_current(verdict) && !(is_part && verdict->is_related);
}

/* Which team says what of one claim. */
static void write_current(struct cli_term *term,
                          const struct store_check *check,
                          const struct store_statement *claim, bool is_part)
{
    bool is_wordy = claim != check->statements; /* Then each gets a line. */
    size_t count = claim->standing.current_count;
    size_t named = 0;

    for (size_t i = 0; i < claim->verdict_count; i++) {
        const struct store_verdict *verdict = &claim->verdicts[i];

        is_wordy |=
            verdict->item.word.data != NULL || verdict->item.basis.is_repeat;
        count -= verdict->is_latest && !is_named(verdict, is_part);
    }
    for (size_t i = 0; i < claim->verdict_count && named < NAMED_MAX; i++) {
        if (is_named(&claim->verdicts[i], is_part)) {
            if (is_wordy) {
                cli_end(term);
            }
            cli_dot(term);
            put_finding(term, check, &claim->verdicts[i]);
            named++;
        }
    }
    if (count > named) {
        cli_dot(term);
        cli_putf(term, CLI_PLAIN, "and %zu more", count - named);
    }
    cli_end(term);
}

static void write_warnings(struct cli_term *term,
                           const struct store_check *check)
{
    const size_t stale_count = check->joint.stale_count;

    if (check->statements->standing.is_unsettled) {
        cli_put(term, CLI_WARN, "! ");
        cli_put(term, CLI_PLAIN, "one team has several current verdicts");
        cli_end(term);
    }
    if (stale_count > 0) {
        cli_put(term, CLI_WARN, "! ");
        cli_putf(
            term, CLI_PLAIN, "%zu %s on a check that was replaced or withdrawn",
            stale_count, stale_count == 1 ? "verdict rests" : "verdicts rest");
        cli_end(term);
    }
    if (check->has_too_many_joined) {
        cli_put(term, CLI_WARN, "! ");
        cli_putf(term, CLI_PLAIN,
                 "more than %d claims are linked as the same, so other desks' "
                 "links are not counted",
                 ASSAY_JOINED_MAX);
        cli_end(term);
    }
}

void cli_tree_standing(struct cli_tree *tree, bool is_last)
{
    const struct store_check *check = tree->check;
    struct cli_term *term = tree->term;

    cli_node_begin(term, is_last);
    cli_put(term, CLI_BOLD, "Overall: ");
    cli_check_state_words(term, CLI_BOLD, check);
    cli_end(term);
    for (size_t i = 0; i < check->statement_count; i++) {
        write_current(term, check, &check->statements[i], false);
    }
    if (check->statement_count > 1 && !tree->form->is_of_proof) {
        cli_put(term, CLI_DIM, "Without the joined claims: ");
        cli_joint_words(term, CLI_PLAIN, &check->alone);
        cli_end(term);
    }
    for (size_t i = 0; i < check->reported.count && i < NAMED_MAX; i++) {
        cli_check_words(term, &check->reported.list[i]->source.check);
    }
    write_warnings(term, check);
    cli_node_end(term);
}

void cli_tree_part(struct cli_tree *tree, const struct store_check *part,
                   bool is_last)
{
    struct cli_term *term = tree->term;

    cli_node_begin(term, is_last);
    cli_tree_claim(tree, CLI_PLAIN, part->claim);
    for (size_t i = 0; i < part->statement_count; i++) {
        if (part->statements[i].shares_ratings) {
            write_current(term, part, &part->statements[i], true);
        }
    }
    cli_check_state_words(term, CLI_DIM, part);
    cli_put(term, CLI_WARN, part->item->is_waiting ? " (draft)" : "");
    cli_dot(term);
    cli_put_item_id(term, part->item);
    cli_end(term);
    cli_related_write(term, part);
    cli_node_end(term);
}
