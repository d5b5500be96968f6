/* SPDX-License-Identifier: Apache-2.0 */
/*
 * backup.h - whole backups that have the files of the bucket, if its settings
 * say so.
 */
#ifndef ASSAY_WORKFLOW_BUCKET_BACKUP_H
#define ASSAY_WORKFLOW_BUCKET_BACKUP_H

#include "store/transfer/whole.h"

/* As store_whole_back_up; the ledger needs a fetcher. A bucket that is down
 * doesn't fail the backup, since the records must be saved all the same. */
ASSAY_MUST_CHECK
enum assay_err bucket_backup_make(struct store_ledger *ledger,
                                  const struct store_whole_backup *backup,
                                  struct store_whole_report *report);

/* Whether backups are to have the files, and the last one may lack some. */
bool bucket_backup_is_incomplete(struct store_ledger *ledger);

/* A static sentence on why backups lack files of the bucket; NULL if they
 * don't. */
const char *bucket_backup_gap(struct store_ledger *ledger);

#endif
