/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Follows sources to their origins, and finds the verdicts that are stale.
 *
 * Only sources with an edge become nodes of the graph (source_graph.h), so the
 * usual chain has none. Each node is visited once, which ends circles.
 * Staleness is then read from the transitive closure.
 */
#include "../refs.h"
#include "chain_walk.h"
#include "protocol/rules/trace.h"
#include "source_graph.h"

struct graph {
    struct store_chain_walk *walk;
    struct store_source_graph sources;
    bool has_doubts;
};

typedef enum assay_err (*cited_fn)(struct graph *graph,
                                   const struct assay_id *source,
                                   struct store_verdict *verdict);

static struct store_chain *chain_at(const struct graph *graph, size_t index)
{
    struct store_chain *whole = graph->walk->chain;

    return index == 0 ? whole : &whole->joined[index - 1];
}

static struct store_source *find_listed(const struct graph *graph,
                                        const struct assay_id *id)
{
    for (size_t at = 0; at <= graph->walk->chain->joined_count; at++) {
        struct store_chain *chain = chain_at(graph, at);

        for (size_t i = 0; i < chain->source_count; i++) {
            if (assay_id_equal(&chain->sources[i].item.id, id)) {
                return &chain->sources[i];
            }
        }
    }
    return NULL;
}

static enum assay_err read_outside(struct store_chain_walk *walk,
                                   const struct assay_id *id,
                                   struct store_source_node *node)
{
    node->is_outside = true;
    node->source = system_arena_alloc(walk->arena, sizeof(*node->source));
    if (node->source == NULL) {
        return ASSAY_E_NOMEM;
    }
    const enum assay_err err =
        store_chain_keep_named(walk, id, &node->source->item);
    return err == ASSAY_OK ? store_source(walk, node->source) : err;
}

/* ASSAY_E_NOT_FOUND if the graph is full. */
static enum assay_err add_node(struct graph *graph, const struct assay_id *id,
                               size_t *index_out)
{
    *index_out = store_source_graph_find(&graph->sources, id);
    if (*index_out < graph->sources.count) {
        return ASSAY_OK;
    }
    if (graph->sources.count == STORE_SOURCE_NODES_MAX) {
        graph->walk->chain->has_more_traces = true;
        return ASSAY_E_NOT_FOUND;
    }
    struct store_source_node *node =
        system_arena_alloc(graph->walk->scratch, sizeof(*node));
    if (node == NULL) {
        return ASSAY_E_NOMEM;
    }
    graph->sources.nodes[graph->sources.count++] = node;
    node->source = find_listed(graph, id);
    return node->source != NULL ? ASSAY_OK
                                : read_outside(graph->walk, id, node);
}

/* ASSAY_E_NOT_FOUND unless id is a source that the asker gets. A discarded
 * draft is none. */
static enum assay_err find_shown(struct store_chain_walk *walk,
                                 const struct assay_id *id)
{
    struct store_item item;
    const enum assay_err err =
        store_item_find(walk->view, id, &walk->row, &item);

    if (err != ASSAY_OK) {
        return err;
    }
    if (walk->row.record.payload.kind != ASSAY_KIND_SOURCE ||
        (item.is_waiting && !store_item_is_live(&item)) ||
        !store_filter_picks(walk->options->filter, &walk->row)) {
        return ASSAY_E_NOT_FOUND;
    }
    return ASSAY_OK;
}

/* ASSAY_E_NOT_FOUND if the edge is left out. */
static enum assay_err add_edge(struct graph *graph,
                               const struct store_source *source,
                               const struct assay_id *id, size_t *to_out)
{
    size_t from = 0;
    enum assay_err err = find_shown(graph->walk, id);

    if (err == ASSAY_OK) {
        err = add_node(graph, &source->item.id, &from);
    }
    if (err == ASSAY_OK) {
        err = add_node(graph, id, to_out);
    }
    if (err == ASSAY_OK) {
        graph->sources.nodes[from]->reaches[*to_out] = true;
    }
    return err;
}

static enum assay_err take_trace(struct graph *graph, struct store_row *row,
                                 struct store_source *source)
{
    struct store_chain_walk *walk = graph->walk;
    struct store_trace trace = {.next = source->traces};
    size_t to = 0;
    enum assay_err err = store_item_fill(walk->view, row, false, &trace.item);

    if (err != ASSAY_OK || !store_item_is_live(&trace.item) ||
        !store_chain_has_say(walk, &trace.item, &source->item)) {
        return err;
    }
    if (!store_chain_has_room(walk)) {
        walk->chain->has_more_traces = true;
        return ASSAY_OK;
    }
    err = add_edge(graph, source, assay_trace_basis(&row->record), &to);
    if (err == ASSAY_OK) {
        err = store_chain_keep(walk, row, &trace.item);
    }
    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    trace.basis = graph->sources.nodes[to]->source;
    trace.note = store_chain_note(&trace.item);
    source->traces = system_arena_copy(walk->arena, &trace, sizeof(trace));
    return source->traces != NULL ? ASSAY_OK : ASSAY_E_NOMEM;
}

