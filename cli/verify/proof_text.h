/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proof_text.h - what a proof shows, for people.
 */
#ifndef ASSAY_CLI_VERIFY_PROOF_TEXT_H
#define ASSAY_CLI_VERIFY_PROOF_TEXT_H

#include "../terminal/term.h"
#include "proof_chain.h"

/* Presents the check as it reads now, in the wording to which the proof's claim
 * leads. If that is too large, the reader becomes one for a summary, and if
 * that is too, *check_out is NULL. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err cli_proof_shown(struct cli_proof_reader *reader,
                               struct store_check **check_out);

/* Writes that check in full, with what only a proof has to say. */
void cli_proof_write(struct cli_term *term,
                     const struct cli_proof_reader *reader,
                     const struct store_check *check);

#endif
