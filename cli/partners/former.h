/* SPDX-License-Identifier: Apache-2.0 */
/*
 * former.h - what commands do about desks whose logs no longer come
 * (workflow/partners/ask_former.h).
 */
#ifndef ASSAY_CLI_PARTNERS_FORMER_H
#define ASSAY_CLI_PARTNERS_FORMER_H

#include "../context.h"

/* Says, after a parting, how corrections travel from now on. */
void cli_former_tell(const struct cli_context *context);

/* Each is worse than the one before. */
enum cli_former_outcome {
    CLI_FORMER_NONE_ASKED,
    CLI_FORMER_ANSWERED,
    CLI_FORMER_BEHIND /* Some desk's corrections can't be had. */
};

/* Asks the rooms after a sync, and says what came of it. The context's ledger
 * must be closed, and stays so. */
enum cli_former_outcome cli_former_ask(const struct cli_context *context);

#endif
