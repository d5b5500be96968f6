/* SPDX-License-Identifier: Apache-2.0 */
/*
 * spool.h - holds the output of a listing in memory until the ledger is closed.
 *
 * While a command reads the ledger, LMDB cannot reuse pages, and the database
 * grows with each write. So a pager that nobody reads must not keep the command
 * waiting in the middle of its work.
 */
#ifndef ASSAY_CLI_SPOOL_H
#define ASSAY_CLI_SPOOL_H

#include "command.h"

struct cli_spool {
    int memory; /* -1: the output goes out directly. */
    int output; /* The real standard output. */
};

/* Begins to hold standard output, if that is a pipe and the command a listing.
 */
void cli_spool_begin(struct cli_spool *spool,
                     const struct cli_command *command);

/* Writes out what was held, and returns the command's exit code, or that of
 * cli_report_output. */
enum cli_exit cli_spool_end(struct cli_spool *spool, enum cli_exit code);

#endif
