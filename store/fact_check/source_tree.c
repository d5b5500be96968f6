/* SPDX-License-Identifier: Apache-2.0 */
#include "source_tree.h"

#include "sources.h"
#include "system/array.h"

#include <string.h>

/* The sources that have no place in the tree yet; NULL for those that have. */
struct waiting {
    const struct store_chain *whole;
    const struct store_source **list;
    size_t count;
};

static bool is_same(const struct store_source *a, const struct store_source *b)
{
    return a != NULL && assay_id_equal(&a->item.id, &b->item.id);
}

/* Each joined claim that lists a source knows only of its own verdicts. */
static bool is_cited_itself(const struct store_chain *whole,
                            const struct store_source *source)
{
    for (size_t at = 0; !source->is_cited && at < whole->joined_count; at++) {
        const struct store_chain *chain = &whole->joined[at];

        for (size_t i = 0; i < chain->source_count; i++) {
            if (chain->sources[i].is_cited &&
                is_same(&chain->sources[i], source)) {
                return true;
            }
        }
    }
    return source->is_cited;
}

static bool is_cited(const struct store_chain *whole,
                     const struct store_source *source)
{
    const struct store_source *old = source->replaced;

    while (old != NULL && !is_cited_itself(whole, old)) {
        old = old->next_replaced;
    }
    return old != NULL || is_cited_itself(whole, source);
}

/* When its first version arrived. */
static uint64_t first_lsn(const struct store_source *source)
{
    uint64_t lsn = source->item.row->lsn;

    for (const struct store_source *old = source->replaced; old != NULL;
         old = old->next_replaced) {
        lsn = old->item.row->lsn < lsn ? old->item.row->lsn : lsn;
    }
    return lsn;
}

/* Moves each new version of a source to the place of its first one. */
static void keep_places(const struct store_source **list, size_t count)
{
    for (size_t i = 1; i < count; i++) {
        const struct store_source *source = list[i];
        size_t at = i;

        for (size_t n = i; source->replaced != NULL && n > 0 &&
                           list[n - 1]->source.stance == source->source.stance;
             n--) {
            at = first_lsn(list[n - 1]) > first_lsn(source) ? n - 1 : at;
        }
        memmove(list + at + 1, list + at, (i - at) * sizeof(*list));
        list[at] = source;
    }
}

static void gather(const struct store_chain *whole, struct assay_buffer *list)
{
    for (int are_cited = 1; are_cited >= 0; are_cited--) {
        struct store_source_walk walk = {.whole = whole};
        const size_t size = sizeof(const struct store_source *);
        const size_t first = list->len / size;

        while (store_source_next(&walk)) {
            if (!walk.source->has_successor &&
                is_cited(whole, walk.source) == are_cited) {
                SYSTEM_ARRAY_ADD(list, walk.source);
            }
        }
        if (list->len / size > first) {
            const struct store_source **all = system_array_items(list);

            keep_places(all + first, list->len / size - first);
        }
        for (size_t i = 0; i < whole->traced_count; i++) {
            if (is_cited(whole, whole->traced[i]) == are_cited) {
                const struct store_source *traced = whole->traced[i];

                SYSTEM_ARRAY_ADD(list, traced);
            }
        }
    }
}

/* A trace may also lead to a source that is on a later page of the list. */
static bool is_traced(const struct store_chain *whole,
                      const struct store_source *source)
{
    for (size_t i = 0; i < whole->traced_count; i++) {
        if (whole->traced[i] == source) {
            return !store_chain_has(
                whole,
                assay_record_about(&source->item.row->record, ASSAY_REL_ON));
        }
    }
    return false;
}

static void place(struct store_source_tree *tree, struct waiting waiting,
                  size_t index, bool is_resting)
{
    const struct store_source *source = waiting.list[index];
    const struct store_source_entry entry = {
        .source = source,
        .is_resting = is_resting,
        .is_cited = is_cited(waiting.whole, source),
        .is_traced = is_traced(waiting.whole, source)};

    tree->entries[tree->count++] = entry;
    waiting.list[index] = NULL;
}

static bool leads_to(const struct store_source *source,
                     const struct store_origin *origin)
{
    for (size_t i = 0; i < origin->resting_count; i++) {
        if (is_same(source, origin->resting[i])) {
            return true;
        }
    }
    return false;
}

/* An origin that can't be shown has no branch. */
static void place_origin(struct store_source_tree *tree, struct waiting waiting,
                         const struct store_origin *origin)
{
    const size_t at = tree->count;
    size_t index = 0;

    while (index < waiting.count &&
           !is_same(waiting.list[index], origin->source)) {
        index++;
    }
    if (index == waiting.count || !store_item_is_live(&origin->source->item)) {
        return;
    }
    place(tree, waiting, index, false);
    for (size_t i = 0; i < waiting.count; i++) {
        if (leads_to(waiting.list[i], origin)) {
            place(tree, waiting, i, true);
        }
    }
    tree->entries[at].resting_count = tree->count - at - 1;
}

static void place_others(struct store_source_tree *tree, struct waiting waiting)
{
    for (size_t i = 0; i < waiting.count; i++) {
        if (waiting.list[i] != NULL &&
            store_item_is_live(&waiting.list[i]->item)) {
            place(tree, waiting, i, false);
        }
    }
    tree->live_count = tree->count;
    for (size_t i = 0; i < waiting.count; i++) {
        if (waiting.list[i] != NULL &&
            store_source_is_withdrawn(waiting.list[i])) {
            place(tree, waiting, i, false);
        }
    }
}

enum assay_err store_source_tree_init(struct store_source_tree *tree,
                                      const struct store_chain *whole,
                                      struct system_arena *arena)
{
    struct assay_buffer list = {0};

    gather(whole, &list);
    const struct waiting waiting = {whole, system_array_items(&list),
                                    list.len / sizeof(*waiting.list)};

    *tree = (struct store_source_tree){
        .entries = system_arena_alloc_array(arena, waiting.count,
                                            sizeof(*tree->entries))};
    const enum assay_err err =
        tree->entries != NULL ? assay_buffer_err(&list) : ASSAY_E_NOMEM;

    for (size_t i = 0; err == ASSAY_OK && i < whole->origin_count; i++) {
        place_origin(tree, waiting, &whole->origins[i]);
    }
    if (err == ASSAY_OK) {
        place_others(tree, waiting);
    }
    assay_buffer_clear(&list);
    return err;
}

bool store_source_tree_has_one_origin(const struct store_source_tree *tree)
{
    return tree->live_count > 2 &&
           tree->entries[0].resting_count + 1 == tree->live_count;
}

enum assay_stance store_source_stance(const struct store_source_entry *entry)
{
    return entry->is_traced ? ASSAY_STANCE_CONTEXT
                            : entry->source->source.stance;
}

bool store_source_is_cited_by(const struct store_source *source,
                              const struct assay_record *citing)
{
    const struct store_source *old = source->replaced;

    while (old != NULL &&
           !assay_record_names(citing, ASSAY_REL_CITES, &old->item.id)) {
        old = old->next_replaced;
    }
    return old != NULL ||
           assay_record_names(citing, ASSAY_REL_CITES, &source->item.id);
}

bool store_source_is_withdrawn(const struct store_source *source)
{
    const struct store_item *item = &source->item;

    return source->doubt == STORE_DOUBT_WITHDRAWN &&
           !source->has_later_version && store_item_is_withdrawn(item) &&
           item->publication.was_public &&
           item->validity.state == ASSAY_STANDS &&
           item->body == STORE_BODY_HELD;
}
