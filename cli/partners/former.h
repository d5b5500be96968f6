/* SPDX-License-Identifier: Apache-2.0 */
/*
 * former.h - what commands do about former partners and allies
 * (workflow/partners/ask_former.h).
 */
#ifndef ASSAY_CLI_PARTNERS_FORMER_H
#define ASSAY_CLI_PARTNERS_FORMER_H

#include "../context.h"

/* Call it before a tie ends. The ledger must be open for writing. */
enum cli_exit cli_former_begin(struct cli_context *context);

/* Says, after a parting, how corrections travel from now on. */
void cli_former_tell(const struct cli_context *context);

/* A sync may bring the end of a tie, so it begins with the first of these. The
 * second asks the rooms, and says what came of it. The context's ledger must be
 * closed, and stays so. */
void cli_former_before_sync(const struct cli_context *context);
void cli_former_ask(const struct cli_context *context);

#endif
