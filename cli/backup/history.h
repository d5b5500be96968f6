/* SPDX-License-Identifier: Apache-2.0 */
/*
 * history.h - what a ledger remembers for its next backup with restic, in memos
 * (store/memo.h).
 */
#ifndef ASSAY_CLI_BACKUP_HISTORY_H
#define ASSAY_CLI_BACKUP_HISTORY_H

#include "store/ledger.h"

struct cli_backup_history {
    bool knows_repository; /* It has sent a backup to the present one. */
    bool is_restored;      /* Since its last backup. */
};

struct cli_backup_history cli_backup_history_read(struct store_ledger *ledger);
void cli_backup_history_note_restore(struct store_ledger *ledger);
void cli_backup_history_note_upload(struct store_ledger *ledger);

#endif
