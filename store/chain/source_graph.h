/* SPDX-License-Identifier: Apache-2.0 */
/*
 * source_graph.h - finds the origins of sources (RECORDS 9.8), for a ledger and
 * for a proof alike. An edge is a trace, or leads from a retracted source to
 * its successor. Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_SOURCE_GRAPH_H
#define ASSAY_STORE_CHAIN_SOURCE_GRAPH_H

#include "chain.h"
#include "system/arena.h"

/* Far more than a check has. The closure takes cubic time at worst. */
#define STORE_SOURCE_NODES_MAX 128

struct store_source_node {
    struct store_source *source;
    bool is_outside; /* Of the chain's lists. */
    bool reaches[STORE_SOURCE_NODES_MAX];
};

/* Begins as zeros. The caller adds the nodes and edges, and owns the nodes. */
struct store_source_graph {
    struct store_source_node *nodes[STORE_SOURCE_NODES_MAX];
    size_t count;
};

/* The index of a source's node; graph->count if it has none. */
size_t store_source_graph_find(const struct store_source_graph *graph,
                               const struct assay_id *id);

/* Notes that a source has taken the place of a retracted one. */
void store_source_replace(struct store_source *old,
                          struct store_source *successor);

/* Makes the edges transitive, and lists the origins and the traced sources of
 * whole, in the arena. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_source_graph_end(struct store_source_graph *graph,
                                      struct system_arena *arena,
                                      struct store_chain *whole);

#endif
