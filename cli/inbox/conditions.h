/* SPDX-License-Identifier: Apache-2.0 */
/*
 * conditions.h - the trouble of a running node, which only that node knows.
 */
#ifndef ASSAY_CLI_INBOX_CONDITIONS_H
#define ASSAY_CLI_INBOX_CONDITIONS_H

#include "../context.h"

/* Copies the node's conditions to the open ledger, where the inbox reads them.
 * False if no node answers. */
bool cli_inbox_copy_conditions(struct cli_context *context,
                               const struct cli_args *args);

#endif
