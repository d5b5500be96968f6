/* SPDX-License-Identifier: Apache-2.0 */
/*
 * once.h - runs assayd for a single sync, where no node is running.
 */
#ifndef ASSAY_CLI_ONCE_H
#define ASSAY_CLI_ONCE_H

#include "context.h"

/* Replaces this process by the node. Returns only if that fails; the reason was
 * said. */
enum cli_exit cli_once_exec(struct cli_context *context, const char *address);

/* Runs the node as a child that prints nothing but errors, and returns its exit
 * code. The ledger must not be open. */
enum cli_exit cli_once_run(const struct cli_context *context,
                           const char *address);

#endif
