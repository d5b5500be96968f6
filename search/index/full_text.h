/* SPDX-License-Identifier: Apache-2.0 */
/*
 * full_text.h - the full text of records and saved pages, in FTS5. A text's id
 * is its rank and then its LSN, so FTS5 gives the best matches first without
 * reading the others. FTS5 reads much faster forwards, so the higher an id, the
 * lower its row number. Rows are also written in that order: FTS5 would begin a
 * segment at each step back.
 *
 * The rows are in several tables, the parts, by ranges of LSNs. FTS5 keeps
 * deleted words until a whole table is merged, and an erasure should not wait
 * for all. Each range has two numbers. The odd part has all rows but claims,
 * which FTS5 would otherwise go through whenever no claim fits. An even part
 * has the claims of several ranges, so most even numbers are not used.
 */
#ifndef ASSAY_SEARCH_INDEX_FULL_TEXT_H
#define ASSAY_SEARCH_INDEX_FULL_TEXT_H

#include "fields.h"
#include "index.h"
#include "word_filter.h"

#define SEARCH_TEXT_ID(rank, lsn) ((uint64_t)(rank) << 48 | (lsn))
#define SEARCH_TEXT_END SEARCH_TEXT_ID(SEARCH_RANK_MAX + 1, 0)
#define SEARCH_TEXT_RANK(id) ((id) >> 48)
#define SEARCH_TEXT_LSN(id) ((id) & ((UINT64_C(1) << 48) - 1))

/* How many numbers for parts the index's state has. */
uint64_t search_texts_count_parts(const struct search_index *index);

/* Makes those that it has beyond a count. */
void search_texts_add_parts(struct search_index *index, uint64_t count);

/* Merges the parts of the ranges that have ended since it had so many. A search
 * looks for each word in each segment. */
void search_texts_close_parts(struct search_index *index, uint64_t count);

/* Merges some segments of the last parts. FTS5 alone would let small writes
 * leave dozens. */
void search_texts_tidy(struct search_index *index, uint64_t added_count);

/* Makes the parts anew from which records were removed, without their words. */
void search_texts_merge(struct search_index *index);

/* The rows that fit an expression. The caller sets parts and zeros, and clears
 * heads at the end. */
struct search_text_rows {
    uint64_t parts; /* Those that may have such rows. */
    struct assay_buffer heads;
    uint64_t id; /* Of the current row. */
};

/* Selects rows from one id to below another, and clears the expression. */
void search_texts_select(struct search_index *index,
                         struct assay_buffer *expression, uint64_t first,
                         uint64_t end, struct search_text_rows *rows);

/* Whether any row from a rank on fits an expression, in a set of parts. The
 * search begins at *part, and sets *part to the first part that has such a row.
 * A search for a stricter expression can begin there. */
bool search_texts_have(struct search_index *index,
                       struct assay_bytes expression, enum search_rank low,
                       uint64_t parts, uint64_t *part);

/* Moves to the next lower id; false at the end. */
bool search_texts_next(struct search_text_rows *rows);

/* Copies up to cap bytes of the first word in a claim that is not below from.
 * Returns how many; 0 if there is none. */
size_t search_texts_next_word(struct search_index *index,
                              struct assay_bytes from, uint8_t *out,
                              size_t cap);

/* Adds the records of an array of STORE_TEXT_IDs. Their pages are unread. */
void search_texts_add(struct search_index *index, struct store_view *view,
                      struct assay_buffer *ids);

/* Removes the records and pages of an array of LSNs, and clears it. */
void search_texts_remove(struct search_index *index, struct assay_buffer *lsns);

/* Whether the page of an unread capture behind an LSN may be here now. */
bool search_texts_has_pages(struct search_index *index, uint64_t after_lsn);

/* Adds some megabytes of such pages, and moves *after_lsn behind them. */
void search_texts_add_pages(struct search_index *index, struct store_view *view,
                            uint64_t *after_lsn);

/* Replaces the text of a capture's page or picture. */
void search_texts_set_page(struct search_index *index, uint64_t lsn,
                           struct assay_bytes text);

/* Adds that text, as folded words. */
void search_texts_get_page(struct search_index *index, uint64_t lsn,
                           struct assay_buffer *text_out);

#endif
