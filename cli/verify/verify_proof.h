/* SPDX-License-Identifier: Apache-2.0 */
/*
 * verify_proof.h - shows what the proof of a claim proves, and what it cannot.
 */
#ifndef ASSAY_CLI_VERIFY_VERIFY_PROOF_H
#define ASSAY_CLI_VERIFY_VERIFY_PROOF_H

#include "../command.h"
#include "../terminal/term.h"
#include "formats/url/claim_page.h"
#include "protocol/proof/passages.h"

/* Whether a file, which can be read from any place, begins as proofs do. */
bool cli_is_proof(int fd);

/* Verifies the proof in a file that is read from its begin. CLI_DONE where all
 * of it is right; a fault is told as part of the answer, with CLI_NO. With
 * is_brief, people get the short chain, unless the proof has a fault. */
enum cli_exit cli_verify_proof(int fd, const struct cli_args *args,
                               bool is_json, bool is_brief);

/* The same for a folder of assay prove, with its saved files or a thread's
 * proofs. */
enum cli_exit cli_verify_folder(int folder, const struct cli_args *args,
                                bool is_json);

/* The same for the proof behind a claim's page at a room. */
enum cli_exit cli_verify_page(const struct fmt_claim_page *page,
                              const struct cli_args *args, bool is_json,
                              bool is_brief);

/* Whether a second opinion is wanted. */
bool cli_verify_asks(const struct cli_args *args);

#endif
