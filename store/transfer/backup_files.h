/* SPDX-License-Identifier: Apache-2.0 */
/*
 * backup_files.h - the saved files in a backup of one file. They stand behind
 * the database (../captures/appended.h). Not installed.
 */
#ifndef ASSAY_STORE_TRANSFER_BACKUP_FILES_H
#define ASSAY_STORE_TRANSFER_BACKUP_FILES_H

#include "../captures/appended.h"
#include "../new_database.h"
#include "whole.h"

/* Adds a ledger's own teams, and the files on its disk that a capture names, to
 * a copy of its database. Damaged ones are left out, and counted. */
ASSAY_MUST_CHECK
enum assay_err store_backup_files_add(struct store_ledger *ledger, int fd,
                                      struct store_whole_report *report);

/* Reads them into the folder of a restored database, which has obeyed the lists
 * of erasures. So a file that was erased since is never written. from is NULL
 * for a backup without items. ASSAY_E_CORRUPT if one is cut or changed, unless
 * skips_damage. */
ASSAY_MUST_CHECK
enum assay_err
store_backup_files_take(const struct store_new_database *database,
                        struct store_appended *from, bool skips_damage,
                        struct store_whole_report *report);

#endif
