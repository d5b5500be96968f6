/* SPDX-License-Identifier: Apache-2.0 */
/*
 * restore.h - a ledger from a backup that is older than some erasures. Not
 * installed.
 */
#ifndef ASSAY_STORE_TRANSFER_RESTORE_H
#define ASSAY_STORE_TRANSFER_RESTORE_H

#include "../erasure/list.h"

/* Makes a ledger in dir from a backup: ASSAY_E_EXISTS if there is one. The copy
 * obeys a list, and those in DIR/erasures, before anybody can read it. Tidy it
 * afterwards (erasure/tidy.h). watch may be NULL; where it stops the work,
 * nothing of it is left. */
ASSAY_MUST_CHECK
enum assay_err store_restore(const char *path, const char *dir,
                             const struct store_erasures *erasures,
                             const struct store_watch *watch,
                             struct assay_fault *fault_out);

struct store_new_database;

/* The end of that: the copy obeys the lists, is marked as behind, and is put in
 * place. */
ASSAY_MUST_CHECK
enum assay_err store_restore_finish(struct store_new_database *database,
                                    const struct store_erasures *erasures);

#endif
