/* SPDX-License-Identifier: Apache-2.0 */
#include "witnesses.h"

#include "../lists.h"
#include "protocol/rules/holding.h"
#include "system/array.h"

/* A desk record of an accepted team that stands. */
struct desk {
    struct assay_key node;
    bool is_former;
    uint64_t time_s;
    struct assay_id team;
    struct assay_id id;
};

struct candidate {
    uint64_t time_s;
    uint64_t rank;
    uint64_t row;
};

/* Desks on one server count once, under the name of the first that named it. */
static int compare_desks(const void *left, const void *right)
{
    const struct desk *a = left;
    const struct desk *b = right;

    if (a->is_former != b->is_former) {
        return a->is_former - b->is_former;
    }
    return a->time_s != b->time_s
               ? system_array_order(a->time_s, b->time_s)
               : memcmp(a->id.hash, b->id.hash, ASSAY_ID_SIZE);
}

static int compare_candidates(const void *left, const void *right)
{
    const struct candidate *a = left;
    const struct candidate *b = right;

    return a->time_s != b->time_s ? system_array_order(a->time_s, b->time_s)
                                  : system_array_order(a->rank, b->rank);
}

static enum assay_err add_team(struct store_witness_search *search,
                               struct assay_validity *validity,
                               const struct assay_id *team)
{
    struct assay_desk_node node = {.cursor = 0};
    enum assay_err err;

    while ((err = assay_desk_next(store_view_logs(search->view), validity, team,
                                  &node)) == ASSAY_OK) {
        const struct desk desk = {node.key, false, node.record.payload.time_s,
                                  *team, node.record.id};

        SYSTEM_ARRAY_ADD(&search->desks, desk);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Every record comes as a former one, and the current ones once more. */
static enum assay_err add_desk(struct store_witness_search *search,
                               const struct assay_record *record,
                               struct assay_buffer *teams)
{
    struct desk desk = {
        .is_former = true, .time_s = record->payload.time_s, .id = record->id};
    struct assay_validity *validity = NULL;
    struct assay_validity_result by;
    enum assay_err err = store_view_validity(search->view, &validity);

    if (err == ASSAY_OK) {
        err = assay_validity_of(validity, record, &by);
    }
    if (err != ASSAY_OK || by.state != ASSAY_STANDS ||
        !assay_record_is_on(record, &by.authority->team) ||
        !assay_desk_node_of(record, &desk.node) ||
        !search->accepts(search->context, &by.authority->team)) {
        return err;
    }
    desk.team = by.authority->team;
    SYSTEM_ARRAY_ADD(&search->desks, desk);
    if (system_array_has_id(system_array_items(teams),
                            teams->len / sizeof(desk.team), &desk.team)) {
        return ASSAY_OK;
    }
    SYSTEM_ARRAY_ADD(teams, desk.team);
    return add_team(search, validity, &desk.team);
}

static enum assay_err load_desks(struct store_witness_search *search)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_DESK};
    struct assay_buffer teams = {0};
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_list_next(search->view, &query, &cursor, &row)) ==
               ASSAY_OK) {
        err = add_desk(search, &row.record, &teams);
    }
    assay_buffer_clear_for(&teams, &search->desks);
    (void)system_array_unique(&search->desks, sizeof(struct desk),
                              compare_desks);
    search->has_desks = true;
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(&search->desks) : err;
}

static struct assay_id desk_of(const struct store_witness_search *search,
                               const struct assay_key *node,
                               const struct assay_authority *author)
{
    const struct desk *desks = system_array_items(&search->desks);

    for (size_t i = 0; i < search->desks.len / sizeof(*desks); i++) {
        if (assay_key_equal(&desks[i].node, node) &&
            (author == NULL ||
             !assay_id_equal(&desks[i].team, &author->team))) {
            return desks[i].id;
        }
    }
    return (struct assay_id){{0}};
}

