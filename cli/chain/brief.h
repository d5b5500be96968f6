/* SPDX-License-Identifier: Apache-2.0 */
/*
 * brief.h - an evidence chain on one screen: the claim, what desks found, the
 * parts, the tree of sources (brief_sources.h), and what was checked
 * (brief_problems.h).
 *
 * Each list shows a few entries and counts the rest. Problems are counted over
 * the whole chain, so one in an entry that is left out is still reported.
 */
#ifndef ASSAY_CLI_CHAIN_BRIEF_H
#define ASSAY_CLI_CHAIN_BRIEF_H

#include "../terminal/term.h"
#include "store/presented/check.h"

/* program is as in struct cli_chain_form. */
void cli_brief_write(struct cli_term *term, const struct store_check *check,
                     struct assay_bytes program);

#endif
