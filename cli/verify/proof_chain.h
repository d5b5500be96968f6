/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proof_chain.h - a proof as a presented check, so that it reads like the chain
 * of a ledger.
 *
 * A ledger can't hold a proof, whose logs have gaps. So the chain is put
 * together here, from the rules that protocol/ has for proofs. Every team
 * counts. It has no single sign-offs, witnesses or pages, and of the links only
 * those to its parts.
 */
#ifndef ASSAY_CLI_VERIFY_PROOF_CHAIN_H
#define ASSAY_CLI_VERIFY_PROOF_CHAIN_H

#include "proof_items.h"
#include "store/presented/check.h"

/* Presents any claim of the proof. The check lives in the arena, and borrows
 * from the proof. ASSAY_E_LIMIT if it is too large; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err cli_proof_check(struct cli_proof_reader *reader,
                               const struct assay_id *claim,
                               struct store_check **check_out);

/* Whether its maker has left out some of other desks' records. */
bool cli_proof_is_partial(const struct assay_proof *proof);

#endif
