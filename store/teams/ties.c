/* SPDX-License-Identifier: Apache-2.0 */
#include "ties.h"

#include "../view_rules.h"
#include "partners.h"
#include "separations.h"

struct walk {
    struct store_view *view;
    const struct assay_id *desk;
    store_tie_fn visit;
    void *context;
};

/* RECORDS 13: "A team MUST NOT be counted through an alliance while a
 * separation in force says that it has left." */
static enum assay_err visit_roster(const struct walk *walk,
                                   const struct assay_roster *roster,
                                   struct store_tie tie)
{
    const bool is_listed = assay_roster_entry_of(roster, walk->desk) != NULL;
    struct store_teams leavers = {NULL, 0};

    if (!is_listed && !assay_id_equal(&tie.keeper, walk->desk)) {
        return ASSAY_OK;
    }
    enum assay_err err =
        store_separation_leavers(walk->view, &tie.keeper, &leavers);

    for (size_t i = 0; err == ASSAY_OK && i < roster->count; i++) {
        tie.team = roster->entries[i].team;
        tie.node = roster->entries[i].node;
        tie.address = roster->entries[i].address;
        tie.has_left = store_teams_have(&leavers, &tie.team);
        tie.counts = is_listed && !tie.has_left;
        if (!assay_id_equal(&tie.team, walk->desk)) {
            err = walk->visit(walk->context, &tie);
        }
    }
    store_teams_clear(&leavers);
    return err;
}

static enum assay_err visit_allies(const struct walk *walk,
                                   const struct assay_id *keeper,
                                   uint64_t since_s)
{
    const struct store_tie tie = {
        .sort = STORE_TIE_ALLY, .keeper = *keeper, .since_s = since_s};
    struct assay_alliance alliance;
    const enum assay_err err =
        store_alliance_find(walk->view, keeper, &alliance);

    return err == ASSAY_OK ? visit_roster(walk, &alliance.roster, tie)
                           : assay_allow_not_found(err);
}

static enum assay_err visit_entry(const struct walk *walk,
                                  const struct store_partner *entry)
{
    const bool is_partner = entry->sort == STORE_PARTNER;
    const struct store_tie tie = {.sort = is_partner ? STORE_TIE_PARTNER
                                                     : STORE_TIE_KEEPER,
                                  .team = entry->team,
                                  .counts = is_partner,
                                  .keeper = entry->team,
                                  .since_s = entry->time_s,
                                  .node = entry->node,
                                  .name = entry->name,
                                  .address = entry->address};

    if (assay_id_equal(&entry->team, walk->desk)) {
        return ASSAY_OK;
    }
    enum assay_err err = walk->visit(walk->context, &tie);

    return err != ASSAY_OK || is_partner
               ? err
               : visit_allies(walk, &entry->team, entry->time_s);
}

/* A desk's own entry, even an ended one, goes before the whole ledger's. */
static bool is_overruled(const struct walk *walk,
                         const struct store_partner *entry)
{
    struct store_partner own = *entry;

    own.desk = *walk->desk;
    return !assay_id_equal(&entry->desk, walk->desk) &&
           (store_partner_find_any(walk->view, &own) == ASSAY_OK ||
            store_separation_ends(walk->view, &own));
}

static enum assay_err visit_entries(const struct walk *walk,
                                    const struct assay_id *owner,
                                    enum store_partner_sort sort)
{
    struct store_partner entry = {.desk = *owner, .sort = sort};
    enum assay_err err;

    while ((err = store_partner_next(walk->view, 0, &entry)) == ASSAY_OK) {
        err = is_overruled(walk, &entry) ? ASSAY_OK : visit_entry(walk, &entry);
        if (err != ASSAY_OK) {
            return err;
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* ASSAY_E_NOT_FOUND unless the keeper has signed a roster with the desk. */
static enum assay_err find_listing(struct store_view *view,
                                   const struct assay_id *keeper,
                                   const struct assay_id *desk)
{
    const struct assay_log_view *logs = store_view_logs(view);
    const struct assay_authority *by = NULL;
    struct assay_record record;
    struct assay_roster roster;
    uint64_t cursor = 0;
    enum assay_err err;

    while ((err = logs->next_naming(logs->context, keeper, ASSAY_KIND_ROSTER,
                                    &cursor, &record)) == ASSAY_OK) {
        if (!assay_roster_read(&record, &roster) ||
            assay_roster_entry_of(&roster, desk) == NULL) {
            continue;
        }
        err = store_view_authority(view, assay_record_log(&record), &by);
        if (err != ASSAY_OK ||
            (by != NULL && by->is_root && assay_id_equal(&by->team, keeper))) {
            break;
        }
    }
    return err;
}

enum assay_err store_ties_walk(struct store_view *view,
                               const struct assay_id *desk, store_tie_fn visit,
                               void *context)
{
    const struct walk walk = {view, desk, visit, context};
    enum assay_err err = visit_entries(&walk, desk, STORE_PARTNER);

    if (err == ASSAY_OK) {
        err = visit_entries(&walk, desk, STORE_ALLIANCE);
    }
    if (err != ASSAY_OK || assay_id_equal(desk, STORE_EVERY_DESK)) {
        return err;
    }
    err = visit_entries(&walk, STORE_EVERY_DESK, STORE_ALLIANCE);
    return err == ASSAY_OK ? visit_allies(&walk, desk, 0) : err;
}

enum assay_err store_ties_walk_all(struct store_view *view,
                                   const struct store_teams *desks,
                                   store_tie_fn visit, void *context)
{
    enum assay_err err =
        store_ties_walk(view, STORE_EVERY_DESK, visit, context);

    for (size_t i = 0; err == ASSAY_OK && i < desks->count; i++) {
        err = store_ties_walk(view, &desks->ids[i], visit, context);
    }
    return err;
}

enum assay_err store_alliance_find(struct store_view *view,
                                   const struct assay_id *keeper,
                                   struct assay_alliance *alliance_out)
{
    struct assay_validity *validity = NULL;
    enum assay_err err = store_view_validity(view, &validity);

    return err == ASSAY_OK ? assay_alliance_find(store_view_logs(view),
                                                 validity, keeper, alliance_out)
                           : err;
}

enum assay_err store_alliance_has_lost(struct store_view *view,
                                       const struct store_tie *keeper,
                                       const struct assay_id *desk,
                                       bool *has_lost_out)
{
    struct assay_alliance alliance;
    struct store_row row;
    enum assay_err err = store_alliance_find(view, &keeper->team, &alliance);

    *has_lost_out = false;
    if (err == ASSAY_OK) {
        err = store_view_by_id(view, &alliance.record.id, &row);
    }
    if (err == ASSAY_OK && row.received_s >= keeper->since_s &&
        assay_roster_entry_of(&alliance.roster, desk) == NULL) {
        err = find_listing(view, &keeper->team, desk);
        *has_lost_out = err == ASSAY_OK;
    }
    return assay_allow_not_found(err);
}
