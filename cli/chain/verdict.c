/* SPDX-License-Identifier: Apache-2.0 */
#include "../render/witness_words.h"
#include "tree.h"

#include "../render/chain_words.h"
#include "../render/origin_words.h"

#include <inttypes.h>

/* The rating as a heading, or why there is none. */
static void put_rating(struct cli_tree *tree,
                       const struct store_verdict *verdict)
{
    if (verdict->item.body != STORE_BODY_HELD) {
        cli_put(tree->term, CLI_WARN,
                verdict->item.body == STORE_BODY_ERASED
                    ? "A VERDICT THAT WAS ERASED"
                    : "A VERDICT THAT CANNOT BE READ");
        return;
    }
    cli_rating_heading(tree->term, verdict->verdict.rating, verdict->item.word);
}

static void put_signoffs(struct cli_tree *tree,
                         const struct store_verdict *verdict)
{
    struct cli_term *term = tree->term;

    if (verdict->is_published) {
        cli_put(term, CLI_GOOD, "\u2713 ");
        cli_put(term, CLI_PLAIN, "published, ");
    } else if (verdict->is_superseded) {
        cli_put(term, CLI_WARN, "\u25cb ");
        cli_put(term, CLI_PLAIN, "an earlier draft");
        return;
    } else if (verdict->signoffs_needed == 0) {
        cli_put(term, CLI_WARN, "\u25cb ");
        cli_put(term, CLI_PLAIN, "not published yet, ");
    } else {
        cli_put(term, CLI_WARN, "\u25cb ");
        cli_put(term, CLI_PLAIN, "waiting, ");
    }
    if (verdict->signoffs_needed == 0) {
        cli_put(term, CLI_PLAIN, "no sign-off needed");
    } else {
        cli_putf(term, CLI_PLAIN, "%" PRIu32 " of %" PRIu32 " sign-offs",
                 verdict->signoffs_count, verdict->signoffs_needed);
    }
}

/* Whether it counts, and why not. */
static void write_status(struct cli_tree *tree,
                         const struct store_verdict *verdict)
{
    struct cli_term *term = tree->term;

    if (verdict->item.version == STORE_VERSION_OVERTAKEN &&
        !verdict->item.is_waiting) {
        return;
    }
    put_signoffs(tree, verdict);
    if (verdict->is_superseded) {
        cli_dot(term);
        cli_put(term, CLI_BAD, "\u2717 ");
        cli_put(term, CLI_PLAIN, "replaced by ");
        cli_tree_named(tree, ASSAY_ID_VERDICT, &verdict->superseded_by);
    }
    if (!verdict->is_accepted) {
        cli_dot(term);
        cli_put(term, CLI_WARN, "\u25cb ");
        cli_put(term, CLI_PLAIN, "not counted here");
    } else if (verdict->is_current && !verdict->counts) {
        cli_dot(term);
        cli_put(term, CLI_WARN, "\u25cb ");
        cli_put(term, CLI_PLAIN, "not counted overall");
    }
    cli_end(term);
}

/* The status has named the verdict that supersedes this one. */
static void write_state(struct cli_tree *tree,
                        const struct store_verdict *verdict)
{
    struct store_item item = verdict->item;

    if (item.version == STORE_VERSION_SUPERSEDED && verdict->is_superseded) {
        item.version = STORE_VERSION_NONE;
    }
    cli_render_state(tree->term, &item);
}

static void write_basis(struct cli_tree *tree, const struct store_item *item)
{
    if (item->basis.state == ASSAY_BASIS_NONE) {
        return;
    }
    cli_put(tree->term, CLI_DIM, "Rests on: ");
    cli_tree_named(tree, ASSAY_ID_VERDICT, &item->basis.id);
    if (item->basis.state == ASSAY_BASIS_UNKNOWN) {
        cli_put(tree->term, CLI_WARN, " (missing here)");
    } else if (item->basis_team_name.data != NULL) {
        cli_put(tree->term, CLI_PLAIN, " by ");
        cli_put_text(tree->term, CLI_PLAIN, item->basis_team_name, CLI_LINE);
    }
    cli_end(tree->term);
}

