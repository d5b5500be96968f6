/* SPDX-License-Identifier: Apache-2.0 */
#include "leaving.h"

#include "own_teams_cache.h"
#include "separations.h"

#include <stdlib.h>

/* ASSAY_E_NOT_FOUND unless the roster lists the desk. */
static enum assay_err find_nodes(struct store_view *view,
                                 const struct store_partner *left,
                                 struct store_leaving *leaving)
{
    struct store_known_nodes *nodes = &leaving->nodes;
    struct store_tie tie = {
        .sort = STORE_TIE_KEEPER, .team = left->team, .keeper = left->team};
    struct assay_alliance alliance;
    const struct assay_roster *roster = &alliance.roster;
    enum assay_err err = store_alliance_find(view, &left->team, &alliance);

    if (err == ASSAY_OK) {
        err = assay_roster_entry_of(roster, &left->desk) != NULL
                  ? store_known_nodes_add(view, &tie, nodes)
                  : ASSAY_E_NOT_FOUND;
    }
    leaving->keeper_count = nodes->count;
    for (size_t i = 0; err == ASSAY_OK && i < roster->count; i++) {
        tie.team = roster->entries[i].team;
        tie.node = roster->entries[i].node;
        tie.address = roster->entries[i].address;
        if (!assay_id_equal(&tie.team, &left->desk)) {
            err = store_known_nodes_add(view, &tie, nodes);
        }
    }
    return err;
}

static enum assay_err find_partners_nodes(struct store_view *view,
                                          struct store_partner entry,
                                          struct store_leaving *leaving)
{
    enum assay_err err =
        assay_allow_not_found(store_partner_find_any(view, &entry));
    const struct store_tie tie = {
        .team = entry.team, .node = entry.node, .address = entry.address};

    if (err == ASSAY_OK) {
        err = store_known_nodes_add(view, &tie, &leaving->nodes);
    }
    leaving->keeper_count = leaving->nodes.count;
    return err;
}

static enum assay_err read_leaving(struct store_ledger *ledger,
                                   struct store_view *view,
                                   const struct store_separation *separation,
                                   uint64_t since_s,
                                   struct store_leaving *leaving)
{
    struct store_teams own = {NULL, 0};
    struct store_row row;
    enum assay_err err = store_view_by_lsn(view, separation->lsn, &row);

    if (err != ASSAY_OK || row.received_s < since_s) {
        return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
    }
    leaving->received_s = row.received_s;
    err = store_own_teams_cached(ledger, view, &own);
    leaving->is_partner = separation->ends.sort == STORE_PARTNER;
    if (err == ASSAY_OK && !store_teams_have(&own, &separation->ends.desk)) {
        err = ASSAY_E_NOT_FOUND;
    }
    if (err == ASSAY_OK) {
        err = leaving->is_partner
                  ? find_partners_nodes(view, separation->ends, leaving)
                  : find_nodes(view, &separation->ends, leaving);
    }
    store_teams_clear(&own);
    return err;
}

enum assay_err store_leaving_next(struct store_ledger *ledger, uint64_t since_s,
                                  struct store_leaving *leaving)
{
    struct store_separation separation = {.lsn = leaving->lsn};
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    leaving->nodes = (struct store_known_nodes){NULL, 0};
    while (err == ASSAY_OK &&
           (err = store_separation_next(view, NULL, &separation)) == ASSAY_OK) {
        leaving->lsn = separation.lsn;
        err = read_leaving(ledger, view, &separation, since_s, leaving);
        if (err != ASSAY_E_NOT_FOUND) {
            break;
        }
        err = ASSAY_OK;
    }
    store_view_end(view);
    if (err != ASSAY_OK) {
        free(leaving->nodes.list);
        leaving->nodes = (struct store_known_nodes){NULL, 0};
    }
    return err;
}
