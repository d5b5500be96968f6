/* SPDX-License-Identifier: Apache-2.0 */
#include "chain.h"

#include "../render/origin_words.h"
#include "brief.h"
#include "brief_problems.h"
#include "protocol/rules/trace.h"
#include "system/array.h"
#include "tree.h"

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
    if (verdict->is_past || verdict->item.validity.state != ASSAY_STANDS ||
        verdict->item.is_retracted || verdict->is_superseded ||
        verdict->item.body != STORE_BODY_HELD) {
        return GROUP_EARLIER;
    }
    if (store_verdict_is_withheld(verdict)) {
        return GROUP_WITHHELD;
    }
    return verdict->is_published ? GROUP_OTHERS : GROUP_WAITING;
}

/* Whether a verdict has a section of the first claim. After a new speaker or
 * place, the check's current verdict is on an earlier wording. */
static bool is_of_first(const struct store_check *check,
                        const struct store_verdict *verdict)
{
    return verdict->on == check->statements ||
           (cli_verdict_is_current(verdict) && verdict->is_beside &&
            verdict->on->is_wording && !verdict->on->item->is_waiting);
}

static bool is_in_group(const struct store_check *check,
                        const struct store_verdict *verdict, enum group group)
{
    return group_of(verdict) == group && is_of_first(check, verdict);
}

static size_t count_group(const struct store_check *check, enum group group)
{
    size_t count = 0;

    for (size_t i = 0; i < check->verdicts.count; i++) {
        count += is_in_group(check, check->verdicts.list[i], group);
    }
    return count;
}

/* By any verdict of this page. */
static bool is_cited(const struct store_statement *claim,
                     const struct store_source *source)
{
    for (size_t i = 0; i < claim->verdict_count; i++) {
        if (system_array_has_id(claim->verdicts[i].cites,
                                claim->verdicts[i].cite_count,
                                &source->item.id)) {
            return true;
        }
    }
    return false;
}

static size_t count_uncited(const struct store_statement *claim)
{
    size_t count = 0;

    for (size_t i = 0; i < claim->source_count; i++) {
        count += !is_cited(claim, &claim->sources[i]);
    }
    return count;
}

static void write_topics(struct cli_tree *tree, const struct assay_claim *claim)
{
    for (size_t i = 0; i < claim->topics.count; i++) {
        if (i == 0) {
            cli_dot(tree->term);
        }
        cli_put(tree->term, CLI_PLAIN, i == 0 ? "topics: " : ", ");
        cli_put_text(tree->term, CLI_PLAIN, claim->topics.items[i], CLI_LINE);
    }
}

static void write_saying(struct cli_tree *tree, const struct assay_claim *claim)
{
    struct cli_term *term = tree->term;

    if (claim->text.data == NULL) {
        return;
    }
    cli_render_wording(term, tree->claim->item, claim);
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
    const struct store_statement *claim = tree->claim;
    struct cli_term *term = tree->term;

    cli_put(term, CLI_BOLD, "CLAIM ");
    cli_put_item_id(tree->term, claim->item);
    if (tree->check->as_of_s != STORE_NOW) {
        cli_dot(term);
        cli_put(term, CLI_WARN, "as known here on ");
        cli_put_time(term, CLI_WARN, tree->check->as_of_s);
    }
    cli_end(term);
    cli_tree_claim(tree, CLI_BOLD, claim->claim);
    write_saying(tree, claim->claim);
    cli_render_state(term, claim->item);
    if (claim->is_replaced) {
        cli_put(term, CLI_WARN, "! ");
        cli_put(term, CLI_PLAIN,
                claim->is_set_aside
                    ? "this wording came with an edit that doesn't count: see "
                    : "its team has corrected this claim: see ");
        cli_tree_named(tree, ASSAY_ID_CLAIM, &claim->replaced_by);
        if (claim->newest != claim &&
            store_item_is_withdrawn(claim->newest->item)) {
            cli_put(term, CLI_WARN, ". It has WITHDRAWN the newest wording.");
        }
        cli_end(term);
    }
}

static void write_places(struct cli_tree *tree, const struct section *section)
{
    for (size_t i = 0; i < section->count; i++) {
        cli_node_begin(tree->term, i + 1 == section->count);
        cli_tree_where(tree, &tree->claim->places[i]);
        cli_end(tree->term);
        cli_tree_place(tree, &tree->claim->places[i]);
        cli_node_end(tree->term);
    }
}

static void write_verdicts(struct cli_tree *tree, const struct section *section)
{
    const struct store_check *check = tree->check;
    size_t left = section->count;

    tree->term->is_dimmed = section->group == GROUP_EARLIER;
    for (size_t i = 0; i < check->verdicts.count; i++) {
        if (is_in_group(check, check->verdicts.list[i], section->group)) {
            cli_tree_verdict(tree, check->verdicts.list[i], --left == 0);
        }
    }
    tree->claim = check->statements;
    tree->term->is_dimmed = false;
}

