/* SPDX-License-Identifier: Apache-2.0 */
/*
 * render_tree_parts.h - the records inside a tree, for render_tree.c, which
 * puts them in order.
 */
#ifndef ASSAY_CLI_RENDER_RENDER_TREE_PARTS_H
#define ASSAY_CLI_RENDER_RENDER_TREE_PARTS_H

#include "render_tree.h"

struct cli_tree {
    struct cli_term term;
    const struct store_chain *whole;
    const struct store_chain *chain; /* The claim at hand. */
    size_t id_chars;
    bool *is_cited; /* By source: a verdict of this page cites it. */
    bool *is_shown; /* By source: it was written in full above. */
    bool *flags;    /* These two lists, of each claim in turn. */
};

/* Adds a record's id; of one that is not held, or that has no prefix of its
 * own, with the prefix that the type has. */
void cli_tree_id(struct cli_tree *tree, const struct store_item *item);
void cli_tree_named(struct cli_tree *tree, enum assay_id_type type,
                    const struct assay_id *id);

/* Adds a team's name, or its id where the name is not held. */
void cli_tree_team(struct cli_tree *tree, enum cli_style style,
                   const struct store_item *item);

/* Writes a paragraph of what a record's author says, behind a label of ours;
 * none for none. Quotation marks are left to what stands in a captured page:
 * below a link they would put the words into that page's mouth. */
void cli_tree_says(struct cli_tree *tree, enum cli_style style,
                   const char *label, struct assay_bytes text);

/* Writes a claim's text, if it is held. Scripts read this line, so it never has
 * quotation marks. */
void cli_tree_claim(struct cli_tree *tree, enum cli_style style,
                    const struct store_chain *chain);

/* Adds where something was said: the title of a captured page, or a URL. */
void cli_tree_where(struct cli_tree *tree, const struct store_place *place);

/* Writes the quote, and whether it was found. */
void cli_tree_place(struct cli_tree *tree, const struct store_place *place);

/* Each writes nodes below the current one. */
void cli_tree_standing(struct cli_tree *tree, bool is_last);
void cli_tree_verdict(struct cli_tree *tree,
                      const struct store_verdict *verdict, bool is_last);
void cli_tree_source(struct cli_tree *tree, size_t index, bool is_last);
void cli_tree_part(struct cli_tree *tree, const struct store_chain *part,
                   bool is_last);

/* Writes a source in full, whether the chain lists it or a trace leads to it.
 */
void cli_tree_full_source(struct cli_tree *tree,
                          const struct store_source *source, bool is_last);

/* Writes where a source is, with its id. */
void cli_tree_brief_source(struct cli_tree *tree,
                           const struct store_source *source);

/* Writes a node for each reply, and one that says how many more there are and
 * how to see them. is_last: nothing follows. */
void cli_tree_replies(struct cli_tree *tree,
                      const struct store_replies *replies, const char *what,
                      bool is_last);

/* The index of a source; chain->source_count if it is not there. */
size_t cli_tree_find_source(const struct store_chain *chain,
                            const struct assay_id *id);

/* Who else had a verdict or capture. */
void cli_tree_witnesses(struct cli_tree *tree, const struct store_item *item);

#endif
