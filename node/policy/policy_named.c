/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The quotas go by days in UTC. Their counts are in memory, so a restart sets
 * them back to 0.
 */
#include "policy_named.h"

#include "store/log.h"
#include "store/refs.h"
#include "system/array.h"

#include <stdlib.h>

/* Grants that are fetched for a team, and teams with a count. */
#define SPONSORS_MAX 65536
#define TEAMS_MAX 65536

/* The least that a record counts, for its indexes. */
#define UNIT_SIZE 1024

/* A log's share is so many times what it leaves of a quota. */
#define SHARE_TIMES 9

struct node_named {
    uint64_t quota; /* In records, or by size in units. */
    bool goes_by_size;
    struct node_id_set *sponsors; /* Grants, and the LSN of the record that
                                     named what builds on them. */
    struct node_id_set *counts;   /* Teams, and their records today. */
    struct node_id_set *shares;   /* Teams, and what their own records took. */
    struct node_id_set *expected; /* Teams whose corrections are fetched. */
    struct assay_id payer;        /* For the record that was wanted last. */
    struct assay_id owner;        /* Its team; zeros if that pays itself. */
    struct assay_id spent[NODE_SPENT_MAX];
    size_t spent_count;
};

enum assay_err node_named_new(struct node_named **named_out)
{
    struct node_named *named = calloc(1, sizeof(*named));
    enum assay_err err = ASSAY_E_NOMEM;

    if (named != NULL) {
        err = node_id_set_new(SPONSORS_MAX, &named->sponsors);
    }
    if (err == ASSAY_OK) {
        err = node_id_set_new(TEAMS_MAX, &named->counts);
    }
    if (err == ASSAY_OK) {
        err = node_id_set_new(TEAMS_MAX, &named->shares);
    }
    if (err == ASSAY_OK) {
        err = node_id_set_new(TEAMS_MAX, &named->expected);
    }
    if (err != ASSAY_OK) {
        node_named_free(named);
        return err;
    }
    *named_out = named;
    return ASSAY_OK;
}

void node_named_free(struct node_named *named)
{
    if (named != NULL) {
        node_id_set_free(named->sponsors);
        node_id_set_free(named->counts);
        node_id_set_free(named->shares);
        node_id_set_free(named->expected);
        free(named);
    }
}

void node_named_set_quota(struct node_named *named,
                          struct node_named_quota quota)
{
    named->goes_by_size = quota.goes_by_size;
    named->quota =
        quota.records * (quota.goes_by_size ? ASSAY_RECORD_MAX / UNIT_SIZE : 1);
}

void node_named_begin_day(struct node_named *named)
{
    node_id_set_empty(named->counts);
    node_id_set_empty(named->shares);
    node_id_set_empty(named->expected);
    named->spent_count = 0;
}

/* The team and id of the record at an LSN; false: it is no reason. */
static bool find_reason(const struct node_reasons *reasons,
                        struct store_view *view, uint64_t lsn,
                        struct assay_id *team_out, struct assay_id *id_out)
{
    struct store_row row;
    struct store_log log;

    if (store_view_by_lsn(view, lsn, &row) != ASSAY_OK ||
        store_log_find(view, assay_record_log(&row.record), &log) != ASSAY_OK) {
        return false;
    }
    *team_out = log.team;
    *id_out = row.record.id;
    return reasons->is_open || store_teams_have(reasons->teams, &log.team);
}

static void note_spent(struct node_named *named, const struct assay_id *team)
{
    if (named->spent_count < NODE_SPENT_MAX &&
        !system_array_has_id(named->spent, named->spent_count, team)) {
        named->spent[named->spent_count++] = *team;
    }
}

static uint64_t number_of(struct node_id_set *set, const struct assay_id *id)
{
    const uint64_t *number = node_id_set_find(set, id);

    return number != NULL ? *number : 0;
}

static bool has_quota(struct node_named *named, const struct assay_id *team)
{
    const bool has = number_of(named->counts, team) < named->quota;

    if (!has) {
        note_spent(named, team);
    }
    return has;
}

/* Whether the team of the record at an LSN pays for one of the owner. */
static bool pays(struct node_named *named, const struct node_reasons *reasons,
                 struct store_view *view, uint64_t lsn)
{
    struct assay_id reason;

    if (!find_reason(reasons, view, lsn, &named->payer, &reason) ||
        !has_quota(named, &named->payer)) {
        return false;
    }
    const uint64_t left =
        named->quota - number_of(named->counts, &named->payer);
    const bool has_share =
        number_of(named->shares, &named->owner) < SHARE_TIMES * left;

    if (!has_share) {
        note_spent(named, &reason);
    }
    return has_share;
}

