/* SPDX-License-Identifier: Apache-2.0 */
/*
 * borrowed_words.h - a verdict that rests on another desk's often repeats its
 * words. If that desk removes them, the copy must go, too (RECORDS 15.6). So
 * must an adopted page notice. Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_BORROWED_WORDS_H
#define ASSAY_STORE_CHAIN_BORROWED_WORDS_H

#include "item.h"

struct store_borrowing {
    struct store_view *view;
    /* Whether an operator's order has removed a basis; may be nullptr. */
    bool (*is_ordered_away)(void *context, const struct store_item *basis);
    void *context;
    enum assay_err err; /* The first failure. */
};

/* Whether a record is such a copy. If so, basis_out gets the verdict whose
 * words were removed. The record may come without its body. */
bool store_borrows_removed_words(struct store_borrowing *search,
                                 const struct assay_record *record,
                                 struct assay_id *basis_out);

#endif
