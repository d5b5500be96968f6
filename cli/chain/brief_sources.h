/* SPDX-License-Identifier: Apache-2.0 */
/*
 * brief_sources.h - the tree of sources in the short chain. Below each
 * cited source stand its quoted words, and whether its saved copy has them.
 */
#ifndef ASSAY_CLI_CHAIN_BRIEF_SOURCES_H
#define ASSAY_CLI_CHAIN_BRIEF_SOURCES_H

#include "../terminal/term.h"
#include "problems.h"

/* Writes a heading and the first sources: up to shown_max, which is at most
 * CLI_TOLD_MAX, and fewer if their quotes are long. Withdrawn ones are left to
 * brief_problems.h. */
void cli_brief_sources(struct cli_term *term, const struct store_check *check,
                       size_t shown_max, struct cli_told *told_out);

/* Writes a line with the command that opens a copy of one of those sources,
 * a quoted one if possible, or else the claim's. program is how the command
 * begins. */
void cli_brief_open_command(struct cli_term *term, struct assay_bytes program,
                            const struct store_check *check,
                            const struct cli_told *told);

#endif
