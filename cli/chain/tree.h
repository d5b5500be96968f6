/* SPDX-License-Identifier: Apache-2.0 */
/*
 * tree.h - the records inside the full chain, which chain.c puts in order.
 */
#ifndef ASSAY_CLI_CHAIN_TREE_H
#define ASSAY_CLI_CHAIN_TREE_H

#include "../render/chain_words.h"
#include "../render/state.h"
#include "chain.h"

struct cli_tree {
    struct cli_term *term;
    const struct cli_chain_form *form;
    const struct store_check *check;
    const struct store_statement *claim; /* The one at hand. */
    struct assay_buffer shown; /* The sources that were written in full. */
};

/* Adds an id with the prefix that its type has. */
void cli_tree_named(struct cli_tree *tree, enum assay_id_type type,
                    const struct assay_id *id);

/* Writes a claim's text, if it is held. Scripts read this line, so it never has
 * quotation marks. */
void cli_tree_claim(struct cli_tree *tree, enum cli_style style,
                    const struct assay_claim *claim);

/* Adds where something was said: the title of a captured page, or a URL. */
void cli_tree_where(struct cli_tree *tree, const struct store_place *place);

/* Writes the quote, and whether it was found. */
void cli_tree_place(struct cli_tree *tree, const struct store_place *place);

/* Each writes nodes below the current one. */
void cli_tree_standing(struct cli_tree *tree, bool is_last);
void cli_tree_verdict(struct cli_tree *tree,
                      const struct store_verdict *verdict, bool is_last);
void cli_tree_source(struct cli_tree *tree, const struct store_source *source,
                     bool is_last);
void cli_tree_part(struct cli_tree *tree, const struct store_check *part,
                   bool is_last);

/* Writes where a source is, with its id. */
void cli_tree_brief_source(struct cli_tree *tree,
                           const struct store_source *source);

/* Writes a node for each reply, and one that says how many more there are and
 * how to see them. is_last: nothing follows. */
void cli_tree_replies(struct cli_tree *tree,
                      const struct store_replies *replies, const char *what,
                      bool is_last);

/* Who else had a verdict or capture. */
void cli_tree_witnesses(struct cli_tree *tree, const struct store_item *item);

#endif
