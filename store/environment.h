/* SPDX-License-Identifier: Apache-2.0 */
/*
 * environment.h - opens the LMDB environment of a ledger. Internal to store/.
 *
 * LMDB maps its two files, and the system kills a process that touches a page
 * which the file lacks or which a full disk has no room for. So both files are
 * checked and completed first.
 */
#ifndef ASSAY_STORE_ENVIRONMENT_H
#define ASSAY_STORE_ENVIRONMENT_H

#include "internal.h"

/*
 * Opens the environment in a folder, and makes one where there is no data.mdb.
 * A map_size of 0 is the one that the file names. The caller closes *env_out
 * with mdb_env_close. ASSAY_E_FULL (no room for lock.mdb), ASSAY_E_CORRUPT (a
 * part of data.mdb is missing), and the codes of store_err_from_mdb. One
 * process may have an environment open only once.
 */
ASSAY_MUST_CHECK
enum assay_err store_environment_open(const char *path, enum store_mode mode,
                                      uint64_t map_size, MDB_env **env_out);

/* Opens a single file for reading, without a lock file. */
ASSAY_MUST_CHECK
enum assay_err store_environment_open_copy(const char *path, MDB_env **env_out);

#endif
