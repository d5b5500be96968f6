/* SPDX-License-Identifier: Apache-2.0 */
/*
 * refusals.h - why a planner has refused, with the option or command that
 * helps.
 */
#ifndef ASSAY_CLI_WRITE_REFUSALS_H
#define ASSAY_CLI_WRITE_REFUSALS_H

#include "../command.h"
#include "store/acts/begin.h"

/* Prints the sentence for a command's name, or with NULL the general one, and
 * returns the exit code. */
enum cli_exit cli_refusal_report(const struct store_outcome *outcome,
                                 const char *command);

#endif
