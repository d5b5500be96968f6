/* SPDX-License-Identifier: Apache-2.0 */
/*
 * state.h - what was checked of one record, and what is wrong with it.
 */
#ifndef ASSAY_CLI_RENDER_STATE_H
#define ASSAY_CLI_RENDER_STATE_H

#include "../terminal/term.h"
#include "store/chain/item.h"

/*
 * Writes what was checked of one record, as every record of a tree has it: a
 * paragraph on the signature, who speaks and when, and one for whatever is
 * wrong with it. show and log use it, too.
 */
void cli_render_state(struct cli_term *term, const struct store_item *item);

/* Adds a signer: "NAME (editor)", "an editor" or "the root key". */
void cli_render_member(struct cli_term *term,
                       const struct assay_authority *authority,
                       struct assay_bytes name);

/* The second of these paragraphs alone, of a record that is held: nothing
 * where nothing is wrong. */
void cli_render_faults(struct cli_term *term, const struct store_item *item);

/*
 * Adds who worded a claim, and after whom: "worded by DESK, from what SPEAKER
 * said (DATE)". The text of a claim is its author's, even where it names who
 * said it: only what stands in a captured page is a quote.
 */
void cli_render_wording(struct cli_term *term, const struct store_item *item,
                        const struct assay_claim *claim);

#endif
