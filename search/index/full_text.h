/* SPDX-License-Identifier: Apache-2.0 */
/*
 * full_text.h - the full text of records and saved pages, in FTS5. A row's
 * number is its rank and then its LSN, so FTS5 gives the best matches first
 * without reading the others.
 */
#ifndef ASSAY_SEARCH_INDEX_FULL_TEXT_H
#define ASSAY_SEARCH_INDEX_FULL_TEXT_H

#include "fields.h"
#include "index.h"

#define SEARCH_TEXT_ID(rank, lsn) ((uint64_t)(rank) << 48 | (lsn))
#define SEARCH_TEXT_RANK(id) ((id) >> 48)
#define SEARCH_TEXT_LSN(id) ((id) & ((UINT64_C(1) << 48) - 1))

/* Adds the records of an array of STORE_TEXT_IDs. Their pages are unread. */
void search_texts_add(struct search_index *index, struct store_view *view,
                      struct assay_buffer *ids);

/* Removes a record and its page. */
void search_texts_remove(struct search_index *index, uint64_t lsn);

/* Whether the page of an unread capture behind an LSN may be here now. */
bool search_texts_has_pages(struct search_index *index, uint64_t after_lsn);

/* Adds some megabytes of such pages, and moves *after_lsn behind them. */
void search_texts_add_pages(struct search_index *index, struct store_view *view,
                            uint64_t *after_lsn);

/* Replaces the text of a capture's page or picture. */
void search_texts_set_page(struct search_index *index, uint64_t lsn,
                           struct assay_bytes text);

#endif