static enum assay_err gather(struct store_view *view, const struct assay_id *id,
                             struct assay_buffer *candidates)
{
    struct assay_testimony testimony;
    const struct assay_receipt *receipt = &testimony.receipt;
    struct candidate candidate = {.row = 0};
    uint64_t slot = 0;
    enum assay_err err;

    while ((err = store_receipts_next_naming(view, id, &slot,
                                             &candidate.row)) == ASSAY_OK) {
        err = store_receipts_get(view, candidate.row, &testimony);
        if (err == ASSAY_OK && assay_receipt_names(receipt, id) &&
            testimony.received_s <= store_view_as_of(view)) {
            candidate.time_s =
                receipt->is_stamped ? receipt->stamp.time_s : receipt->time_s;
            candidate.rank = store_receipt_rank(receipt);
            SYSTEM_ARRAY_ADD(candidates, candidate);
        } else if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
            return err;
        }
    }
    (void)system_array_unique(candidates, sizeof(candidate),
                              compare_candidates);
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(candidates) : err;
}

static bool is_listed(const struct store_witnesses *found,
                      const struct assay_witness *witness)
{
    for (size_t i = 0; i < found->count; i++) {
        if (assay_id_equal(&found->list[i].team, &witness->team)) {
            return true;
        }
    }
    return false;
}

/* An authority is independent of every desk, so it always gets a place. */
static bool has_room(const struct store_witnesses *found,
                     const struct assay_witness *witness)
{
    const bool needs_spare =
        witness->has_team && !is_listed(found, &(struct assay_witness){0});

    return found->count + needs_spare < STORE_WITNESSES_MAX;
}

static enum assay_err hear(struct store_witness_search *search,
                           const struct assay_record *record, uint64_t row,
                           bool wants_sound, struct store_witnesses *found)
{
    struct assay_validity *validity = NULL;
    struct assay_testimony testimony;
    struct assay_validity_result by;
    struct assay_witness witness;
    enum assay_err err = store_receipts_get(search->view, row, &testimony);

    if (err == ASSAY_OK) {
        err = store_view_validity(search->view, &validity);
    }
    if (err == ASSAY_OK) {
        err = assay_validity_of(validity, record, &by);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (!testimony.receipt.is_stamped) {
        testimony.desk = desk_of(search, &testimony.node, by.authority);
    }
    err = assay_witness_judge(store_view_logs(search->view), validity,
                              &testimony, record, &witness);
    if (err == ASSAY_OK && (witness.has_team || testimony.receipt.is_stamped) &&
        assay_witness_vouches(&witness) == wants_sound &&
        !is_listed(found, &witness) && has_room(found, &witness)) {
        found->list[found->count] = witness;
        found->rows[found->count] = row;
        found->ranks[found->count] = store_receipt_rank(&testimony.receipt);
        found->desks[found->count++] = testimony.desk;
    }
    return err;
}

enum assay_err store_witnesses_find(struct store_witness_search *search,
                                    const struct assay_record *record,
                                    struct store_witnesses *witnesses_out)
{
    struct assay_buffer all = {0};
    enum assay_err err = assay_kind_is_witnessed(record->payload.kind)
                             ? gather(search->view, &record->id, &all)
                             : ASSAY_OK;
    const struct candidate *candidates = system_array_items(&all);
    const size_t count = all.len / sizeof(*candidates);

    witnesses_out->count = 0;
    if (err == ASSAY_OK && count > 0 && !search->has_desks) {
        err = load_desks(search);
    }
    /* Twice through: for those that vouch, and for the others. */
    for (size_t i = 0; err == ASSAY_OK && i < 2 * count &&
                       witnesses_out->count < STORE_WITNESSES_MAX;
         i++) {
        err = hear(search, record, candidates[i % count].row, i < count,
                   witnesses_out);
    }
    assay_buffer_clear(&all);
    return err;
}

void store_witness_search_clear(struct store_witness_search *search)
{
    assay_buffer_clear(&search->desks);
    search->has_desks = false;
}
