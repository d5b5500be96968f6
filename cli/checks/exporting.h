/* SPDX-License-Identifier: Apache-2.0 */
/*
 * exporting.h - the command export, with --claimreview, --feed or --csv.
 */
#ifndef ASSAY_CLI_CHECKS_EXPORTING_H
#define ASSAY_CLI_CHECKS_EXPORTING_H

#include "../context.h"

enum cli_exit cli_exporting_run(struct cli_context *context,
                                const struct cli_args *args);

#endif
