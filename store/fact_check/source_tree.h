/* SPDX-License-Identifier: Apache-2.0 */
/*
 * source_tree.h - the sources of a check, in the order in which readers get
 * them: each origin with the sources that lead to it, then the other sources,
 * then those that were withdrawn, each in its last version. Within each group,
 * what a current verdict cites comes first. Not installed.
 *
 * The tree has two levels, and each source stands in it once. A source with two
 * origins stands below the first.
 */
#ifndef ASSAY_STORE_FACT_CHECK_SOURCE_TREE_H
#define ASSAY_STORE_FACT_CHECK_SOURCE_TREE_H

#include "../chain/evidence.h"
#include "system/arena.h"

struct store_source_entry {
    const struct store_source *source;
    size_t resting_count; /* So many entries follow that lead to this one. */
    bool is_resting;      /* It is one of those. */
    bool is_cited;  /* It, or one that it replaced, by a current verdict. */
    bool is_traced; /* It was entered for another claim. */
};

struct store_source_tree {
    struct store_source_entry *entries;
    size_t count;
    size_t live_count; /* The entries behind these are withdrawn. */
};

/* The entries are in the arena, and borrow from the chain. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_source_tree_init(struct store_source_tree *tree,
                                      const struct store_chain *whole,
                                      struct system_arena *arena);

/* Whether there are several sources besides one origin, and all lead to it. */
bool store_source_tree_has_one_origin(const struct store_source_tree *tree);

/* How a source bears on this claim. A traced one is context, whatever it says
 * about its own claim. */
enum assay_stance store_source_stance(const struct store_source_entry *entry);

/* Whether a record cites a source, or one that it has replaced. */
bool store_source_is_cited_by(const struct store_source *source,
                              const struct assay_record *citing);

/* Whether readers had a source, and its desk has withdrawn it without a
 * successor or later version. Its words are still there. */
bool store_source_is_withdrawn(const struct store_source *source);

#endif
