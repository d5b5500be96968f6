/* SPDX-License-Identifier: Apache-2.0 */
/*
 * swap.h - builds a new database beside the one of a ledger, and puts it in its
 * place in one step. Not installed.
 *
 * Until then, nobody else has the old database open: every process with a
 * ledger open holds LMDB's lock on lock.mdb. Whoever opens it meanwhile waits.
 */
#ifndef ASSAY_STORE_INTEGRITY_SWAP_H
#define ASSAY_STORE_INTEGRITY_SWAP_H

#include "../ledger.h"
#include "integrity.h"

#define STORE_SWAP_PATH_MAX 4096

struct store_swap {
    const char *dir; /* Lent. */
    int dir_fd;
    int db_fd;
    int lock_fd;
    char new_dir[STORE_SWAP_PATH_MAX]; /* The folder of the new ledger. */
    bool has_new;
};

/* Locks the ledger in dir, whose database is not opened. ASSAY_E_BUSY where
 * another process has it open, ASSAY_E_NOT_FOUND, and store_ledger_open's codes
 * for unsafe folders. End with store_swap_end, whatever happens. */
ASSAY_MUST_CHECK
enum assay_err store_swap_begin(const char *dir, struct store_swap *swap_out,
                                struct assay_fault *fault_out);

/* Makes an empty ledger for the new database, and opens it. The caller closes
 * it. */
ASSAY_MUST_CHECK
enum assay_err store_swap_make(struct store_swap *swap,
                               struct store_ledger **ledger_out,
                               struct assay_fault *fault_out);

/* Puts the new database, which is closed, in the place of the old one. That
 * gets a name of its own in the ledger's folder. On failure all is as it was.
 */
ASSAY_MUST_CHECK
enum assay_err store_swap_place(struct store_swap *swap,
                                char old_name_out[STORE_REPAIR_NAME_MAX]);

/* Whether the ledger's folder still has an old database that was put aside. */
bool store_swap_has_old(int dir_fd);

/* Unlocks the ledger, and removes what was not put in place. */
void store_swap_end(struct store_swap *swap);

#endif
