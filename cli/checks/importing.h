/* SPDX-License-Identifier: Apache-2.0 */
/*
 * importing.h - the command import, for a file of fact checks.
 */
#ifndef ASSAY_CLI_CHECKS_IMPORTING_H
#define ASSAY_CLI_CHECKS_IMPORTING_H

#include "../context.h"

/* fd is the open file that the first argument names. */
enum cli_exit cli_importing_run(struct cli_context *context,
                                const struct cli_args *args, int fd);

#endif
