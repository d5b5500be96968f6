/* SPDX-License-Identifier: Apache-2.0 */
/*
 * nightly.h - a server's nightly backup, and bringing a server back from it.
 * node/systemd/assay-backup.service.in makes the backups.
 */
#ifndef ASSAY_CLI_SETUP_NIGHTLY_H
#define ASSAY_CLI_SETUP_NIGHTLY_H

#include "../command.h"

/* The options of assay host setup; NULL for one that is not given. */
struct cli_nightly {
    const char *repository;
    const char *restore;
    const char *day;
    const char *proxy;
};

/* CLI_USAGE, with the reason, unless restic could take the text for a
 * repository. */
enum cli_exit cli_nightly_check(const char *repository);

/* Makes the password and the repository unless they exist, enables the timer
 * and makes a backup. A repository of NULL is the earlier one, or a local one.
 */
enum cli_exit cli_nightly_enable(const struct cli_nightly *nightly);

/* Restores settings and ledger from a folder of assay backup --all, or from a
 * repository. Does nothing if the service has that node's ledger already, and
 * refuses if it has another. assay is this program. */
enum cli_exit cli_nightly_restore(const char *assay,
                                  const struct cli_nightly *nightly);

#endif
