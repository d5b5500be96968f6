/* SPDX-License-Identifier: Apache-2.0 */
/*
 * wipe.h - overwrites what a database file holds besides its data: LMDB leaves
 * old content in free pages, and in the unused part of other pages. Not
 * installed.
 *
 * A wipe can take two passes, so that writers wait only for a short one. LMDB
 * never changes a page of a state that somebody reads. The first pass runs
 * beside writers: it wipes the pages of such a state, and remembers which page
 * names which. The last pass reads only the newer and the free pages.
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

struct store_wiping;

/* Notes the file's last state; nobody may write meanwhile. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_wipe_new(int fd, struct store_wiping **wiping_out);
void store_wipe_free(struct store_wiping *wiping);

/* Others may write, but the caller must keep a view from before store_wipe_new
 * until it has locked them out for the last pass. That pass repeats any error.
 * sync_fd is the same file, opened again: Linux reports a failed write only
 * once to each opening, and a commit in another thread must not miss it. */
ASSAY_MUST_CHECK
enum assay_err store_wipe_first_pass(struct store_wiping *wiping, int sync_fd);

/* As store_wipe, with the same result. */
ASSAY_MUST_CHECK
enum assay_err store_wipe_last_pass(struct store_wiping *wiping);

#endif
