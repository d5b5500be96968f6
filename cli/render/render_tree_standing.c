/* SPDX-License-Identifier: Apache-2.0 */
#include "render_tree_parts.h"

#include "chain_words.h"
#include "present/json/chain.h"
#include "store/fact_check/state.h"

/* Verdicts on one claim, and checks by other desks, that the summary names. */
#define NAMED_MAX 6

static void put_finding(struct cli_tree *tree, const struct store_chain *chain,
                        const struct store_verdict *verdict)
{
    struct cli_term *term = &tree->term;

    cli_tree_team(tree, CLI_PLAIN, &verdict->item);
    cli_putf(term, CLI_BOLD, ": %s",
             assay_rating_name(verdict->verdict.rating));
    cli_rating_word(term, verdict->verdict.rating, verdict->item.word);
    cli_review_mark(term, &verdict->item.review);
    if (verdict->stale_source != NULL) {
        cli_put(term, CLI_WARN, " [stale]");
    }
    if (verdict->part != ASSAY_PART_CHECK) {
        cli_put(term, CLI_PLAIN, " ");
        cli_put_glued(term, CLI_DIM,
                      verdict->counts ? "[repeats]" : "[not counted]");
    }
    if (chain != tree->chain) {
        cli_put(term, CLI_DIM, ", on ");
        cli_tree_id(tree, &chain->item);
        cli_put(term, CLI_WARN,
                store_item_is_withdrawn(&chain->item) ? " (retracted)" : "");
    }
}

/* The joined claims of a part are not printed, so an id would tell nothing. */
static bool is_named(const struct cli_tree *tree,
                     const struct store_chain *chain,
                     const struct store_verdict *verdict, bool is_part)
{
    return cli_verdict_is_current(verdict) &&
           !(is_part && store_state_is_related(tree->chain, chain, verdict));
}

/* Which team says what of one claim. */
static void write_current(struct cli_tree *tree,
                          const struct store_chain *chain, bool is_part)
{
    bool is_wordy = chain != tree->chain; /* Then each gets a line. */
    size_t count = chain->standing.current_count;
    size_t named = 0;

    for (size_t i = 0; i < chain->verdict_count; i++) {
        const struct store_item *item = &chain->verdicts[i].item;

        is_wordy |= item->word.data != NULL || item->basis.is_repeat;
        count -= chain->verdicts[i].is_latest &&
                 !is_named(tree, chain, &chain->verdicts[i], is_part);
    }
    for (size_t i = 0; i < chain->verdict_count && named < NAMED_MAX; i++) {
        if (is_named(tree, chain, &chain->verdicts[i], is_part)) {
            if (is_wordy) {
                cli_end(&tree->term);
            }
            cli_dot(&tree->term);
            put_finding(tree, chain, &chain->verdicts[i]);
            named++;
        }
    }
    if (count > named) {
        cli_dot(&tree->term);
        cli_putf(&tree->term, CLI_PLAIN, "and %zu more", count - named);
    }
    cli_end(&tree->term);
}

/* Names up to room checks by other desks; returns the room that is left. */
static size_t write_checks(struct cli_term *term,
                           const struct store_chain *chain, size_t room)
{
    for (size_t i = 0; i < chain->source_count && room > 0; i++) {
        if (chain->sources[i].is_check) {
            cli_check_words(term, &chain->sources[i].source.check);
            room--;
        }
    }
    return room;
}

static void write_warnings(struct cli_term *term,
                           const struct store_chain *chain)
{
    const size_t stale_count = chain->joint.stale_count;

    if (chain->standing.is_unsettled) {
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
    if (chain->has_too_many_joined) {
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
    const struct store_chain *chain = tree->chain;
    struct cli_term *term = &tree->term;
    size_t room = NAMED_MAX;

    cli_node_begin(term, is_last);
    cli_put(term, CLI_BOLD, "Overall: ");
    cli_check_state_words(term, CLI_BOLD, chain);
    cli_end(term);
    for (size_t i = 0; i <= chain->joined_count; i++) {
        write_current(tree, store_chain_at(chain, i), false);
    }
    if (chain->joined_count > 0) {
        cli_put(term, CLI_DIM, "Without the joined claims: ");
        cli_joint_words(term, CLI_PLAIN, &chain->alone);
        cli_end(term);
    }
    for (size_t i = 0; i <= chain->joined_count; i++) {
        room = write_checks(term, store_chain_at(chain, i), room);
    }
    write_warnings(term, chain);
    cli_node_end(term);
}

void cli_tree_part(struct cli_tree *tree, const struct store_chain *part,
                   bool is_last)
{
    const struct store_chain *whole = tree->chain;
    struct cli_term *term = &tree->term;

    tree->chain = part;
    cli_node_begin(term, is_last);
    cli_tree_claim(tree, CLI_PLAIN, part);
    for (size_t i = 0; i <= part->joined_count; i++) {
        if (store_chain_at(part, i)->shares_ratings) {
            write_current(tree, store_chain_at(part, i), true);
        }
    }
    cli_check_state_words(term, CLI_DIM, part);
    cli_put(term, CLI_WARN, part->item.is_waiting ? " (draft)" : "");
    cli_dot(term);
    cli_tree_id(tree, &part->item);
    cli_end(term);
    cli_related_write(term, part);
    cli_node_end(term);
    tree->chain = whole;
}
