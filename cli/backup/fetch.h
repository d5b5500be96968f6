/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fetch.h - takes a whole backup out of a restic repository, which stays as it
 * is.
 */
#ifndef ASSAY_CLI_BACKUP_FETCH_H
#define ASSAY_CLI_BACKUP_FETCH_H

#include "restic.h"

#include <limits.h>

#define CLI_FETCH_DAY_OPTION                                                   \
    {"day", "DATE",                                                            \
     "restore a repository's last backup of this day, or up to this "          \
     "time (default: the "                                                     \
     "newest)",                                                                \
     false, false}

/* assay restore begins a note so. assay host setup moves the settings on. */
#define CLI_FETCH_SETTINGS_NOTE "The settings are in "

struct cli_fetch {
    const char *repository;
    const char *day;    /* Or a time. NULL: the newest backup. */
    const char *ledger; /* A folder that may have the password; or NULL. */
    const char *target; /* An empty, private folder. */
    bool is_rehearsal;
};

/* Whether a path or an address can only mean a repository. */
bool cli_fetch_is_repository(const char *from);

/* CLI_USAGE, with the reason, if there is a day but no repository. */
enum cli_exit cli_fetch_check_day(const char *from,
                                  const struct cli_args *args);

/* Asks for the password if it finds none. folder_out is the backup below the
 * target. CLI_NO, with the backups that exist, if none fits the day. */
enum cli_exit cli_fetch_backup(const struct cli_fetch *fetch,
                               char folder_out[PATH_MAX]);

/* After that, reads all backups in the repository. CLI_NO if any is damaged. */
enum cli_exit cli_fetch_check_all(void);

/* Removes the target, if it exists. */
void cli_fetch_remove(const char *target);

#endif
