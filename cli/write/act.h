/* SPDX-License-Identifier: Apache-2.0 */
/*
 * act.h - runs the planners of store/acts/ for a command, and says what they
 * refuse.
 */
#ifndef ASSAY_CLI_WRITE_ACT_H
#define ASSAY_CLI_WRITE_ACT_H

#include "signer.h"
#include "store/acts/planner.h"

/* Reads --at into the context. */
enum cli_exit cli_act_options(struct cli_context *context,
                              const struct cli_args *args);

/* Begins an act in a batch. A signer that is still locked only plans. */
void cli_act_begin(struct cli_context *context, struct store_batch *batch,
                   const struct cli_signer *signer, struct store_act *act_out);

/* Reports a failure, in the words for a command's name; or NULL. Else it moves
 * the outcome's counts to the context, which says who can read what. */
enum cli_exit cli_act_check(struct cli_context *context, struct store_act *act,
                            const char *command);

/* Ends the batch, as cli_context_batch_end does. */
enum cli_exit cli_act_end(struct cli_context *context, struct store_act *act,
                          enum cli_exit code);

#endif
