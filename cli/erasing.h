/* SPDX-License-Identifier: Apache-2.0 */
/*
 * erasing.h - finishes erasures for a command, reads lists of them, and says
 * what is left to do.
 */
#ifndef ASSAY_CLI_ERASING_H
#define ASSAY_CLI_ERASING_H

#include "context.h"
#include "store/erasure/tidy.h"

/* Tidies a ledger that a command has written to, if that is due. A failure is
 * only noted: the command's own work is done. */
void cli_erasing_finish(struct cli_context *context);

/* The same after old files may have been put into the ledger's folder. Opens
 * the ledger anew, for writing, if anything was ever erased in it. */
void cli_erasing_enforce(struct cli_context *context);

/* Adds the erasures of a list, a backup, or a ledger's folder. */
enum cli_exit cli_erasing_read(const char *path, struct store_erasures *list);

/* Warns of the old databases that repairs have left in the ledger's folder. */
void cli_erasing_warn(const struct cli_context *context);

#endif
