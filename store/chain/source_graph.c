/* SPDX-License-Identifier: Apache-2.0 */
#include "source_graph.h"

static void close_transitively(struct store_source_graph *graph)
{
    for (size_t via = 0; via < graph->count; via++) {
        for (size_t from = 0; from < graph->count; from++) {
            bool *reaches = graph->nodes[from]->reaches;

            for (size_t to = 0; reaches[via] && to < graph->count; to++) {
                reaches[to] |= graph->nodes[via]->reaches[to];
            }
        }
    }
}

/* A circle that leads nowhere else ends at its source with the smallest id. */
static bool is_end(const struct store_source_graph *graph, size_t at)
{
    const struct store_source_node *node = graph->nodes[at];

    for (size_t i = 0; i < graph->count; i++) {
        const struct store_source_node *other = graph->nodes[i];

        if (node->reaches[i] &&
            (!other->reaches[at] ||
             assay_id_compare(&other->source->item.id, &node->source->item.id) <
                 0)) {
            return false;
        }
    }
    return true;
}

/* Two desks may each have entered the same study. */
static bool is_same_document(const struct store_source_node *first,
                             const struct store_source_node *second)
{
    const struct store_place *a = &first->source->place;
    const struct store_place *b = &second->source->place;

    return a == b ||
           (store_place_url(a).len > 0 &&
            assay_bytes_equal(store_place_url(a), store_place_url(b))) ||
           (a->about.size > 0 &&
            memcmp(a->about.sha256, b->about.sha256, ASSAY_HASH_SIZE) == 0);
}

static bool rests_on(const struct store_source_graph *graph,
                     const struct store_source_node *node,
                     const struct store_source_node *end)
{
    for (size_t i = 0; node != end && i < graph->count; i++) {
        if (node->reaches[i] && is_same_document(graph->nodes[i], end)) {
            return store_item_is_live(&node->source->item);
        }
    }
    return false;
}

/* Of several ends with one document, the first that is not retracted stands for
 * all. */
static bool is_preferred(const struct store_source_graph *graph, size_t index,
                         size_t to)
{
    const bool is_retracted = graph->nodes[index]->source->item.is_retracted;

    return is_retracted == graph->nodes[to]->source->item.is_retracted
               ? index < to
               : !is_retracted;
}

static enum assay_err add_origin(const struct store_source_graph *graph,
                                 size_t at, struct system_arena *arena,
                                 struct store_chain *whole)
{
    const struct store_source_node *end = graph->nodes[at];
    struct store_origin origin = {.source = end->source};

    for (size_t i = 0; i < graph->count; i++) {
        if (is_preferred(graph, i, at) &&
            is_same_document(graph->nodes[i], end) && is_end(graph, i)) {
            return ASSAY_OK;
        }
    }
    origin.resting = system_arena_alloc_array(arena, graph->count,
                                              sizeof(struct store_source *));
    if (origin.resting == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; i < graph->count; i++) {
        if (rests_on(graph, graph->nodes[i], end)) {
            origin.resting[origin.resting_count++] = graph->nodes[i]->source;
        }
    }
    if (origin.resting_count > 0) {
        whole->origins[whole->origin_count++] = origin;
    }
    return ASSAY_OK;
}

size_t store_source_graph_find(const struct store_source_graph *graph,
                               const struct assay_id *id)
{
    size_t at = 0;

    while (at < graph->count &&
           !assay_id_equal(&graph->nodes[at]->source->item.id, id)) {
        at++;
    }
    return at;
}

void store_source_replace(struct store_source *old,
                          struct store_source *successor)
{
    const struct store_source *known = successor->replaced;

    old->has_successor = true;
    /* Several joined claims may list one source. */
    while (known != NULL && !assay_id_equal(&known->item.id, &old->item.id)) {
        known = known->next_replaced;
    }
    if (known != NULL) {
        return;
    }
    old->next_replaced = successor->replaced;
    successor->replaced = old;
}

enum assay_err store_source_graph_end(struct store_source_graph *graph,
                                      struct system_arena *arena,
                                      struct store_chain *whole)
{
    enum assay_err err = ASSAY_OK;

    close_transitively(graph);
    whole->origins =
        system_arena_alloc_array(arena, graph->count, sizeof(*whole->origins));
    whole->traced = system_arena_alloc_array(arena, graph->count,
                                             sizeof(struct store_source *));
    if (whole->origins == NULL || whole->traced == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; err == ASSAY_OK && i < graph->count; i++) {
        if (graph->nodes[i]->is_outside) {
            whole->traced[whole->traced_count++] = graph->nodes[i]->source;
        }
        if (is_end(graph, i)) {
            err = add_origin(graph, i, arena, whole);
        }
    }
    return err;
}
