/* SPDX-License-Identifier: Apache-2.0 */
#include "lineage.h"

#include "../log.h"
#include "../refs.h"
#include "../view_memo.h"
#include "links.h"
#include "protocol/rules/decisions.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/joining.h"
#include "system/array.h"

/* A wording next to another one. */
struct neighbour {
    struct assay_id id;
    enum store_direction direction;
    uint64_t linked_s;
};

struct walk {
    struct store_view *view;
    struct assay_validity *validity;
    enum store_direction direction;
    struct store_lineage *lineage;
    struct assay_buffer neighbours; /* Of the wording at hand. */
    enum assay_err err;
};

static bool is_ok(struct walk *walk, enum assay_err err)
{
    if (walk->err == ASSAY_OK) {
        walk->err = assay_allow_not_found(err);
    }
    return err == ASSAY_OK && walk->err == ASSAY_OK;
}

static bool is_claim_of(struct walk *walk, const struct assay_id *id,
                        const struct assay_id *team)
{
    struct store_row row;
    struct store_log log;

    return is_ok(walk, store_view_by_id(walk->view, id, &row)) &&
           row.record.payload.kind == ASSAY_KIND_CLAIM &&
           is_ok(walk, store_log_find(walk->view, assay_record_log(&row.record),
                                      &log)) &&
           assay_id_equal(&log.team, team);
}

/* Whether a link stands, is published, and is of the team of both claims. */
static bool counts(struct walk *walk, const struct assay_record *link,
                   const struct assay_id ends[2])
{
    struct assay_validity_result result;
    bool waits = true;

    return is_ok(walk, assay_validity_of(walk->validity, link, &result)) &&
           result.state == ASSAY_STANDS &&
           is_claim_of(walk, &ends[0], &result.authority->team) &&
           is_claim_of(walk, &ends[1], &result.authority->team) &&
           is_ok(walk, assay_holding_waits(store_view_logs(walk->view),
                                           walk->validity, link, &waits)) &&
           !waits;
}

/* Setting two wordings apart can show one again, so it needs what a decision
 * needs. */
static bool sets_apart(struct walk *walk, const struct assay_record *link,
                       const struct assay_id ends[2])
{
    const struct assay_authority *editor = NULL;

    return counts(walk, link, ends) &&
           is_ok(walk, assay_decision_author(store_view_logs(walk->view),
                                             walk->validity, link, &editor));
}

static uint64_t published_at(struct walk *walk, const struct assay_record *link)
{
    struct assay_id id;
    struct store_row publish;

    if (is_ok(walk, assay_holding_release(store_view_logs(walk->view),
                                          walk->validity, link, &id)) &&
        is_ok(walk, store_view_by_id(walk->view, &id, &publish))) {
        return publish.record.payload.time_s;
    }
    return link->payload.time_s;
}

bool store_lineage_has(const struct store_lineage *lineage,
                       const struct assay_id *id)
{
    for (size_t i = lineage->count; i > 0; i--) {
        if (assay_id_equal(&lineage->entries[i - 1].id, id)) {
            return true;
        }
    }
    return false;
}

static void drop_neighbours(struct walk *walk, const struct assay_buffer *ids)
{
    struct neighbour *list = system_array_items(&walk->neighbours);
    size_t kept = 0;

    for (size_t i = 0; i < walk->neighbours.len / sizeof(*list); i++) {
        if (!system_array_has_id(system_array_items(ids),
                                 ids->len / ASSAY_ID_SIZE, &list[i].id)) {
            list[kept++] = list[i];
        }
    }
    walk->neighbours.len = kept * sizeof(*list);
}

/* Each record of a check asks, so the view keeps the answer. */
static void read_neighbours(struct walk *walk, const struct assay_id *claim)
{
    struct assay_id ends[2] = {*claim};
    struct assay_buffer apart = {0};
    struct store_row link;
    uint64_t lsn = 0;

    while (is_ok(walk, store_links_next(walk->view, claim, STORE_LINKS_ANY,
                                        &lsn, &link))) {
        const uint64_t relation =
            assay_joining_relation(&link.record, claim, &ends[1]);

        if (relation == ASSAY_REL_REPLACES &&
            counts(walk, &link.record, ends)) {
            const struct neighbour neighbour = {
                ends[1],
                assay_record_is_on(&link.record, claim) ? STORE_EARLIER
                                                        : STORE_LATER,
                published_at(walk, &link.record)};

            SYSTEM_ARRAY_ADD(&walk->neighbours, neighbour);
        } else if (relation == ASSAY_REL_APART &&
                   sets_apart(walk, &link.record, ends)) {
            SYSTEM_ARRAY_ADD(&apart, ends[1]);
        }
    }
    drop_neighbours(walk, &apart);
    assay_buffer_clear_for(&apart, &walk->neighbours);
    if (is_ok(walk, assay_buffer_err(&walk->neighbours)) &&
        walk->neighbours.len > 0) {
        store_view_memo_put(walk->view, STORE_MEMO_WORDINGS, claim,
                            assay_buffer_bytes(&walk->neighbours));
    }
}

static void add_neighbours(struct walk *walk, size_t index)
{
    struct store_lineage *lineage = walk->lineage;
    const struct assay_id claim = lineage->entries[index].id;
    struct assay_bytes known;

    walk->neighbours.len = 0;
    if (store_view_memo_get(walk->view, STORE_MEMO_WORDINGS, &claim, &known)) {
        assay_buffer_add(&walk->neighbours, known);
    } else {
        read_neighbours(walk, &claim);
    }
    const struct neighbour *list = system_array_items(&walk->neighbours);

    for (size_t i = 0; is_ok(walk, assay_buffer_err(&walk->neighbours)) &&
                       i < walk->neighbours.len / sizeof(*list);
         i++) {
        const struct store_lineage_entry entry = {list[i].id, index,
                                                  list[i].linked_s};

        if ((walk->direction == STORE_ALL_WORDINGS ||
             walk->direction == list[i].direction) &&
            !store_lineage_has(lineage, &entry.id)) {
            is_ok(walk,
                  SYSTEM_ARRAY_PUSH(lineage->entries, lineage->count, &entry));
        }
    }
}

enum assay_err store_lineage_find(struct store_view *view,
                                  const struct assay_id *id,
                                  enum store_direction direction,
                                  struct store_lineage *lineage_out)
{
    const struct store_lineage_entry first = {.id = *id};
    struct walk walk = {
        .view = view, .direction = direction, .lineage = lineage_out};

    *lineage_out = (struct store_lineage){NULL, 0};
    is_ok(&walk, store_view_validity(view, &walk.validity));
    is_ok(&walk,
          SYSTEM_ARRAY_PUSH(lineage_out->entries, lineage_out->count, &first));
    for (size_t i = 0; walk.err == ASSAY_OK && i < lineage_out->count; i++) {
        add_neighbours(&walk, i);
    }
    assay_buffer_clear(&walk.neighbours);
    return walk.err;
}

void store_lineage_clear(struct store_lineage *lineage)
{
    free(lineage->entries);
    *lineage = (struct store_lineage){NULL, 0};
}