static enum assay_err visit(struct graph *graph, struct store_source *source)
{
    const struct assay_id *id = &source->item.id;
    struct assay_id successor;
    struct store_row row;
    uint64_t lsn = 0;
    size_t to = 0;
    enum assay_err err =
        store_chain_successor(graph->walk, &source->item, &successor);

    if (err == ASSAY_OK) {
        err = add_edge(graph, source, &successor, &to);
        if (err == ASSAY_OK) {
            store_source_replace(source, graph->sources.nodes[to]->source);
        }
        return assay_allow_not_found(err);
    }
    if (err == ASSAY_E_NOT_FOUND) {
        err = store_chain_doubt(graph->walk, source);
    }
    graph->has_doubts |=
        source->doubt != STORE_DOUBT_NONE || source->page_notices != nullptr;
    while (err == ASSAY_OK && store_item_is_live(&source->item)) {
        err = store_refs_next(graph->walk->view, id, ASSAY_KIND_CARRY, &lsn,
                              &row);
        if (err == ASSAY_OK && assay_record_is_on(&row.record, id) &&
            assay_trace_basis(&row.record) != NULL) {
            err = take_trace(graph, &row, source);
        }
    }
    return assay_allow_not_found(err);
}

static enum assay_err visit_all(struct graph *graph)
{
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; at <= graph->walk->chain->joined_count; at++) {
        struct store_chain *chain = chain_at(graph, at);

        for (size_t i = 0; err == ASSAY_OK && i < chain->source_count; i++) {
            err = visit(graph, &chain->sources[i]);
        }
    }
    for (size_t i = 0; err == ASSAY_OK && i < graph->sources.count; i++) {
        if (graph->sources.nodes[i]->is_outside) {
            err = visit(graph, graph->sources.nodes[i]->source);
        }
    }
    return err;
}

static enum assay_err weigh_cited(struct graph *graph,
                                  const struct assay_id *id,
                                  struct store_verdict *verdict)
{
    const struct store_source *cited = find_listed(graph, id);
    const size_t at = store_source_graph_find(&graph->sources, id);
    enum assay_err err = ASSAY_OK;

    if (cited != NULL) {
        err = store_chain_weigh_doubt(graph->walk, cited, verdict);
    }
    for (size_t i = 0; err == ASSAY_OK && i < graph->sources.count; i++) {
        if (i == at || (at < graph->sources.count &&
                        graph->sources.nodes[at]->reaches[i])) {
            err = store_chain_weigh_doubt(
                graph->walk, graph->sources.nodes[i]->source, verdict);
        }
    }
    return err;
}

/* A verdict's basis may be on a claim that is not joined. */
static enum assay_err add_cited(struct graph *graph, const struct assay_id *id,
                                struct store_verdict *verdict)
{
    size_t at = 0;

    if (verdict->item.basis.state == ASSAY_BASIS_NONE ||
        find_listed(graph, id) != NULL) {
        return ASSAY_OK;
    }
    const enum assay_err err = find_shown(graph->walk, id);
    return assay_allow_not_found(err == ASSAY_OK ? add_node(graph, id, &at)
                                                 : err);
}

/* A verdict rests on what it cites, and on what its basis rests on. */
static enum assay_err
each_cited_by(struct graph *graph, struct store_verdict *verdict, cited_fn take)
{
    struct store_chain_walk *walk = graph->walk;
    const struct assay_record *record = &verdict->item.row->record;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t step = 0; err == ASSAY_OK && step <= ASSAY_BASIS_STEPS_MAX;
         step++) {
        const struct assay_payload *payload = &record->payload;

        for (size_t i = 0; err == ASSAY_OK && i < payload->about_count; i++) {
            if (payload->about[i].relation == ASSAY_REL_CITES) {
                const size_t before = verdict->doubt_count;

                err = take(graph, &payload->about[i].id, verdict);
                if (step == 0 && i < 64 && verdict->doubt_count > before) {
                    verdict->stale_cites |= UINT64_C(1) << i;
                }
            }
        }
        const struct assay_id *named =
            assay_record_about(record, ASSAY_REL_RESTS_ON);
        if (err != ASSAY_OK || named == NULL) {
            break;
        }
        const struct assay_id basis = *named;
        err = store_view_by_id(walk->view, &basis, &row);
        record = &row.record;
    }
    return assay_allow_not_found(err);
}

static enum assay_err each_cited(struct graph *graph, cited_fn take)
{
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; at <= graph->walk->chain->joined_count; at++) {
        struct store_chain *chain = chain_at(graph, at);

        for (size_t i = 0; err == ASSAY_OK && i < chain->verdict_count; i++) {
            if (chain->verdicts[i].part != ASSAY_PART_NONE) {
                err = each_cited_by(graph, &chain->verdicts[i], take);
            }
        }
    }
    return err;
}

enum assay_err store_chain_origins(struct store_chain_walk *walk)
{
    struct graph graph = {.walk = walk};
    enum assay_err err = each_cited(&graph, add_cited);

    if (err == ASSAY_OK) {
        err = visit_all(&graph);
    }
    if (err == ASSAY_OK && graph.sources.count > 0) {
        err = store_source_graph_end(&graph.sources, walk->arena, walk->chain);
    }
    if (err == ASSAY_OK && graph.has_doubts) {
        err = each_cited(&graph, weigh_cited);
    }
    return err;
}
