/* SPDX-License-Identifier: Apache-2.0 */
/*
 * pictures.h - indexes the text in saved pictures like that of pages. Reading
 * one takes a second, so pictures wait in a table and are read between steps.
 */
#ifndef ASSAY_SEARCH_INDEX_PICTURES_H
#define ASSAY_SEARCH_INDEX_PICTURES_H

#include "index.h"

/* Outside a transaction: reads the newest pictures that were not read with the
 * installed languages, and begins none after time_ms. Returns whether any are
 * left that could be read. */
bool search_pictures_read(struct search_index *index, int time_ms);

/* Adds the text of a picture that was read. After the ledger's cache was
 * emptied, it has no capitals, accents or signs. */
void search_pictures_text(struct search_index *index, uint64_t lsn,
                          const uint8_t sha256[ASSAY_HASH_SIZE],
                          struct assay_buffer *text_out);

#endif
