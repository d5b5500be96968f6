/* SPDX-License-Identifier: Apache-2.0 */
#include "../receipts/witnesses.h"
#include "chain_walk.h"
#include "protocol/rules/histories.h"
#include "version_list.h"

/* Each verdict is held against so many others for two histories. */
#define RIVALS_MAX 256

static bool accepts(void *walk, const struct assay_id *team)
{
    return store_chain_accepts(walk, team);
}

static enum assay_err fill(struct store_witness_search *search,
                           struct store_item *item)
{
    struct store_chain_walk *walk = search->context;
    struct store_witnesses found = {.count = 0};

    if (item == NULL || item->body != STORE_BODY_HELD ||
        item->witnesses != NULL) {
        return ASSAY_OK;
    }
    const enum assay_err err =
        store_witnesses_find(search, &item->row->record, &found);

    if (err != ASSAY_OK || found.count == 0) {
        return err;
    }
    item->witnesses = system_arena_copy(walk->arena, found.list,
                                        found.count * sizeof(*found.list));
    item->witness_count = found.count;
    item->dating = assay_dating_of(&item->row->record, found.list, found.count);
    return item->witnesses == NULL ? ASSAY_E_NOMEM : ASSAY_OK;
}

static bool was_published(const struct store_verdict *verdict)
{
    return verdict->is_published && !verdict->item.is_waiting &&
           verdict->item.validity.state == ASSAY_STANDS;
}

/* A verdict has room to name only so many earlier versions. One that leads to
 * it through others is no second history, unless it has the same seq. */
static bool are_in_line(const struct store_verdict *a,
                        const struct store_verdict *b)
{
    return a->entry->line == b->entry->line &&
           a->item.row->record.payload.seq != b->item.row->record.payload.seq;
}

static enum assay_err find_other_history(struct store_view *view,
                                         const struct store_chain *chain,
                                         struct store_verdict *verdict)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && verdict->other_history == NULL &&
                       i < chain->verdict_count && i < RIVALS_MAX;
         i++) {
        const struct store_verdict *other = &chain->verdicts[i];
        bool differ = false;

        if (other != verdict && was_published(verdict) &&
            was_published(other) && !are_in_line(verdict, other)) {
            err = assay_histories_differ(store_view_logs(view),
                                         &verdict->item.row->record,
                                         &other->item.row->record, &differ);
        }
        verdict->other_history = differ ? other : NULL;
    }
    return err;
}

static enum assay_err fill_chain(struct store_witness_search *search,
                                 struct store_chain *chain)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < chain->verdict_count; i++) {
        err = fill(search, &chain->verdicts[i].item);
        if (err == ASSAY_OK) {
            err = find_other_history(search->view, chain, &chain->verdicts[i]);
        }
    }
    for (size_t i = 0; err == ASSAY_OK && i < chain->place_count; i++) {
        err = fill(search, chain->places[i].capture);
    }
    for (size_t i = 0; err == ASSAY_OK && i < chain->source_count; i++) {
        err = fill(search, chain->sources[i].place.capture);
    }
    return err;
}

enum assay_err store_chain_witnesses(struct store_chain_walk *walk)
{
    struct store_witness_search search = {
        .view = walk->view, .accepts = accepts, .context = walk};
    enum assay_err err = fill_chain(&search, walk->chain);

    for (size_t i = 0; err == ASSAY_OK && i < walk->chain->joined_count; i++) {
        err = fill_chain(&search, &walk->chain->joined[i]);
    }
    store_witness_search_clear(&search);
    return err;
}
