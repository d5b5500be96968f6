/* SPDX-License-Identifier: Apache-2.0 */
/*
 * brief.h - an evidence chain on one screen: the claim, what desks found, the
 * parts, the tree of sources (brief_sources.h), and what was checked
 * (brief_problems.h).
 *
 * Each list shows a few entries and counts the rest. Problems are counted over
 * the whole chain, so one in an entry that is left out is still reported.
 */
#ifndef ASSAY_CLI_RENDER_BRIEF_H
#define ASSAY_CLI_RENDER_BRIEF_H

#include "../terminal/term.h"
#include "store/chain/chain.h"

/* Writes the short chain. Its signatures must have been checked. program is
 * the beginning of a suggested command, such as "assay --ledger DIR". If it is
 * empty, no command is suggested. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err cli_brief_write(struct cli_term *term,
                               const struct store_chain *chain,
                               struct assay_bytes program);

#endif