/* Whether a team with quota left names a record. */
static bool is_named(struct node_named *named,
                     const struct node_reasons *reasons,
                     struct store_view *view, const struct assay_id *id,
                     uint64_t *lsn_out)
{
    uint64_t lsns[NODE_NAMERS_MAX];
    size_t count = 0;

    if (store_refs_namers(view, id, NODE_NAMERS_MAX, lsns, &count) !=
        ASSAY_OK) {
        return false;
    }
    for (size_t i = 0; i < count; i++) {
        if (pays(named, reasons, view, lsns[i])) {
            *lsn_out = lsns[i];
            return true;
        }
    }
    return false;
}

/* Whether a wanted record builds on the one with this id. */
static bool is_basis(struct node_named *named,
                     const struct node_reasons *reasons,
                     struct store_view *view, const struct assay_id *id,
                     uint64_t *lsn_out)
{
    const uint64_t *lsn = node_id_set_find(named->sponsors, id);

    if (lsn == NULL || !pays(named, reasons, view, *lsn)) {
        return false;
    }
    *lsn_out = *lsn;
    return true;
}

bool node_named_is_wanted(struct node_named *named,
                          const struct node_reasons *reasons,
                          struct store_view *view,
                          const struct assay_record *record,
                          const struct assay_id *team)
{
    const struct assay_id *log = assay_record_log(record);
    uint64_t lsn = 0;

    named->owner = *team;
    if (!is_named(named, reasons, view, &record->id, &lsn) &&
        !is_basis(named, reasons, view, &record->id, &lsn) &&
        !is_basis(named, reasons, view, log, &lsn)) {
        return false;
    }
    node_id_set_put(named->sponsors, log, lsn);
    /* After a rotation, a root's grant builds on the one before. */
    if (record->payload.kind != ASSAY_KIND_FOUND) {
        node_id_set_put(named->sponsors, &record->payload.auth, lsn);
    }
    return true;
}

void node_named_expect(struct node_named *named, const struct assay_id *team)
{
    node_id_set_put(named->expected, team, 1);
}

bool node_named_is_expected(struct node_named *named,
                            const struct assay_id *team)
{
    named->payer = *team;
    named->owner = (struct assay_id){{0}};
    return node_id_set_find(named->expected, team) != NULL &&
           has_quota(named, team);
}

void node_named_charge(struct node_named *named,
                       const struct assay_record *record)
{
    const uint64_t size = record->envelope.len + record->body.len;
    const uint64_t cost =
        named->goes_by_size ? (size + UNIT_SIZE - 1) / UNIT_SIZE : 1;
    const uint64_t now = number_of(named->counts, &named->payer) + cost;

    if (!assay_id_equal(&named->owner, &(struct assay_id){{0}})) {
        node_id_set_put(named->shares, &named->owner,
                        number_of(named->shares, &named->owner) + cost);
    }
    node_id_set_put(named->counts, &named->payer, now);
    if (now >= named->quota) {
        note_spent(named, &named->payer);
    }
}

void node_named_keep(struct node_named *named)
{
    node_id_set_keep(named->counts);
    node_id_set_keep(named->shares);
}

void node_named_undo(struct node_named *named)
{
    node_id_set_undo(named->counts);
    node_id_set_undo(named->shares);
    named->spent_count = 0; /* They are found again. */
}

bool node_named_next_spent(struct node_named *named, struct assay_id *team_out)
{
    if (named->spent_count == 0) {
        return false;
    }
    *team_out = named->spent[--named->spent_count];
    return true;
}

/* As a rule, no node ever has a publish record that was cancelled. */
static bool cancels(struct store_view *view, uint64_t lsn,
                    const struct assay_id *id)
{
    struct store_row row;

    return store_view_by_lsn(view, lsn, &row) == ASSAY_OK &&
           assay_record_names(&row.record, ASSAY_REL_CANCELS, id);
}

bool node_named_has_reason(const struct node_reasons *reasons,
                           struct node_id_set *spent, struct store_view *view,
                           const struct assay_id *id)
{
    uint64_t lsns[NODE_NAMERS_MAX];
    struct assay_id team;
    struct assay_id reason;
    size_t count = 0;

    if (store_refs_namers(view, id, NODE_NAMERS_MAX, lsns, &count) !=
        ASSAY_OK) {
        return false;
    }
    for (size_t i = 0; i < count; i++) {
        if (find_reason(reasons, view, lsns[i], &team, &reason) &&
            node_id_set_find(spent, &team) == NULL &&
            node_id_set_find(spent, &reason) == NULL &&
            !cancels(view, lsns[i], id)) {
            return true;
        }
    }
    return false;
}
