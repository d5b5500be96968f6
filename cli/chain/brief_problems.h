/* SPDX-License-Identifier: Apache-2.0 */
/*
 * brief_problems.h - the end of the short chain: what is not in order, and what
 * is.
 */
#ifndef ASSAY_CLI_CHAIN_BRIEF_PROBLEMS_H
#define ASSAY_CLI_CHAIN_BRIEF_PROBLEMS_H

#include "../terminal/term.h"
#include "problems.h"

/* Writes a paragraph for each kind of problem, with its first case and the
 * number of the others, and then one for what holds. */
void cli_brief_problems(struct cli_term *term, const struct store_check *check,
                        const struct cli_told *told);

/* A paragraph for each desk whose corrections no longer arrive. */
void cli_brief_behind(struct cli_term *term, const struct store_check *check);

#endif