/* The section's count may include what follows the sources. */
static void write_uncited(struct cli_tree *tree, const struct section *section)
{
    const struct store_statement *claim = tree->claim;
    size_t left = section->count;

    for (size_t i = 0; i < claim->source_count; i++) {
        if (!is_cited(claim, &claim->sources[i])) {
            cli_tree_source(tree, &claim->sources[i], --left == 0);
        }
    }
}

static void write_challenges(struct cli_tree *tree,
                             const struct section *section)
{
    struct store_replies challenges = tree->claim->challenges;
    (void)section;

    challenges.more.count = 0; /* write_pages says how to go on. */
    cli_tree_replies(tree, &challenges, "challenge", true);
}

/* How the other claim relates to this one, read from this one. */
static void put_relation(struct cli_tree *tree, const struct store_link *link)
{
    struct cli_term *term = tree->term;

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
        const struct store_link *link = &tree->check->links[i];

        cli_node_begin(tree->term, i + 1 == section->count);
        put_relation(tree, link);
        if (link->other_text.data != NULL) {
            cli_says(tree->term, CLI_PLAIN, "", link->other_text);
        } else if (!link->other.is_held) {
            cli_put(tree->term, CLI_WARN, "\u25cb ");
            cli_put(tree->term, CLI_PLAIN, "that claim is not in this ledger");
            cli_end(tree->term);
        } else {
            cli_put(tree->term, CLI_WARN, "\u25cb ");
            cli_put(tree->term, CLI_PLAIN, "that claim cannot be read");
            cli_end(tree->term);
        }
        if (store_item_is_withdrawn(&link->other)) {
            cli_put(tree->term, CLI_BAD, "\u2717 ");
            cli_put(tree->term, CLI_PLAIN, "that claim was retracted");
            cli_says(tree->term, CLI_PLAIN, ": ", link->other.retract_reason);
            cli_end(tree->term);
        }
        cli_says(tree->term, CLI_PLAIN, "Note: ", link->note);
        cli_render_state(tree->term, &link->item);
        cli_node_end(tree->term);
    }
}

static void write_parts(struct cli_tree *tree, const struct section *section)
{
    if (tree->check->has_more_parts) {
        cli_put(tree->term, CLI_WARN, "The linked claims have more parts.");
        cli_end(tree->term);
    }
    for (size_t i = 0; i < section->count; i++) {
        cli_tree_part(tree, tree->check->parts[i], i + 1 == section->count);
    }
}

static void write_origins(struct cli_tree *tree, const struct section *section)
{
    if (tree->check->has_more_traces) {
        cli_put(tree->term, CLI_WARN,
                "There are too many sources to follow them all.");
        cli_end(tree->term);
    }
    for (size_t i = 0; i < section->count; i++) {
        const struct store_origin *origin = &tree->check->origins[i];

        cli_node_begin(tree->term, i + 1 == section->count);
        cli_origin_words(tree->term, origin->resting_count);
        cli_tree_brief_source(tree, origin->source);
        for (size_t j = 0; j < origin->resting_count; j++) {
            cli_put(tree->term, CLI_DIM, j == 0 ? "Reached from: " : ", ");
            cli_put_item_id(tree->term, &origin->resting[j]->item);
        }
        cli_end(tree->term);
        cli_node_end(tree->term);
    }
}

static void write_traced(struct cli_tree *tree, const struct section *section)
{
    for (size_t i = 0; i < section->count; i++) {
        cli_tree_source(tree, tree->check->traced.list[i],
                        i + 1 == section->count);
    }
}

static void write_missing(struct cli_tree *tree, const struct section *section)
{
    cli_put(
        tree->term, CLI_PLAIN,
        "The records above refer to these, which this ledger does not have: ");
    for (size_t i = 0; i < section->count; i++) {
        cli_put(tree->term, CLI_PLAIN, i == 0 ? "" : ", ");
        cli_tree_named(tree, ASSAY_ID_RECORD, &tree->check->missing[i]);
    }
    cli_end(tree->term);
}

/* What this page leaves out, and how to go on. */
static void write_pages(struct cli_tree *tree)
{
    char words[CLI_MORE_MAX];
    bool has_more = false;

    for (size_t i = 0; i < CLI_CHAIN_LISTS; i++) {
        if (cli_chain_more(tree->check, tree->claim, i, words)) {
            if (!has_more) {
                cli_gap_line(tree->term);
                has_more = true;
            }
            cli_put(tree->term, CLI_PLAIN, words);
            cli_end(tree->term);
        }
    }
}

static void write_joined_claim(struct cli_tree *tree)
{
    const struct store_statement *claim = tree->claim;
    struct section rest = {.count =
                               count_uncited(claim) + claim->challenges.count};

    write_claim(tree);
    for (size_t i = 0; i < claim->place_count; i++) {
        cli_put(tree->term, CLI_DIM, "Where: ");
        cli_tree_where(tree, &claim->places[i]);
        cli_end(tree->term);
    }
    for (size_t i = 0; i < claim->verdict_count; i++) {
        rest.count += !is_of_first(tree->check, &claim->verdicts[i]);
    }
    for (size_t i = 0; i < claim->verdict_count; i++) {
        tree->term->is_dimmed = group_of(&claim->verdicts[i]) == GROUP_EARLIER;
        if (!is_of_first(tree->check, &claim->verdicts[i])) {
            cli_tree_verdict(tree, &claim->verdicts[i], --rest.count == 0);
        }
    }
    tree->term->is_dimmed = false;
    write_uncited(tree, &rest);
    write_challenges(tree, NULL);
    write_pages(tree);
}

