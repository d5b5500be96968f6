/* SPDX-License-Identifier: Apache-2.0 */
/*
 * rehearsal.h - checks a ledger that was restored on trial.
 */
#ifndef ASSAY_CLI_BACKUP_REHEARSAL_H
#define ASSAY_CLI_BACKUP_REHEARSAL_H

#include "../command.h"

/* Prints what the ledger has; CLI_NO if it is damaged. It is opened for reading
 * and without its bucket, so nothing leaves the machine. */
enum cli_exit cli_rehearsal_check(const char *folder, bool is_whole);

#endif
