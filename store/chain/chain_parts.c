/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The parts of a claim (RECORDS 9.9), breadth first. Each claim is walked once,
 * however many links lead to it, so circles end.
 */
#include "chain_walk.h"
#include "links.h"
#include "protocol/rules/trace.h"
#include "summary.h"

/* Entries of a part's lists. All its verdicts count, listed or not. */
#define PART_PAGE_MAX 16

struct queue {
    struct store_chain_walk *walk;
    struct store_chain *chains[ASSAY_PARTS_MAX + 1]; /* The whole first. */
    size_t count;
};

static enum assay_err walk_part(struct store_chain_walk *outer,
                                struct assay_id claim, struct store_chain *part)
{
    struct store_check_options options = *outer->options;
    struct store_chain_walk walk = {
        .view = outer->view,
        .captures_of = outer->captures_of,
        .options = &options,
        .claim = claim,
        .keeps_past = outer->keeps_past,
        .page_max = PART_PAGE_MAX,
        .chain = part,
        .arena = outer->arena,
        .scratch = outer->scratch,
        .validity = outer->validity,
        .search_left = outer->search_left,
        .item_count = outer->item_count,
    };

    options.after_count = 0;
    options.check_captures = false;
    *part = (struct store_chain){.as_of_s = outer->chain->as_of_s};
    enum assay_err err = store_chain_check(&walk);
    if (err == ASSAY_OK && options.finds_witnesses) {
        err = store_chain_witnesses(&walk);
    }
    outer->search_left = walk.search_left;
    outer->item_count = walk.item_count;
    assay_buffer_clear(&walk.voices);
    return err;
}

/* Whether a chain is that of a claim's current wording. */
static bool is_chain_of(const struct store_chain *chain,
                        const struct assay_id *claim)
{
    for (size_t i = 0; i <= chain->joined_count; i++) {
        const struct store_chain *joined = store_chain_at(chain, i);

        if (assay_id_equal(&joined->item.id, claim)) {
            return joined->shown == chain;
        }
    }
    return false;
}

/* ASSAY_E_LIMIT if the queue is full. */
static enum assay_err find_chain(struct queue *queue,
                                 const struct assay_id *claim,
                                 struct store_chain **part_out)
{
    for (size_t i = 0; i < queue->count; i++) {
        if (is_chain_of(queue->chains[i], claim)) {
            *part_out = queue->chains[i];
            return ASSAY_OK;
        }
    }
    if (queue->count > ASSAY_PARTS_MAX) {
        return ASSAY_E_LIMIT;
    }
    struct store_chain *part =
        system_arena_take(queue->walk->arena, sizeof(*part));
    if (part == NULL) {
        return ASSAY_E_NOMEM;
    }
    enum assay_err err = walk_part(queue->walk, *claim, part);
    if (err == ASSAY_OK && part->shown != part) {
        err = walk_part(queue->walk, part->shown->item.id, part);
    }
    if (err == ASSAY_OK) {
        queue->chains[queue->count++] = part;
        *part_out = part;
    }
    return err;
}

static bool has_part(const struct store_chain *whole,
                     const struct assay_id *claim)
{
    for (size_t i = 0; i < whole->part_count; i++) {
        if (is_chain_of(whole->parts[i], claim)) {
            return true;
        }
    }
    return false;
}

static enum assay_err add_part(struct queue *queue,
                               const struct assay_id *claim,
                               struct store_chain *whole)
{
    struct store_chain *part = NULL;
    const enum assay_err err = find_chain(queue, claim, &part);

    whole->has_more_parts |= err == ASSAY_E_LIMIT;
    if (err == ASSAY_E_LIMIT || err == ASSAY_E_AUTH) {
        return ASSAY_OK;
    }
    if (err != ASSAY_OK || store_chain_has(whole, claim) ||
        !store_item_is_live(&part->item) || has_part(whole, &part->item.id)) {
        return assay_allow_not_found(err);
    }
    if (whole->parts == NULL) {
        whole->parts =
            system_arena_alloc_array(queue->walk->arena, ASSAY_PARTS_MAX + 1,
                                     sizeof(struct store_chain *));
    }
    if (whole->parts == NULL) {
        return ASSAY_E_NOMEM;
    }
    whole->parts[whole->part_count++] = part;
    return ASSAY_OK;
}

/* claim is that of whole, or a joined one. */
static enum assay_err follow_links(struct queue *queue,
                                   const struct assay_id *claim,
                                   struct store_chain *whole)
{
    struct store_chain_walk *walk = queue->walk;
    struct store_item link;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_links_next(walk->view, claim, ASSAY_REL_PART_OF, &lsn,
                                   &row)) == ASSAY_OK) {
        const struct assay_id *part = assay_trace_part(&row.record, claim);

        if (part == NULL || !store_filter_picks(walk->options->filter, &row)) {
            continue;
        }
        err = store_item_fill(walk->view, &row, false, &link);
        if (err == ASSAY_OK && store_item_is_live(&link) &&
            store_chain_accepts(walk, &link.validity.authority->team) &&
            store_chain_picks(walk, part)) {
            err = add_part(queue, part, whole);
        }
    }
    return assay_allow_not_found(err);
}

static bool has_rated_part(const struct store_chain *whole)
{
    for (size_t i = 0; i < whole->part_count; i++) {
        const struct store_chain *part = whole->parts[i];

        if (part->summary.applied.standing != ASSAY_STANDING_NONE ||
            part->has_rated_parts) {
            return true;
        }
    }
    return false;
}

enum assay_err store_chain_parts(struct store_chain_walk *walk)
{
    enum assay_err err = ASSAY_OK;

    if (walk->chain->link_count == 0 && walk->options->after_count == 0) {
        return ASSAY_OK;
    }
    struct queue queue = {walk, {walk->chain}, 1};
    for (size_t at = 0; at < queue.count; at++) {
        struct store_chain *whole = queue.chains[at];

        for (size_t i = 0; err == ASSAY_OK && i <= whole->joined_count; i++) {
            err =
                follow_links(&queue, &store_chain_at(whole, i)->item.id, whole);
        }
    }
    /* Each round passes the news at least one level up. */
    for (size_t round = 0; round < queue.count; round++) {
        for (size_t i = 0; i < queue.count; i++) {
            queue.chains[i]->has_rated_parts = has_rated_part(queue.chains[i]);
        }
    }
    for (size_t i = 1; i < queue.count; i++) {
        store_summary_finish(queue.chains[i]);
    }
    return err;
}

bool store_chain_links_part(const struct store_chain *whole,
                            const struct store_link *link)
{
    return link->relation == ASSAY_REL_PART_OF && !link->is_outward &&
           has_part(whole, &link->other.id);
}