static void write_joined(struct cli_tree *tree, const struct section *section)
{
    for (size_t i = 0; i < section->count; i++) {
        tree->claim = &tree->check->statements[i + 1];
        cli_node_begin(tree->term, i + 1 == section->count);
        write_joined_claim(tree);
        cli_node_end(tree->term);
    }
    tree->claim = tree->check->statements;
}

static void write_section(struct cli_tree *tree, const struct section *section,
                          bool is_last)
{
    cli_gap_node(tree->term);
    cli_node_begin(tree->term, is_last);
    cli_put(tree->term, CLI_BOLD, section->heading);
    cli_end(tree->term);
    section->write(tree, section);
    cli_node_end(tree->term);
}

static void write_sections(struct cli_tree *tree)
{
    const struct store_check *check = tree->check;
    struct section sections[] = {
        {"Parts of this claim", check->part_count, write_parts, 0},
        {"Current verdicts", count_group(check, GROUP_CURRENT), write_verdicts,
         GROUP_CURRENT},
        {"Where the sources lead", check->origin_count, write_origins, 0},
        {"Verdicts waiting for sign-off", count_group(check, GROUP_WAITING),
         write_verdicts, GROUP_WAITING},
        {"Verdicts that readers don't get", count_group(check, GROUP_WITHHELD),
         write_verdicts, GROUP_WITHHELD},
        {"Verdicts of other teams, not counted here",
         count_group(check, GROUP_OTHERS), write_verdicts, GROUP_OTHERS},
        {"Earlier verdicts", count_group(check, GROUP_EARLIER), write_verdicts,
         GROUP_EARLIER},
        {"Sources that no verdict cites", count_uncited(tree->claim),
         write_uncited, 0},
        {"Further sources that these rest on", check->traced.count,
         write_traced, 0},
        {"Challenges to the claim itself", tree->claim->challenges.count,
         write_challenges, 0},
        {"Joined claims, with their verdicts", check->statement_count - 1,
         write_joined, 0},
        {"Linked claims", check->link_count, write_links, 0},
        {"Missing records", check->missing_count, write_missing, 0},
    };
    const size_t count = sizeof(sections) / sizeof(sections[0]);
    size_t last = count;

    for (size_t i = 0; i < count; i++) {
        if (sections[i].count > 0) {
            last = i;
        }
    }
    cli_gap_node(tree->term);
    cli_tree_standing(tree, last == count);
    for (size_t i = 0; i < count; i++) {
        if (sections[i].count > 0) {
            write_section(tree, &sections[i], i == last);
        }
    }
}

static void write_tree(struct cli_term *term, const struct store_check *check,
                       const struct cli_chain_form *form)
{
    struct cli_tree tree = {term, form, check, check->statements, {}};
    const struct section places = {"Where it was said", tree.claim->place_count,
                                   write_places, 0};

    write_claim(&tree);
    if (form->warning != NULL) {
        cli_put(term, CLI_WARN, "! ");
        cli_put(term, CLI_PLAIN, form->warning);
        cli_end(term);
    }
    cli_brief_behind(term, check);
    if (places.count > 0) {
        write_section(&tree, &places, false);
    }
    write_sections(&tree);
    write_pages(&tree);
    assay_buffer_clear(&tree.shown);
}

static bool has_check(const struct store_check *const *list, size_t count,
                      const struct store_check *check)
{
    while (count > 0 && list[count - 1] != check) {
        count--;
    }
    return count > 0;
}

/* Each part once, at whatever depth. */
static void write_trees_of_parts(struct cli_term *term,
                                 const struct store_check *whole)
{
    const struct store_check *all[ASSAY_PARTS_MAX + 1] = {whole};
    size_t count = 1;

    for (size_t at = 0; at < count; at++) {
        for (size_t i = 0; i < all[at]->part_count; i++) {
            if (!has_check(all, count, all[at]->parts[i])) {
                all[count++] = all[at]->parts[i];
            }
        }
    }
    for (size_t i = 1; i < count; i++) {
        cli_gap_line(term);
        cli_putf(term, CLI_BOLD, "Part %zu of %zu", i, count - 1);
        cli_end(term);
        write_tree(term, all[i], &(struct cli_chain_form){.is_of_proof = true});
    }
}

void cli_chain_write(struct cli_term *term, const struct store_check *check,
                     const struct cli_chain_form *form)
{
    if (form->is_brief) {
        cli_brief_write(term, check, form->program);
        return;
    }
    write_tree(term, check, form);
    if (form->is_of_proof) {
        write_trees_of_parts(term, check);
    }
}
