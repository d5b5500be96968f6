/* SPDX-License-Identifier: Apache-2.0 */
/*
 * passage.h - a quote with the text around it that a proof has.
 */
#ifndef ASSAY_CLI_CHAIN_PASSAGE_H
#define ASSAY_CLI_CHAIN_PASSAGE_H

#include "../terminal/term.h"
#include "store/chain/item.h"

/* Writes a place's quote, and whether its passage bears it out. */
void cli_passage_write(struct cli_term *term, const struct store_place *place);

#endif
