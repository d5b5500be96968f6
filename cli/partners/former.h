/* SPDX-License-Identifier: Apache-2.0 */
/*
 * former.h - what commands do about former partners and allies
 * (workflow/partners/ask_former.h).
 */
#ifndef ASSAY_CLI_PARTNERS_FORMER_H
#define ASSAY_CLI_PARTNERS_FORMER_H

#include "../context.h"

/* Says, after a parting, how corrections travel from now on. */
void cli_former_tell(const struct cli_context *context);

/* Asks the rooms, and says what came of it. The context's ledger must be
 * closed, and stays so. */
void cli_former_ask(const struct cli_context *context);

#endif
