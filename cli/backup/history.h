/* SPDX-License-Identifier: Apache-2.0 */
/*
 * history.h - the restic repositories to which a ledger has sent a backup. They
 * are in memos (store/memo.h), so a restored ledger knows none.
 */
#ifndef ASSAY_CLI_BACKUP_HISTORY_H
#define ASSAY_CLI_BACKUP_HISTORY_H

#include "store/ledger.h"

/* Both are about the repository that the environment names. */
bool cli_backup_history_has_upload(struct store_ledger *ledger);
void cli_backup_history_note_upload(struct store_ledger *ledger);

#endif
