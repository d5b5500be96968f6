/* SPDX-License-Identifier: Apache-2.0 */
/*
 * upload.h - puts a whole backup into a restic repository, for the systemd unit
 * and the node's job alike. A function that returns false has set restic's
 * reason.
 */
#ifndef ASSAY_CLI_BACKUP_UPLOAD_H
#define ASSAY_CLI_BACKUP_UPLOAD_H

#include "restic.h"

struct cli_upload {
    const char *ledger; /* Its folder. */
    const char *folder; /* The whole backup; NULL before there is one. */
    /* The service's backup includes /etc/assay, and creates no repository,
     * since a missing one may be on a disk that is not mounted. */
    bool is_service;
    bool knows_repository; /* See history.h. */
};

/* Makes a file with a new password, unless it exists, and gives it to restic.
 */
bool cli_upload_use_password(struct cli_restic *restic, const char *path);

/* The same in a ledger, unless a variable has the password. */
bool cli_upload_find_password(struct cli_restic *restic, const char *ledger);

/* Whether the whole backup has the key of the ledger's node. */
bool cli_upload_has_node_key(const struct cli_upload *upload);

/* Opens the repository, or creates one that the ledger doesn't know. Refuses
 * one with another node's backups. */
bool cli_upload_open(struct cli_restic *restic,
                     const struct cli_upload *upload);

/* Opens it, adds the backup, deletes expired ones, and checks the rest. */
bool cli_upload_send(struct cli_restic *restic,
                     const struct cli_upload *upload);

#endif
