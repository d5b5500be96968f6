/* SPDX-License-Identifier: Apache-2.0 */
/* The entries of a feed, and the changed checks that it brings back. */
#ifndef ASSAY_WEB_API_ATOM_CHANGES_H
#define ASSAY_WEB_API_ATOM_CHANGES_H

#include "../room/search.h"
#include "store/presented/read.h"

#define WEB_ATOM_ENTRIES_MAX 50

static inline uint64_t web_atom_later(uint64_t a_s, uint64_t b_s)
{
    return a_s > b_s ? a_s : b_s;
}

struct web_atom_entry {
    struct store_check *check;
    uint64_t published_s;
    uint64_t
        changed_s; /* When a basis, part or link changed: no event tells. */
    struct store_event correction; /* In the feed of corrections; else zeros. */
};

struct web_atom_feed {
    struct present_visit *visit;
    struct search_query query;
    struct assay_buffer filters; /* As in the address; empty without any. */
    /* New, retracted, under review, corrected, changed by a takedown, and set
     * apart. The last change of each sort may bring a part and its whole. */
    struct web_atom_entry entries[6 * (WEB_ATOM_ENTRIES_MAX + 1)];
    size_t count;
};

/* Adds an entry for the wording that readers get in a check's place, unless the
 * feed has one. The caller frees the new entry's chain. */
ASSAY_MUST_CHECK
enum assay_err web_atom_add_shown(struct web_atom_feed *feed,
                                  const struct store_check *check);

/* A feed reader keeps an entry that merely disappears. So the newest changes of
 * a kind bring their checks back, also those whose words were erased. */
ASSAY_MUST_CHECK
enum assay_err web_atom_add_changed(struct web_atom_feed *feed,
                                    enum assay_kind kind);

#endif
