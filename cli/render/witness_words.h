/* SPDX-License-Identifier: Apache-2.0 */
/*
 * witness_words.h - who else had a record, for people.
 */
#ifndef ASSAY_CLI_RENDER_WITNESS_WORDS_H
#define ASSAY_CLI_RENDER_WITNESS_WORDS_H

#include "../terminal/term.h"
#include "protocol/receipts/witness.h"

/* Adds one witness to a paragraph. */
void cli_witness_put(struct cli_term *term,
                     const struct assay_witness *witness);

/* Writes a paragraph, unless the dating is plain. */
void cli_dating_write(struct cli_term *term, enum assay_dating dating,
                      const struct assay_record *record);

/* Writes a paragraph that names the verdict on the other branch. */
void cli_histories_write(struct cli_term *term, const struct assay_id *other);

#endif
