/* SPDX-License-Identifier: Apache-2.0 */
/*
 * chain.h - a presented check as text, from a ledger or from a proof.
 *
 * The short chain fits on one screen (brief.h). The full chain is a tree with
 * every record and its state (tree.h).
 */
#ifndef ASSAY_CLI_CHAIN_CHAIN_H
#define ASSAY_CLI_CHAIN_CHAIN_H

#include "../terminal/term.h"
#include "store/presented/check.h"

struct cli_chain_form {
    bool is_brief;
    /* A proof has passages in place of saved files, and no other way to show a
     * part, so each part gets a tree of its own. */
    bool is_of_proof;
    const char *warning; /* Stands below the claim in the tree; or NULL. */
    /* The beginning of a suggested command, such as "assay --ledger DIR". If it
     * is empty, no command is suggested. */
    struct assay_bytes program;
};

/* The check's signatures must have been checked. */
void cli_chain_write(struct cli_term *term, const struct store_check *check,
                     const struct cli_chain_form *form);

#endif
