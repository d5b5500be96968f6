/* SPDX-License-Identifier: Apache-2.0 */
#include "../damaged.h"
#include "../refs.h"
#include "chain_walk.h"
#include "protocol/kind_row.h"

/* Rows of a list that are kept, in scratch memory, before it is known how long
 * the list is. */
struct row_list {
    struct store_row **rows;
    size_t count;
    struct store_more more;
};

static enum assay_err add_row(struct store_chain_walk *walk,
                              struct row_list *list)
{
    struct store_row *row;

    if (list->rows == NULL) {
        list->rows = system_arena_alloc_array(walk->scratch, walk->page_max,
                                              sizeof(struct store_row *));
    }
    row = system_arena_copy(walk->scratch, &walk->row, sizeof(*row));
    if (list->rows == NULL || row == NULL) {
        return ASSAY_E_NOMEM;
    }
    list->rows[list->count++] = row;
    return ASSAY_OK;
}

/* Whether a page has all that it may. The claim's own lists have a page each,
 * whatever the others took: so each can be read to its end. */
static bool is_full(const struct store_chain_walk *walk,
                    const struct assay_id *id, const struct row_list *list)
{
    return list->count == walk->page_max ||
           (!assay_id_equal(id, &walk->claim) &&
            walk->item_count + list->count >= STORE_CHAIN_ITEMS_MAX);
}

/* A page of the records of a kind that name id and belong, behind those that
 * the list has. */
static enum assay_err gather(struct store_chain_walk *walk,
                             const struct assay_id *id, enum assay_kind kind,
                             store_chain_belongs_fn belongs,
                             struct row_list *list)
{
    uint64_t lsn = store_chain_after(walk, id, kind, belongs);
    enum assay_err err;

    if (lsn != 0) {
        /* The pages before this one had all records of earlier kinds. */
        list->count = 0;
        list->more = (struct store_more){0, 0};
    }

    for (;;) {
        err = store_refs_next(walk->view, id, kind, &lsn, &walk->row);
        if (err != ASSAY_OK) {
            return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
        }
        if (!belongs(&walk->row.record, id) ||
            !store_filter_picks(walk->options->filter, &walk->row)) {
            continue;
        }
        if (is_full(walk, id, list)) {
            list->more.count++;
            list->more.next_lsn =
                list->count > 0 ? list->rows[list->count - 1]->lsn : 0;
            if (walk->options->is_for_list) {
                return ASSAY_OK;
            }
            continue;
        }
        err = add_row(walk, list);
        if (err != ASSAY_OK) {
            return err;
        }
    }
}

static enum assay_err fill_cites(struct store_chain_walk *walk,
                                 struct store_reply *reply)
{
    const struct assay_payload *payload = &reply->item.row->record.payload;
    enum assay_err err = ASSAY_OK;

    reply->cites = system_arena_alloc_array(walk->arena, payload->about_count,
                                            sizeof(*reply->cites));
    if (reply->cites == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; err == ASSAY_OK && i < payload->about_count; i++) {
        if (payload->about[i].relation == ASSAY_REL_CITES) {
            err = store_chain_keep_named(walk, &payload->about[i].id,
                                         &reply->cites[reply->cite_count++]);
        }
    }
    return err;
}

enum assay_err store_chain_reply(struct store_chain_walk *walk,
                                 struct store_reply *reply)
{
    enum assay_err err =
        store_chain_is_accepted(walk, &reply->item, &reply->is_accepted);

    reply->text = store_chain_note(&reply->item);
    return err == ASSAY_OK ? fill_cites(walk, reply) : err;
}

/* A page of all kinds that are challenges, one kind after the other. */
static enum assay_err gather_challenges(struct store_chain_walk *walk,
                                        const struct assay_id *on,
                                        struct row_list *list)
{
    enum assay_err err = ASSAY_OK;

    for (uint64_t kind = assay_kind_next(0); err == ASSAY_OK && kind != 0;
         kind = assay_kind_next(kind)) {
        if (assay_kind_is_objection(kind)) {
            err = gather(walk, on, (enum assay_kind)kind, assay_record_is_on,
                         list);
        }
    }
    return err;
}

