/* SPDX-License-Identifier: Apache-2.0 */
/*
 * tally.h - the cited pages or sites, by how many current verdicts rest on
 * each. It reads every check that cites something, so no server offers it.
 */
#ifndef ASSAY_SEARCH_CITED_TALLY_H
#define ASSAY_SEARCH_CITED_TALLY_H

#include "cited.h"

/* Texts are those of the newest source, and borrow from the ranking. */
struct search_ranked {
    struct assay_bytes address; /* Of a site: its name. */
    struct assay_bytes title;   /* May be none. */
    uint64_t count;
    uint64_t own_count; /* Those of the asker's desk. */
};

/* Begins as zeros. Clear it in any case. */
struct search_tally {
    struct search_ranked *list; /* The highest count first. */
    size_t count;
    struct assay_buffer texts;
};

/* The ledger's watch is told of the verdicts that are read, and can stop it.
 * The errors of store_check_read. */
ASSAY_MUST_CHECK
enum assay_err search_tally_make(struct store_view *view,
                                 const struct search_asker *asker,
                                 bool is_by_site, struct search_tally *ranking);
void search_tally_clear(struct search_tally *ranking);

#endif
