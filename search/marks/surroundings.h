/* SPDX-License-Identifier: Apache-2.0 */
/*
 * surroundings.h - the rest of the sentence in which a quote stands, as a key
 * that can be compared.
 */
#ifndef ASSAY_SEARCH_MARKS_SURROUNDINGS_H
#define ASSAY_SEARCH_MARKS_SURROUNDINGS_H

#include "protocol/kinds/capture.h"
#include "split.h"
#include "store/ledger.h"

/* Of a quote in a text with these sentences. 0 if memory runs out. */
uint64_t search_surroundings_key(const struct search_sentences *sentences,
                                 struct assay_bytes text,
                                 struct fmt_range quote);

/* Whether a place has such a key in its saved copy, which is read only the
 * first time. False if the copy is not here, or lacks the quote. */
bool search_surroundings_are_saved(struct store_ledger *ledger,
                                   const struct assay_capture *capture,
                                   const struct assay_place *place,
                                   uint64_t key);

#endif