enum assay_err store_chain_challenges(struct store_chain_walk *walk,
                                      const struct assay_id *on,
                                      struct store_replies *challenges_out)
{
    struct row_list list = {NULL, 0, {0, 0}};
    enum assay_err err = gather_challenges(walk, on, &list);

    if (err != ASSAY_OK) {
        return err;
    }
    struct store_reply *replies =
        system_arena_alloc_array(walk->arena, list.count, sizeof(*replies));
    if (replies == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; err == ASSAY_OK && i < list.count; i++) {
        err = store_chain_keep(walk, list.rows[i], &replies[i].item);
        if (err == ASSAY_OK) {
            err = store_chain_reply(walk, &replies[i]);
        }
    }
    if (err == ASSAY_OK) {
        *challenges_out =
            (struct store_replies){replies, list.count, list.more};
    }
    return err;
}

/* The entry of a link that joins it to another claim; NULL if it has none. */
static const struct assay_about *joint_of(const struct assay_record *record)
{
    for (size_t i = 0; i < record->payload.about_count; i++) {
        if (assay_relation_is_link(record->payload.about[i].relation)) {
            return &record->payload.about[i];
        }
    }
    return NULL;
}

/* Whether a link joins id to something: from either end. */
static bool is_link_of(const struct assay_record *record,
                       const struct assay_id *id)
{
    const struct assay_about *joint = joint_of(record);

    return joint != NULL && assay_record_about(record, ASSAY_REL_ON) != NULL &&
           (assay_record_is_on(record, id) || assay_id_equal(&joint->id, id));
}

static struct assay_bytes claim_text(const struct store_item *item)
{
    struct assay_claim claim;

    if (!store_chain_can_read(item, ASSAY_KIND_CLAIM) ||
        assay_claim_read_into(item->row->record.body, &claim, NULL) !=
            ASSAY_OK) {
        return ASSAY_BYTES_NONE;
    }
    return claim.text;
}

/* The damage of a linked claim is no damage of this one. */
static enum assay_err keep_other(struct store_chain_walk *walk,
                                 const struct assay_id *id,
                                 struct store_item *item_out)
{
    struct store_fence fence = store_fence_begin(walk->view);
    const enum assay_err err = store_chain_keep_named(walk, id, item_out);
    const enum assay_err fenced = store_fence_end(&fence, err);

    if (fenced == ASSAY_E_NOT_FOUND && err != ASSAY_OK) {
        *item_out =
            (struct store_item){.id = *id,
                                .body = STORE_BODY_MISSING,
                                .validity.state = ASSAY_AUTHORITY_MISSING};
    }
    return assay_allow_not_found(fenced);
}

static enum assay_err fill_link(struct store_chain_walk *walk,
                                const struct store_row *row,
                                struct store_link *link)
{
    const struct assay_about *joint = joint_of(&row->record);
    const struct assay_id *other = &joint->id;
    enum assay_err err = store_chain_keep(walk, row, &link->item);

    if (err != ASSAY_OK) {
        return err;
    }
    link->relation = joint->relation;
    link->is_outward = assay_record_is_on(&row->record, &walk->claim);
    link->note = store_chain_note(&link->item);
    if (!link->is_outward) {
        other = assay_record_about(&row->record, ASSAY_REL_ON);
    }
    err = keep_other(walk, other, &link->other);
    if (err == ASSAY_OK && link->other.row != NULL) {
        link->other_text = claim_text(&link->other);
    }
    return err;
}

enum assay_err store_chain_links(struct store_chain_walk *walk)
{
    struct store_chain *chain = walk->chain;
    struct row_list list = {NULL, 0, {0, 0}};
    enum assay_err err =
        gather(walk, &walk->claim, ASSAY_KIND_LINK, is_link_of, &list);

    if (err != ASSAY_OK) {
        return err;
    }
    chain->links = system_arena_alloc_array(walk->arena, list.count,
                                            sizeof(*chain->links));
    if (chain->links == NULL) {
        return ASSAY_E_NOMEM;
    }
    chain->link_more = list.more;
    for (size_t i = 0; i < list.count; i++) {
        err = fill_link(walk, list.rows[i], &chain->links[i]);
        if (err != ASSAY_OK) {
            return err;
        }
        chain->link_count = i + 1;
    }
    return ASSAY_OK;
}
