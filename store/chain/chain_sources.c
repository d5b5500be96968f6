/* SPDX-License-Identifier: Apache-2.0 */
#include "../refs.h"
#include "chain_walk.h"
#include "protocol/check.h"

#include <stdlib.h>

#define FIRST_CAP 16

/* The items of sources before it is known how many there will be. */
struct source_items {
    struct store_item *list;
    size_t count;
    size_t cap;
};

/* Sources are listed by LSN; those that are not held come last, by id. */
static int compare_items(const void *a, const void *b)
{
    const struct store_item *first = a;
    const struct store_item *second = b;

    if (!first->is_held || !second->is_held) {
        return first->is_held != second->is_held
                   ? (first->is_held ? -1 : 1)
                   : memcmp(first->id.hash, second->id.hash, ASSAY_ID_SIZE);
    }
    return (first->row->lsn > second->row->lsn) -
           (first->row->lsn < second->row->lsn);
}

/* Which sources the verdicts of this page cite: all, and those of current
 * verdicts. */
static enum assay_err list_cites(struct store_chain_walk *walk,
                                 struct store_id_list *all,
                                 struct store_id_list *current)
{
    const struct store_chain *chain = walk->chain;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; i < chain->verdict_count; i++) {
        const struct store_verdict *verdict = &chain->verdicts[i];

        for (size_t j = 0; j < verdict->cite_count; j++) {
            err = store_id_list_add(all, walk->scratch, &verdict->cites[j]);
            if (err == ASSAY_OK && verdict->is_latest) {
                err = store_id_list_add(current, walk->scratch,
                                        &verdict->cites[j]);
            }
            if (err != ASSAY_OK) {
                return err;
            }
        }
    }
    store_id_list_sort(all);
    store_id_list_sort(current);
    return ASSAY_OK;
}

static enum assay_err grow(struct store_chain_walk *walk,
                           struct source_items *items)
{
    size_t cap = items->cap == 0 ? FIRST_CAP : items->cap * 2;
    struct store_item *list =
        system_arena_take(walk->scratch, cap * sizeof(*list));

    if (list == NULL) {
        return ASSAY_E_NOMEM;
    }
    if (items->count > 0) {
        memcpy(list, items->list, items->count * sizeof(*list));
    }
    items->list = list;
    items->cap = cap;
    return ASSAY_OK;
}

/* The page itself, behind an LSN, and where the next one begins. */
static enum assay_err take_page(struct store_chain_walk *walk, uint64_t after,
                                struct source_items *items)
{
    uint64_t lsn = after;
    uint64_t last_lsn = after;

    for (;;) {
        enum assay_err err = store_refs_next(
            walk->view, &walk->claim, ASSAY_KIND_SOURCE, &lsn, &walk->row);

        if (err != ASSAY_OK) {
            return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
        }
        if (!assay_record_is_on(&walk->row.record, &walk->claim) ||
            !store_filter_picks(walk->options->filter, &walk->row)) {
            continue;
        }
        if (items->count == walk->page_max) {
            walk->chain->source_more.next_lsn = last_lsn;
            return ASSAY_OK;
        }
        if (items->count == items->cap) {
            err = grow(walk, items);
            if (err != ASSAY_OK) {
                return err;
            }
        }
        err = store_chain_keep(walk, &walk->row, &items->list[items->count]);
        if (err != ASSAY_OK) {
            return err;
        }
        items->count++;
        last_lsn = lsn;
    }
}

static bool has_item(const struct source_items *items, size_t count,
                     const struct assay_id *id)
{
    for (size_t i = 0; i < count; i++) {
        if (assay_id_equal(&items->list[i].id, id)) {
            return true;
        }
    }
    return false;
}

/* Other desks' sources must not push the desk's own off the first page. */
static enum assay_err list_desks(struct store_chain_walk *walk,
                                 struct store_id_list *ids)
{
    const struct assay_authority *by = NULL;
    uint64_t lsn = walk->chain->source_more.next_lsn;
    enum assay_err err = ASSAY_OK;

    for (size_t count = 0; err == ASSAY_OK && count < walk->page_max;) {
        const struct assay_record *source = &walk->row.record;

        err = store_refs_next(walk->view, &walk->claim, ASSAY_KIND_SOURCE, &lsn,
                              &walk->row);
        if (err == ASSAY_OK && assay_record_is_on(source, &walk->claim) &&
            assay_validity_authority(walk->validity, assay_record_log(source),
                                     &by) == ASSAY_OK &&
            by != NULL && assay_id_equal(&by->team, walk->options->desk) &&
            store_filter_picks(walk->options->filter, &walk->row)) {
            err = store_id_list_add(ids, walk->scratch, &source->id);
            count++;
        }
    }
    store_id_list_sort(ids);
    return assay_allow_not_found(err);
}

/* Whether other desks' sources fill a part of a page that is cut. */
static bool is_crowded(const struct store_chain_walk *walk,
                       const struct source_items *items)
{
    bool has_others = false;

    for (size_t i = 0; i < items->count; i++) {
        has_others |= !store_chain_is_desks(walk, &items->list[i]);
    }
    return has_others && walk->options->desk != NULL &&
           !walk->options->is_for_list && walk->chain->source_more.count > 0;
}

/* Those that are cited and not in the page. */
static enum assay_err take_cited(struct store_chain_walk *walk,
                                 const struct store_id_list *cites,
                                 struct source_items *items)
{
    size_t page_count = items->count;

