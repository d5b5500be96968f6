/* SPDX-License-Identifier: Apache-2.0 */
#include "render_tree.h"

#include "chain_words.h"
#include "origin_words.h"
#include "render_tree_parts.h"
#include "store/fact_check/state.h"
#include "store/fact_check/wordings.h"

#include <stdlib.h>

/* Which verdicts a section lists. */
enum group {
    GROUP_CURRENT,
    GROUP_WAITING,
    GROUP_WITHHELD,
    GROUP_OTHERS,
    GROUP_EARLIER
};

struct section {
    const char *heading;
    size_t count; /* Entries; a section without any is left out. */
    void (*write)(struct cli_tree *tree, const struct section *section);
    enum group group;
};

static enum group group_of(const struct store_verdict *verdict)
{
    if (cli_verdict_is_current(verdict)) {
        return GROUP_CURRENT;
    }
    if (cli_verdict_is_past(verdict) ||
        verdict->item.validity.state != ASSAY_STANDS ||
        verdict->item.is_retracted || verdict->is_superseded ||
        verdict->item.body != STORE_BODY_HELD) {
        return GROUP_EARLIER;
    }
    if (verdict->part == ASSAY_PART_WITHHELD) {
        return GROUP_WITHHELD;
    }
    return verdict->is_published ? GROUP_OTHERS : GROUP_WAITING;
}

/* Whether a verdict has a section of the first claim. After a new speaker or
 * place, the check's current verdict is on an earlier wording. */
static bool is_of_first(const struct store_chain *whole,
                        const struct store_chain *claim,
                        const struct store_verdict *verdict)
{
    return claim == whole ||
           (cli_verdict_is_current(verdict) &&
            store_wordings_have(whole, claim) && !claim->item.is_waiting &&
            store_state_shows(whole, claim, verdict));
}

static size_t count_on(const struct store_chain *whole,
                       const struct store_chain *claim, enum group group)
{
    size_t count = 0;

    for (size_t i = 0; i < claim->verdict_count; i++) {
        count += group_of(&claim->verdicts[i]) == group &&
                 is_of_first(whole, claim, &claim->verdicts[i]);
    }
    return count;
}

static size_t count_group(const struct store_chain *whole, enum group group)
{
    size_t count = 0;

    for (size_t at = 0; at <= whole->joined_count; at++) {
        count += count_on(whole, store_chain_at(whole, at), group);
    }
    return count;
}

/* Goes on with the sources and verdicts of a claim: see store_chain_at. */
static const struct store_chain *turn_to(struct cli_tree *tree, size_t at)
{
    const struct store_chain *chain = store_chain_at(tree->whole, at);

    tree->chain = chain;
    tree->is_cited = tree->flags;
    for (size_t i = 0; i < at; i++) {
        tree->is_cited += 2 * store_chain_at(tree->whole, i)->source_count;
    }
    tree->is_shown = tree->is_cited + chain->source_count;
    return chain;
}

static void note_cited(struct cli_tree *tree, const struct store_chain *chain)
{
    for (size_t i = 0; i < chain->verdict_count; i++) {
        for (size_t j = 0; j < chain->verdicts[i].cite_count; j++) {
            size_t index =
                cli_tree_find_source(chain, &chain->verdicts[i].cites[j]);

            if (index < chain->source_count) {
                tree->is_cited[index] = true;
            }
        }
    }
}

static size_t count_uncited(const struct cli_tree *tree)
{
    size_t count = 0;

    for (size_t i = 0; i < tree->chain->source_count; i++) {
        count += !tree->is_cited[i];
    }
    return count;
}

static void write_topics(struct cli_tree *tree, const struct assay_claim *claim)
{
    for (size_t i = 0; i < claim->topics.count; i++) {
        if (i == 0) {
            cli_dot(&tree->term);
        }
        cli_put(&tree->term, CLI_PLAIN, i == 0 ? "topics: " : ", ");
        cli_put_text(&tree->term, CLI_PLAIN, claim->topics.items[i], CLI_LINE);
    }
}

static void write_saying(struct cli_tree *tree, const struct assay_claim *claim)
{
    struct cli_term *term = &tree->term;

    if (claim->text.data == NULL) {
        return;
    }
    cli_render_wording(term, &tree->chain->item, claim, tree->id_chars);
    if (claim->lang.data != NULL) {
        cli_dot(term);
        cli_put(term, CLI_PLAIN, "language: ");
        cli_put_text(term, CLI_PLAIN, claim->lang, CLI_LINE);
    }
    write_topics(tree, claim);
    cli_end(term);
}

