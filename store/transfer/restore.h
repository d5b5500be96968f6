/* SPDX-License-Identifier: Apache-2.0 */
/*
 * restore.h - a ledger from a backup that is older than some erasures. Not
 * installed.
 */
#ifndef ASSAY_STORE_TRANSFER_RESTORE_H
#define ASSAY_STORE_TRANSFER_RESTORE_H

#include "../erasure/list.h"

struct store_new_database;

/* The copy obeys a list, and those in DIR/erasures, before anybody can read it.
 * It is marked as behind, and put in place. */
ASSAY_MUST_CHECK
enum assay_err store_restore_finish(struct store_new_database *database,
                                    const struct store_erasures *erasures);

/* Ends the new database. After a failure, a folder that was made for the ledger
 * goes again, with all in it. */
void store_restore_end(struct store_new_database *database);

#endif
