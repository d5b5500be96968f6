/* SPDX-License-Identifier: Apache-2.0 */
/*
 * restic.h - runs restic, which encrypts whole backups into a repository.
 *
 * The repository, its password and the storage's keys are always in restic's
 * own variables, so that no secret is in a list of processes. Our snapshots
 * have the host name "assay". Each has a folder from assay backup --all, and
 * those of the system's service also have /etc/assay.
 *
 * upload.h writes to a repository; fetch.h only reads, and takes no lock.
 */
#ifndef ASSAY_CLI_BACKUP_RESTIC_H
#define ASSAY_CLI_BACKUP_RESTIC_H

#include "../command.h"
#include "protocol/buffer.h"
#include "store/contents.h"
#include "store/service.h"
#include "store/transfer/last_backup.h"
#include "store/transfer/whole.h"

#include <jansson.h>

/* A list of words for a program. */
#define CLI_WORDS(...) ((const char *const[]){__VA_ARGS__, NULL})

#define CLI_RESTIC_HOST "--host=assay"

/* The tag of a ledger's first backup after a restore. */
#define CLI_RESTIC_RESTORED "restored"

/* assay host setup writes these. Root runs the service's restic, so they are
 * not in the folder of the service's user. */
#define CLI_RESTIC_VARIABLES STORE_SERVICE_SETTINGS "/backup.env"
#define CLI_RESTIC_PASSWORD STORE_SERVICE_SETTINGS "/backup.password"
#define CLI_RESTIC_LOCAL "/var/backups/assay-restic"

/* Begin with zeros; end with cli_restic_end. */
struct cli_restic {
    struct assay_buffer output;                /* Of the last run. */
    json_t *snapshots;                         /* The oldest first. */
    char reason[2 * STORE_BACKUP_REASON_SIZE]; /* Of the last failure. */
};

/* Borrows from the list of snapshots. */
struct cli_snapshot {
    const char *id;
    /* In the zone of the machine that made it. */
    char time[sizeof("2025-10-09T08:00:00+02:00")];
    uint64_t time_s;
    const char *folder;
    bool follows_restore;
};

/* Runs a command, which is the first word, until it ends or Ctrl-C comes.
 * Prints nothing. */
bool cli_restic_run(struct cli_restic *restic, const char *const *words);

/* Sets the reason, and returns false. */
__attribute__((format(printf, 2, 3))) bool
cli_restic_fail(struct cli_restic *restic, const char *format, ...);

/* Reads the list of our snapshots. */
bool cli_restic_list(struct cli_restic *restic);

/* The newest has the index 0. False behind the oldest. */
bool cli_restic_snapshot(const struct cli_restic *restic, size_t index,
                         struct cli_snapshot *snapshot_out);

/* Frees what it holds. Unless is_done, prints the reason. */
enum cli_exit cli_restic_end(struct cli_restic *restic, bool is_done);

/* $RESTIC_REPOSITORY; NULL if it is empty. */
const char *cli_restic_repository(void);

bool cli_restic_has_password(void);

/* Sets the variables of CLI_RESTIC_VARIABLES, if this user can read them. */
void cli_restic_load_variables(void);

/* Gives restic $ASSAY_PROXY, unless it has a proxy of its own. */
void cli_restic_share_proxy(void);

#endif
