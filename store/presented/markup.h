/* SPDX-License-Identifier: Apache-2.0 */
/*
 * markup.h - marks the quotes of a check that their source shows differently.
 * The store reads no threads and no PDFs, so each program gives it the
 * comparison of workflow/capture/difference.h. Not installed.
 */
#ifndef ASSAY_STORE_PRESENTED_MARKUP_H
#define ASSAY_STORE_PRESENTED_MARKUP_H

#include "check.h"

#include <time.h>

/* Use one for a whole request, since it limits the time for PDFs. */
struct store_quote_search {
    struct store_view *view;
    bool may_fetch;    /* Set it to read files that are only in the bucket. */
    uint64_t read_len; /* Of the pages and threads that were read. */
    time_t began_s;    /* When the first PDF was read; else 0. */
};

/* An error means that the source can't be read now. */
typedef enum assay_err (*store_difference_fn)(
    struct store_quote_search *search, const struct assay_place *place,
    struct store_quote_difference *difference);

/* Call it once, before any thread begins. */
void store_check_set_comparison(store_difference_fn compare);

/* For lists: compares the places that may have the claim's very words, and
 * those of the claim or source that quoting names; it may be NULL. A source
 * that can't be read is passed over. Give a check from store_check_read.
 */
void store_check_find_markup(struct store_quote_search *search,
                             struct store_check *check,
                             const struct assay_id *quoting);

/* The same for all places, also of joined claims. */
void store_check_find_all_markup(struct store_view *view,
                                 struct store_check *check);

/* The place of a source, which may be NULL, if it is shown differently; else
 * the first such place of the claim; or NULL. */
const struct store_place *
store_check_differing_place(const struct store_check *check,
                            const struct assay_id *source);

/* Whether a place quotes the claim's text from a saved page, where it stands as
 * far as is known. */
bool store_statement_is_verbatim(const struct store_statement *statement);

#endif