    for (size_t i = 0; i < cites->count; i++) {
        enum assay_err err;

        if (has_item(items, page_count, &cites->ids[i])) {
            continue;
        }
        if (items->count == items->cap) {
            err = grow(walk, items);
            if (err != ASSAY_OK) {
                return err;
            }
        }
        err = store_chain_keep_named(walk, &cites->ids[i],
                                     &items->list[items->count]);
        if (err != ASSAY_OK) {
            return err;
        }
        items->count++;
    }
    return ASSAY_OK;
}

/* What a source says, and where; of one that cannot be read, what its payload
 * names. */
static enum assay_err read_source(struct store_chain_walk *walk,
                                  struct store_source *source)
{
    const struct assay_record *record = &source->item.row->record;
    enum assay_err err;

    if (store_chain_can_read(&source->item, ASSAY_KIND_SOURCE)) {
        err = assay_source_read(record->body, &source->source, NULL);
        ASSAY_CHECK(err == ASSAY_OK);
        err = store_chain_place(walk, &source->source.place, &source->place);
        source->place.own_title = source->source.title;
        return err;
    }
    if (record->payload.kind != ASSAY_KIND_SOURCE) {
        return ASSAY_OK;
    }
    err = store_chain_place_named(walk, &source->item, 0, &source->place);
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err store_source(struct store_chain_walk *walk,
                            struct store_source *source)
{
    enum assay_err err;

    if (!source->item.is_held) {
        return ASSAY_OK;
    }
    err = read_source(walk, source);
    if (err == ASSAY_OK && source->item.validity.state == ASSAY_STANDS) {
        err =
            store_chain_is_accepted(walk, &source->item, &source->is_accepted);
    }
    source->is_check =
        source->is_accepted && source->source.check.desk.data != NULL &&
        !source->item.is_retracted &&
        assay_record_is_on(&source->item.row->record, &walk->claim);
    return err == ASSAY_OK ? store_chain_challenges(walk, &source->item.id,
                                                    &source->challenges)
                           : err;
}

static enum assay_err fill_all(struct store_chain_walk *walk,
                               const struct source_items *items,
                               const struct store_id_list *current)
{
    struct store_chain *chain = walk->chain;

    chain->sources = system_arena_alloc_array(walk->arena, items->count,
                                              sizeof(*chain->sources));
    if (chain->sources == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; i < items->count; i++) {
        struct store_source *source = &chain->sources[i];
        enum assay_err err;

        source->item = items->list[i];
        source->is_cited = store_id_list_has(current, &source->item.id);
        err = store_source(walk, source);
        if (err != ASSAY_OK) {
            return err;
        }
        chain->source_count = i + 1;
    }
    return ASSAY_OK;
}

/* How many sources there are, and how many behind the page: seen already where
 * one page has them all. */
static enum assay_err count_all(struct store_chain_walk *walk, uint64_t after,
                                size_t page_count)
{
    struct store_chain *chain = walk->chain;
    uint64_t next_lsn = chain->source_more.next_lsn;
    enum assay_err err = ASSAY_OK;

    if (after == 0 && next_lsn == 0) {
        chain->source_total = page_count;
        return ASSAY_OK;
    }
    if (walk->options->is_for_list && after == 0) {
        chain->source_more.count = 1;
        chain->source_total = page_count + 1;
        return ASSAY_OK;
    }
    if (next_lsn != 0) {
        err = store_refs_count(walk->view, &walk->claim, ASSAY_KIND_SOURCE,
                               next_lsn, UINT64_MAX, &chain->source_more.count);
    }
    if (err == ASSAY_OK) {
        err = store_refs_count(walk->view, &walk->claim, ASSAY_KIND_SOURCE, 0,
                               UINT64_MAX, &chain->source_total);
    }
    return err;
}

/* Sources behind the page that it shows all the same, since a verdict cites
 * them, are not among those that are left. */
static void leave_out_shown(struct store_chain_walk *walk,
                            const struct source_items *items, size_t page_count)
{
    struct store_more *more = &walk->chain->source_more;

    for (size_t i = page_count; i < items->count; i++) {
        const struct store_row *row = items->list[i].row;

        if (more->count > 0 && !walk->options->is_for_list &&
            items->list[i].is_held && row->lsn > more->next_lsn &&
            row->record.payload.kind == ASSAY_KIND_SOURCE &&
            assay_record_is_on(&row->record, &walk->claim)) {
            more->count--;
        }
    }
    if (more->count == 0) {
        more->next_lsn = 0;
    }
}

enum assay_err store_chain_sources(struct store_chain_walk *walk)
{
    struct store_id_list cites = {NULL, 0, 0};
    struct store_id_list current = {NULL, 0, 0};
    struct source_items items = {NULL, 0, 0};
    size_t page_count = 0;
    uint64_t after = store_chain_after(walk, &walk->claim, ASSAY_KIND_SOURCE,
                                       assay_record_is_on);
    enum assay_err err = list_cites(walk, &cites, &current);

    if (err == ASSAY_OK) {
        err = take_page(walk, after, &items);
    }
    if (err == ASSAY_OK) {
        err = count_all(walk, after, items.count);
    }
    page_count = items.count;
    if (err == ASSAY_OK && after == 0 && is_crowded(walk, &items)) {
        err = list_desks(walk, &cites);
    }
    if (err == ASSAY_OK) {
        err = take_cited(walk, &cites, &items);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    leave_out_shown(walk, &items, page_count);
    if (items.count > 0) {
        qsort(items.list, items.count, sizeof(*items.list), compare_items);
    }
    return fill_all(walk, &items, &current);
}
