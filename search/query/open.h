/* SPDX-License-Identifier: Apache-2.0 */
/*
 * open.h - proposes the claims that may lack a verdict for an asker, the newest
 * first. The index lists those that may lack one for anybody. To these come the
 * claims of teams that the asker doesn't count, and those with a hidden record.
 */
#ifndef ASSAY_SEARCH_QUERY_OPEN_H
#define ASSAY_SEARCH_QUERY_OPEN_H

#include "../index/listings.h"
#include "filter.h"

/* Begins as zeros. The caller clears heads. */
struct search_open {
    struct search_filter *filter;
    struct assay_buffer heads; /* The next row of each list. */
};

struct search_open_row {
    uint64_t key;
    uint64_t tie;
    uint64_t claim;
};

/* Begins below a row. False if the query does not ask for open claims alone, or
 * if the list of all claims is the quicker way. */
bool search_open_begin(struct search_open *open, struct search_filter *filter,
                       struct search_open_row end);

bool search_open_next(struct search_open *open,
                      struct search_open_row *row_out);

/* Notes the lists between two keys as inputs (store/inputs.h). */
void search_open_note(const struct search_open *open, uint64_t low,
                      uint64_t high);

#endif
