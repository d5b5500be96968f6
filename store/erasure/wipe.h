/* SPDX-License-Identifier: Apache-2.0 */
/*
 * wipe.h - overwrites what a database file holds besides its data: LMDB leaves
 * old content in free pages, and in the unused part of other pages. Not
 * installed.
 */
#ifndef ASSAY_STORE_ERASURE_WIPE_H
#define ASSAY_STORE_ERASURE_WIPE_H

#include "protocol/err.h"

/*
 * Reads the whole file, writes zeros where needed, and syncs. Nobody may write
 * meanwhile, or read another state than the last. ASSAY_E_CORRUPT, and nothing
 * is written, unless each page is either in use or free, exactly once.
 * ASSAY_E_NOMEM, ASSAY_E_IO, ASSAY_E_FULL.
 */
ASSAY_MUST_CHECK
enum assay_err store_wipe(int fd);

/* Has the system read the file in order, and write what is pending. Otherwise
 * writers would wait for that during the wipe. */
void store_wipe_prepare(int fd);

#endif