static void write_claim(struct cli_tree *tree)
{
    const struct store_chain *chain = tree->chain;
    struct cli_term *term = &tree->term;

    cli_put(term, CLI_BOLD, "CLAIM ");
    cli_tree_id(tree, &chain->item);
    if (chain->as_of_s != STORE_NOW) {
        cli_dot(term);
        cli_put(term, CLI_WARN, "as known here on ");
        cli_put_time(term, CLI_WARN, chain->as_of_s);
    }
    cli_end(term);
    cli_tree_claim(tree, CLI_BOLD, chain);
    write_saying(tree, &chain->claim);
    cli_render_state(term, &chain->item, tree->id_chars);
    if (chain->is_replaced) {
        cli_put(term, CLI_WARN, "! ");
        cli_put(term, CLI_PLAIN,
                chain->is_set_aside
                    ? "this wording came with an edit that doesn't count: see "
                    : "its team has corrected this claim: see ");
        cli_tree_named(tree, ASSAY_ID_CLAIM, &chain->replaced_by);
        if (chain->current != chain &&
            store_item_is_withdrawn(&chain->current->item)) {
            cli_put(term, CLI_WARN, ". It has WITHDRAWN the newest wording.");
        }
        cli_end(term);
    }
}

static void write_places(struct cli_tree *tree, const struct section *section)
{
    for (size_t i = 0; i < section->count; i++) {
        cli_node_begin(&tree->term, i + 1 == section->count);
        cli_tree_where(tree, &tree->chain->places[i]);
        cli_end(&tree->term);
        cli_tree_place(tree, &tree->chain->places[i]);
        cli_node_end(&tree->term);
    }
}

static void write_verdicts(struct cli_tree *tree, const struct section *section)
{
    size_t left = section->count;

    tree->term.is_dimmed = section->group == GROUP_EARLIER;
    for (size_t at = 0; left > 0; at++) {
        const struct store_chain *claim = turn_to(tree, at);

        for (size_t i = 0; i < claim->verdict_count; i++) {
            if (group_of(&claim->verdicts[i]) == section->group &&
                is_of_first(tree->whole, claim, &claim->verdicts[i])) {
                cli_tree_verdict(tree, &claim->verdicts[i], --left == 0);
            }
        }
    }
    turn_to(tree, 0);
    tree->term.is_dimmed = false;
}

static void write_uncited(struct cli_tree *tree, const struct section *section)
{
    size_t left = section->count;

    for (size_t i = 0; i < tree->chain->source_count; i++) {
        if (!tree->is_cited[i]) {
            left--;
            cli_tree_source(tree, i, left == 0);
        }
    }
}

static void write_challenges(struct cli_tree *tree,
                             const struct section *section)
{
    struct store_replies challenges = tree->chain->challenges;
    (void)section;

    challenges.more.count = 0; /* write_pages says how to go on. */
    cli_tree_replies(tree, &challenges, "challenge", true);
}

/* How the other claim relates to this one, read from this one. */
static void put_relation(struct cli_tree *tree, const struct store_link *link)
{
    struct cli_term *term = &tree->term;

    cli_put(term, CLI_PLAIN,
            link->is_outward ? "this claim \u2192 " : "this claim \u2190 ");
    cli_put(term, CLI_BOLD, assay_relation_name(link->relation));
    cli_put(term, CLI_PLAIN, link->is_outward ? " \u2192 " : " \u2190 ");
    cli_tree_named(tree, ASSAY_ID_CLAIM, &link->other.id);
    cli_end(term);
}

