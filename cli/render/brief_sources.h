/* SPDX-License-Identifier: Apache-2.0 */
/*
 * brief_sources.h - the tree of sources in the short chain, one line each.
 */
#ifndef ASSAY_CLI_RENDER_BRIEF_SOURCES_H
#define ASSAY_CLI_RENDER_BRIEF_SOURCES_H

#include "../terminal/term.h"
#include "store/fact_check/source_tree.h"

/* Writes a heading and the first sources. Withdrawn ones are left to
 * brief_problems.h. */
void cli_brief_sources(struct cli_term *term,
                       const struct store_source_tree *tree, size_t shown_max);

/* Begins a paragraph with a sentence, if sources have no saved copy. */
void cli_brief_copies(struct cli_term *term,
                      const struct store_source_tree *tree);

#endif
