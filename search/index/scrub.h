/* SPDX-License-Identifier: Apache-2.0 */
/*
 * scrub.h - overwrites what the files of the index hold besides its rows.
 * SQLite zeroes what it deletes, but leaves old copies of rows that it has
 * moved.
 */
#ifndef ASSAY_SEARCH_INDEX_SCRUB_H
#define ASSAY_SEARCH_INDEX_SCRUB_H

#include "index.h"

/* Reads the whole file once. Call it outside a transaction. Fails with
 * ASSAY_E_BUSY if others keep the log from being emptied. */
void search_scrub(struct search_index *index);

#endif