static void write_links(struct cli_tree *tree, const struct section *section)
{
    for (size_t i = 0; i < section->count; i++) {
        const struct store_link *link = &tree->chain->links[i];

        cli_node_begin(&tree->term, i + 1 == section->count);
        put_relation(tree, link);
        if (link->other_text.data != NULL) {
            cli_tree_says(tree, CLI_PLAIN, "", link->other_text);
        } else if (!link->other.is_held) {
            cli_put(&tree->term, CLI_WARN, "\u25cb ");
            cli_put(&tree->term, CLI_PLAIN, "that claim is not in this ledger");
            cli_end(&tree->term);
        } else {
            cli_put(&tree->term, CLI_WARN, "\u25cb ");
            cli_put(&tree->term, CLI_PLAIN, "that claim cannot be read");
            cli_end(&tree->term);
        }
        if (store_item_is_withdrawn(&link->other)) {
            cli_put(&tree->term, CLI_BAD, "\u2717 ");
            cli_put(&tree->term, CLI_PLAIN, "that claim was retracted");
            cli_tree_says(tree, CLI_PLAIN, ": ", link->other.retract_reason);
            cli_end(&tree->term);
        }
        cli_tree_says(tree, CLI_PLAIN, "Note: ", link->note);
        cli_render_state(&tree->term, &link->item, tree->id_chars);
        cli_node_end(&tree->term);
    }
}

static void write_parts(struct cli_tree *tree, const struct section *section)
{
    if (tree->chain->has_more_parts) {
        cli_put(&tree->term, CLI_WARN, "The linked claims have more parts.");
        cli_end(&tree->term);
    }
    for (size_t i = 0; i < section->count; i++) {
        cli_tree_part(tree, tree->chain->parts[i], i + 1 == section->count);
    }
}

static void write_origins(struct cli_tree *tree, const struct section *section)
{
    if (tree->chain->has_more_traces) {
        cli_put(&tree->term, CLI_WARN,
                "There are too many sources to follow them all.");
        cli_end(&tree->term);
    }
    for (size_t i = 0; i < section->count; i++) {
        const struct store_origin *origin = &tree->chain->origins[i];

        cli_node_begin(&tree->term, i + 1 == section->count);
        cli_origin_words(&tree->term, origin->resting_count);
        cli_tree_brief_source(tree, origin->source);
        for (size_t j = 0; j < origin->resting_count; j++) {
            cli_put(&tree->term, CLI_DIM, j == 0 ? "Reached from: " : ", ");
            cli_tree_id(tree, &origin->resting[j]->item);
        }
        cli_end(&tree->term);
        cli_node_end(&tree->term);
    }
}

static void write_traced(struct cli_tree *tree, const struct section *section)
{
    for (size_t i = 0; i < section->count; i++) {
        cli_tree_full_source(tree, tree->chain->traced[i],
                             i + 1 == section->count);
    }
}

static void write_missing(struct cli_tree *tree, const struct section *section)
{
    cli_put(
        &tree->term, CLI_PLAIN,
        "The records above refer to these, which this ledger does not have: ");
    for (size_t i = 0; i < section->count; i++) {
        cli_put(&tree->term, CLI_PLAIN, i == 0 ? "" : ", ");
        cli_tree_named(tree, ASSAY_ID_RECORD, &tree->chain->missing[i]);
    }
    cli_end(&tree->term);
}

/* What this page leaves out, and how to go on. */
static void write_pages(struct cli_tree *tree)
{
    char words[CLI_MORE_MAX];
    bool has_more = false;

    for (size_t i = 0; i < CLI_CHAIN_LISTS; i++) {
        if (cli_chain_more(tree->chain, i, words)) {
            if (!has_more) {
                cli_gap_line(&tree->term);
                has_more = true;
            }
            cli_put(&tree->term, CLI_PLAIN, words);
            cli_end(&tree->term);
        }
    }
}

static void write_joined_claim(struct cli_tree *tree)
{
    const struct store_chain *chain = tree->chain;
    size_t left = chain->verdict_count -
                  count_on(tree->whole, chain, GROUP_CURRENT) +
                  count_uncited(tree) + chain->challenges.count;

    write_claim(tree);
    for (size_t i = 0; i < chain->place_count; i++) {
        cli_put(&tree->term, CLI_DIM, "Where: ");
        cli_tree_where(tree, &chain->places[i]);
        cli_end(&tree->term);
    }
    for (size_t i = 0; i < chain->verdict_count; i++) {
        tree->term.is_dimmed = group_of(&chain->verdicts[i]) == GROUP_EARLIER;
        if (!is_of_first(tree->whole, chain, &chain->verdicts[i])) {
            cli_tree_verdict(tree, &chain->verdicts[i], --left == 0);
        }
    }
    tree->term.is_dimmed = false;
    for (size_t i = 0; i < chain->source_count; i++) {
        if (!tree->is_cited[i]) {
            cli_tree_source(tree, i, --left == 0);
        }
    }
    write_challenges(tree, NULL);
    write_pages(tree);
}

