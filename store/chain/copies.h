/* SPDX-License-Identifier: Apache-2.0 */
/*
 * copies.h - whether newer copies of a page still have a quote (RECORDS 9.8).
 * The store reads no threads and no PDFs, and has no tables of Unicode. So each
 * program gives it a reader for those, and its comparison of words. Not
 * installed.
 */
#ifndef ASSAY_STORE_CHAIN_COPIES_H
#define ASSAY_STORE_CHAIN_COPIES_H

#include "chain.h"

/* The cache keeps these values. */
enum store_quote_fate {
    STORE_QUOTE_UNKNOWN,
    STORE_QUOTE_KEPT,
    STORE_QUOTE_GONE
};

struct store_comparison {
    struct store_ledger *ledger;
    struct store_view *view;
    const struct store_place *place; /* With the older copy. */
    const struct store_row *row;     /* Of the newer copy. */
    const struct assay_capture *copy;
    uint64_t *bytes_left; /* That the walk may still read. */
};

/* An error means that the copy can't be read now. */
typedef enum assay_err (*store_compare_fn)(
    const struct store_comparison *comparison, enum store_quote_fate *fate_out);

/* ASSAY_OK if a text has the words, and none of them is only a part of a word
 * or number there. Else ASSAY_E_NOT_FOUND or ASSAY_E_NOMEM. */
typedef enum assay_err (*store_find_words_fn)(struct assay_bytes text,
                                              struct assay_bytes words);

/* Whether a newer copy is only a login page or the like, which says nothing. */
typedef bool (*store_is_gate_fn)(const struct store_comparison *comparison,
                                 const struct assay_page *copy);

/* Call it once, before any thread begins. */
void store_copies_set_reader(store_compare_fn compare,
                             store_find_words_fn find_words,
                             store_is_gate_fn is_gate);

/* Gives the cached answer to a question, or else compares and keeps the answer.
 * ASSAY_E_LIMIT if the walk can't afford the cost in bytes. */
ASSAY_MUST_CHECK
enum assay_err store_copies_ask(const struct store_comparison *comparison,
                                struct assay_bytes question, uint64_t cost,
                                store_compare_fn compare,
                                enum store_quote_fate *fate_out);

/* Looks for a quote anywhere in a text, wherever its lines break. */
ASSAY_MUST_CHECK
enum assay_err store_copies_search(const struct store_comparison *comparison,
                                   struct assay_bytes text,
                                   enum store_quote_fate *fate_out);

struct store_chain_walk;

/* Sets the doubt of a source with a readable capture, if its quote is gone. */
ASSAY_MUST_CHECK
enum assay_err store_copies_doubt(struct store_chain_walk *walk,
                                  struct store_source *source);

#endif
