/* SPDX-License-Identifier: Apache-2.0 */
/*
 * borrowed_words.h - a verdict that rests on another desk's often repeats its
 * words. If that desk removes them, the copy must go, too (RECORDS 15.6).
 * Failures are noted in the visibility. Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_BORROWED_WORDS_H
#define ASSAY_STORE_PUBLIC_BORROWED_WORDS_H

#include "visibility.h"

/* Whether a record is such a copy. If so, basis_out gets the verdict whose
 * words were removed. The record may come without its body. */
bool store_borrows_removed_words(struct store_visibility *visibility,
                                 const struct assay_record *record,
                                 struct assay_id *basis_out);

#endif