static void write_credit(struct cli_term *term,
                         const struct store_verdict *origin)
{
    const char *before = ", signed off by ";

    cli_put(term, CLI_PLAIN, "Written by ");
    cli_render_member(term, origin->item.validity.authority,
                      origin->item.member_name);
    for (size_t i = 0; i < origin->endorsements.count; i++) {
        const struct store_reply *reply = &origin->endorsements.list[i];

        if (reply->counts) {
            cli_put(term, CLI_PLAIN, before);
            cli_render_member(term, reply->item.validity.authority,
                              reply->item.member_name);
            before = " and ";
        }
    }
    if (origin->endorsements.count == 0 && origin->signoffs_count > 0) {
        cli_putf(term, CLI_PLAIN, "%s%" PRIu32 " editor%s", before,
                 origin->signoffs_count,
                 origin->signoffs_count == 1 ? "" : "s");
    }
    cli_end(term);
}

static void write_children(struct cli_tree *tree,
                           const struct store_verdict *verdict)
{
    const struct store_replies *endorsements = &verdict->endorsements;
    const struct store_replies *challenges = &verdict->challenges;
    bool has_challenges = challenges->count + challenges->more.count > 0;
    bool has_replies =
        has_challenges || endorsements->count + endorsements->more.count > 0;

    for (size_t i = 0; i < verdict->cite_count; i++) {
        for (size_t at = 0; at < verdict->on->source_count; at++) {
            const struct store_source *source = &verdict->on->sources[at];

            if (assay_id_equal(&source->item.id, &verdict->cites[i])) {
                cli_tree_source(tree, source,
                                !has_replies && i + 1 == verdict->cite_count);
            }
        }
    }
    cli_tree_replies(tree, endorsements, "endorsement", !has_challenges);
    cli_tree_replies(tree, challenges, "challenge", true);
}

void cli_tree_verdict(struct cli_tree *tree,
                      const struct store_verdict *verdict, bool is_last)
{
    struct cli_term *term = tree->term;

    tree->claim = verdict->on;
    cli_node_begin(term, is_last);
    put_rating(tree, verdict);
    cli_review_mark(term, &verdict->item.review);
    cli_dot(term);
    cli_put_team(tree->term, CLI_BOLD, &verdict->item);
    cli_dot(term);
    cli_put_item_id(tree->term, &verdict->item);
    cli_end(term);
    cli_says(tree->term, CLI_PLAIN, cli_change_label(&verdict->verdict.change),
             verdict->verdict.change.what);
    cli_reasons_write(term, CLI_BOLD, &verdict->verdict, verdict->original);
    if (verdict->verdict.review_url.data != NULL) {
        cli_put(term, CLI_PLAIN, "Review: ");
        cli_put_text(term, CLI_PLAIN, verdict->verdict.review_url, CLI_LINE);
        cli_end(term);
    }
    cli_says(tree->term, CLI_PLAIN, "Published: ", verdict->verdict.published);
    if (verdict->verdict.published.len == 0 &&
        verdict->item.publication.was_public &&
        !assay_id_equal(&verdict->item.publication.by, &verdict->item.id)) {
        cli_put(term, CLI_PLAIN, "Published: ");
        cli_put_time(term, CLI_PLAIN, verdict->item.publication.time_s);
        cli_end(term);
    }
    if (verdict->item.publication.is_moved) {
        cli_put(term, CLI_DIM,
                verdict->item.publication.is_minor_edit
                    ? "A minor edit of "
                    : "Only the address differs from ");
        cli_tree_named(tree, ASSAY_ID_VERDICT,
                       &verdict->item.publication.moved_from);
        cli_end(term);
    }
    if (verdict->origin != NULL) {
        write_credit(term, verdict->origin);
    }
    if (verdict->draft != NULL) {
        cli_put(term, CLI_PLAIN, "Drafted by ");
        cli_render_member(term, verdict->draft->validity.authority,
                          verdict->draft->member_name);
        cli_end(term);
    }
    write_basis(tree, &verdict->item);
    write_status(tree, verdict);
    cli_stale_words(term, verdict->stale_source);
    write_state(tree, verdict);
    cli_tree_witnesses(tree, &verdict->item);
    if (verdict->other_history != NULL) {
        cli_histories_write(term, &verdict->other_history->item.id);
    }
    write_children(tree, verdict);
    cli_node_end(term);
}
