/* SPDX-License-Identifier: Apache-2.0 */
/*
 * last_backup.h - how a ledger's whole backups went, for its node to report. It
 * is a memo (../memo.h), so it may be lost. Not installed.
 */
#ifndef ASSAY_STORE_TRANSFER_LAST_BACKUP_H
#define ASSAY_STORE_TRANSFER_LAST_BACKUP_H

#include "../ledger.h"

#define STORE_BACKUP_REASON_SIZE 240

/* The reason if the copy has failed its check. */
#define STORE_BACKUP_DAMAGED "The ledger is damaged. See: assay check"

enum store_backup_way { STORE_BACKUP_FOLDER, STORE_BACKUP_RESTIC };

/* A time of 0 stands for none. */
struct store_last_backup {
    uint64_t made_s;
    uint64_t failed_s; /* A backup that succeeds sets it to 0. */
    char reason[STORE_BACKUP_REASON_SIZE];
};

/* Of one way; zeros if nothing is known. */
struct store_last_backup store_last_backup_of(struct store_ledger *ledger,
                                              enum store_backup_way way);

/* Of both ways. A backup to a folder doesn't clear restic's failure, unless
 * restic has not been tried for a week before it. */
struct store_last_backup store_last_backup_read(struct store_ledger *ledger);

/* Since when a node has waited for a first backup; the first call gives now. */
uint64_t store_last_backup_expect(struct store_ledger *ledger, uint64_t now_s);

/* Notes a failure, or with NULL a success. */
void store_last_backup_note(struct store_ledger *ledger,
                            enum store_backup_way way, const char *reason,
                            uint64_t now_s);

#endif
