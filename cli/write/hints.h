/* SPDX-License-Identifier: Apache-2.0 */
/*
 * hints.h - what a member should know about a verdict or edit that is written.
 */
#ifndef ASSAY_CLI_WRITE_HINTS_H
#define ASSAY_CLI_WRITE_HINTS_H

#include "store/acts/begin.h"

void cli_hints_report(const struct store_outcome *outcome);

/* Says only which draft an edit leaves alone, which may explain a refusal. */
void cli_hints_tell_of_left(const struct store_outcome *outcome);

#endif