static void write_joined(struct cli_tree *tree, const struct section *section)
{
    for (size_t i = 0; i < section->count; i++) {
        turn_to(tree, i + 1);
        cli_node_begin(&tree->term, i + 1 == section->count);
        write_joined_claim(tree);
        cli_node_end(&tree->term);
    }
    turn_to(tree, 0);
}

static void write_section(struct cli_tree *tree, const struct section *section,
                          bool is_last)
{
    cli_gap_node(&tree->term);
    cli_node_begin(&tree->term, is_last);
    cli_put(&tree->term, CLI_BOLD, section->heading);
    cli_end(&tree->term);
    section->write(tree, section);
    cli_node_end(&tree->term);
}

static void write_sections(struct cli_tree *tree)
{
    const struct store_chain *chain = tree->chain;
    struct section sections[] = {
        {"Parts of this claim", chain->part_count, write_parts, 0},
        {"Current verdicts", count_group(chain, GROUP_CURRENT), write_verdicts,
         GROUP_CURRENT},
        {"Where the sources lead", chain->origin_count, write_origins, 0},
        {"Verdicts waiting for sign-off", count_group(chain, GROUP_WAITING),
         write_verdicts, GROUP_WAITING},
        {"Verdicts that readers don't get", count_group(chain, GROUP_WITHHELD),
         write_verdicts, GROUP_WITHHELD},
        {"Verdicts of other teams, not counted here",
         count_group(chain, GROUP_OTHERS), write_verdicts, GROUP_OTHERS},
        {"Earlier verdicts", count_group(chain, GROUP_EARLIER), write_verdicts,
         GROUP_EARLIER},
        {"Sources that no verdict cites", count_uncited(tree), write_uncited,
         0},
        {"Further sources that these rest on", chain->traced_count,
         write_traced, 0},
        {"Challenges to the claim itself", chain->challenges.count,
         write_challenges, 0},
        {"Joined claims, with their verdicts", chain->joined_count,
         write_joined, 0},
        {"Linked claims", chain->link_count, write_links, 0},
        {"Missing records", chain->missing_count, write_missing, 0},
    };
    const size_t count = sizeof(sections) / sizeof(sections[0]);
    size_t last = count;

    for (size_t i = 0; i < count; i++) {
        if (sections[i].count > 0) {
            last = i;
        }
    }
    cli_gap_node(&tree->term);
    cli_tree_standing(tree, last == count);
    for (size_t i = 0; i < count; i++) {
        if (sections[i].count > 0) {
            write_section(tree, &sections[i], i == last);
        }
    }
}

static void write_tree(struct cli_tree *tree, const char *warning)
{
    const struct store_chain *chain = tree->whole;
    const struct section places = {"Where it was said", chain->place_count,
                                   write_places, 0};

    for (size_t at = 0; at <= chain->joined_count; at++) {
        note_cited(tree, turn_to(tree, at));
    }
    turn_to(tree, 0);
    write_claim(tree);
    if (warning != NULL) {
        cli_put(&tree->term, CLI_WARN, "! ");
        cli_put(&tree->term, CLI_PLAIN, warning);
        cli_end(&tree->term);
    }
    if (chain->place_count > 0) {
        write_section(tree, &places, false);
    }
    write_sections(tree);
    write_pages(tree);
}

enum assay_err cli_render_tree(const struct store_chain *chain, FILE *out,
                               const struct cli_tree_options *options)
{
    struct cli_tree *tree = calloc(1, sizeof(*tree));
    size_t source_count = 0;
    enum assay_err err = ASSAY_E_NOMEM;

    if (tree == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; i <= chain->joined_count; i++) {
        source_count += store_chain_at(chain, i)->source_count;
    }
    tree->whole = chain;
    tree->id_chars = options->id_chars;
    tree->flags = calloc(2 * source_count + 1, sizeof(bool));
    if (tree->flags == NULL) {
        goto out;
    }
    cli_term_open(&tree->term, out, &options->look);
    write_tree(tree, options->warning);
    cli_term_close(&tree->term);
    err = ferror(out) != 0 ? ASSAY_E_IO : ASSAY_OK;

out:
    free(tree->flags);
    free(tree);
    return err;
}
