/* SPDX-License-Identifier: Apache-2.0 */
#include "lineage.h"

#include "../log.h"
#include "../refs.h"
#include "protocol/rules/decisions.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/joining.h"
#include "system/array.h"

struct walk {
    struct store_view *view;
    struct assay_validity *validity;
    enum store_direction direction;
    struct store_lineage *lineage;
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
static bool are_apart(struct walk *walk, const struct assay_id ends[2])
{
    const struct assay_authority *editor = NULL;
    struct store_row link;
    struct assay_id other;
    uint64_t lsn = 0;

    while (is_ok(walk, store_refs_next(walk->view, &ends[1], ASSAY_KIND_LINK,
                                       &lsn, &link))) {
        if (assay_joining_relation(&link.record, &ends[1], &other) ==
                ASSAY_REL_APART &&
            assay_id_equal(&other, &ends[0]) &&
            counts(walk, &link.record, ends) &&
            is_ok(walk, assay_decision_author(store_view_logs(walk->view),
                                              walk->validity, &link.record,
                                              &editor))) {
            return true;
        }
    }
    return false;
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

static bool leads_on(const struct walk *walk, const struct assay_record *link,
                     const struct assay_id *from)
{
    const bool leads_back = assay_record_is_on(link, from);

    return walk->direction == STORE_ALL_WORDINGS ||
           leads_back == (walk->direction == STORE_EARLIER);
}

static void add_neighbours(struct walk *walk, size_t index)
{
    struct store_lineage *lineage = walk->lineage;
    struct assay_id ends[2] = {lineage->entries[index].id};
    struct store_row link;
    uint64_t lsn = 0;

    while (is_ok(walk, store_refs_next(walk->view, &ends[0], ASSAY_KIND_LINK,
                                       &lsn, &link))) {
        if (assay_joining_relation(&link.record, &ends[0], &ends[1]) ==
                ASSAY_REL_REPLACES &&
            leads_on(walk, &link.record, &ends[0]) &&
            !store_lineage_has(lineage, &ends[1]) &&
            counts(walk, &link.record, ends) && !are_apart(walk, ends)) {
            const struct store_lineage_entry entry = {
                ends[1], index, published_at(walk, &link.record)};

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
    return walk.err;
}

void store_lineage_clear(struct store_lineage *lineage)
{
    free(lineage->entries);
    *lineage = (struct store_lineage){NULL, 0};
}
