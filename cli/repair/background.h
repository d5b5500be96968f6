/* SPDX-License-Identifier: Apache-2.0 */
/*
 * background.h - assay check --background, which the node runs once a day.
 */
#ifndef ASSAY_CLI_REPAIR_BACKGROUND_H
#define ASSAY_CLI_REPAIR_BACKGROUND_H

#include "../context.h"

/* Checks the ledger in slices, at the lowest priority and with a tenth of one
 * core. CLI_NO if it is damaged. It has nothing to clean up, so a signal ends
 * the program at once. */
enum cli_exit cli_background_check(struct cli_context *context);

#endif
