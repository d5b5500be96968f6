/* SPDX-License-Identifier: Apache-2.0 */
#include "belonging.h"

#include "../refs.h"
#include "protocol/kind_row.h"
#include "protocol/rules/holding.h"

enum cell {
    NO,
    YES,
    ALL,  /* Only with --all. */
    KIND, /* Yes, whatever kind of record is named. */
    WAY   /* Yes, whatever the relation is. */
};

/* The rows of RECORDS 16 stand upright here. A test compares the two. */
/* clang-format off */
static const enum cell table[STORE_BOND_COUNT][STORE_PURPOSE_COUNT] = {
    /*                            pub- ex-   with- erase hide  take  black late
                                  lish port  draw              down  out */
    [STORE_BOND_PAGE_PARTS]    = {YES, YES,  YES,  YES,  YES,  YES,  YES, NO},
    [STORE_BOND_POSTS]         = {NO,  NO,   YES,  YES,  YES,  YES,  YES, NO},
    [STORE_BOND_COPIES]        = {NO,  NO,   YES,  YES,  YES,  YES,  NO,  NO},
    [STORE_BOND_SOURCES]       = {YES, WAY,  ALL,  ALL,  KIND, KIND, YES, YES},
    [STORE_BOND_VERDICTS]      = {NO,  WAY,  ALL,  ALL,  KIND, KIND, YES, YES},
    [STORE_BOND_SIGNOFFS]      = {YES, WAY,  ALL,  ALL,  KIND, KIND, YES, KIND},
    [STORE_BOND_LINKS]         = {WAY, WAY,  ALL,  ALL,  WAY,  WAY,  YES, WAY},
    [STORE_BOND_OBJECTIONS]    = {NO,  WAY,  ALL,  ALL,  KIND, KIND, YES, KIND},
    [STORE_BOND_CARRIES]       = {WAY, WAY,  ALL,  ALL,  KIND, KIND, YES, KIND},
    [STORE_BOND_RETRACTIONS]   = {NO,  WAY,  ALL,  ALL,  KIND, KIND, YES, NO},
    [STORE_BOND_SCHEDULES]     = {NO,  NO,   ALL,  ALL,  KIND, KIND, YES, NO},
    [STORE_BOND_NEXT_VERDICTS] = {NO,  YES,  NO,   NO,   NO,   NO,   NO,  NO},
    [STORE_BOND_REMARKS]       = {NO,  NO,   NO,   NO,   YES,  YES,  WAY, NO},
    [STORE_BOND_SUBJECT]       = {YES, KIND, NO,   NO,   NO,   NO,   NO,  NO},
    [STORE_BOND_QUOTED]        = {YES, KIND, ALL,  ALL,  NO,   NO,   YES, NO},
    [STORE_BOND_CITED]         = {YES, KIND, ALL,  ALL,  NO,   NO,   YES, NO},
    [STORE_BOND_SUPERSEDED]    = {NO,  KIND, ALL,  ALL,  YES,  YES,  YES, NO},
    [STORE_BOND_ORIGINAL]      = {NO,  KIND, YES,  YES,  NO,   NO,   YES, NO},
    [STORE_BOND_THREAD]        = {YES, KIND, YES,  YES,  NO,   NO,   YES, NO},
    [STORE_BOND_OTHER_NAMED]   = {NO,  KIND, NO,   NO,   NO,   NO,   NO,  NO},
    [STORE_BOND_WORDINGS]      = {YES, YES,  ALL,  ALL,  ALL,  YES,  YES, YES},
    [STORE_BOND_NEW_WORDINGS]  = {NO,  NO,   NO,   YES,  YES,  YES,  NO,  YES},
    [STORE_BOND_EARLIER_EDITS] = {NO,  YES,  YES,  YES,  YES,  YES,  YES, NO},
    [STORE_BOND_LATER_EDITS]   = {NO,  YES,  NO,   NO,   NO,   YES,  NO,  NO},
    [STORE_BOND_PARTS]         = {NO,  YES,  NO,   NO,   YES,  YES,  YES, NO},
    [STORE_BOND_SAME_BYTES]    = {NO,  NO,   NO,   NO,   YES,  YES,  NO,  NO},
    [STORE_BOND_SAME_ADDRESS]  = {NO,  NO,   NO,   ALL,  NO,   NO,   YES, NO},
};
/* clang-format on */

/* The relation of a bond, and the kind of record to which it leads. Where the
 * kind is 0, the functions below choose. */
static const struct {
    uint64_t relation;
    uint64_t kind;
} ways[STORE_BOND_WORDINGS] = {
    [STORE_BOND_PAGE_PARTS] = {ASSAY_REL_BELONGS_TO, ASSAY_KIND_CAPTURE},
    [STORE_BOND_POSTS] = {ASSAY_REL_POST_OF, ASSAY_KIND_CAPTURE},
    [STORE_BOND_COPIES] = {ASSAY_REL_EDITED_FROM, ASSAY_KIND_CAPTURE},
    [STORE_BOND_SOURCES] = {ASSAY_REL_ON, ASSAY_KIND_SOURCE},
    [STORE_BOND_VERDICTS] = {ASSAY_REL_ON, ASSAY_KIND_VERDICT},
    [STORE_BOND_SIGNOFFS] = {ASSAY_REL_ON, ASSAY_KIND_ENDORSE},
    [STORE_BOND_LINKS] = {ASSAY_REL_ON, ASSAY_KIND_LINK},
    [STORE_BOND_OBJECTIONS] = {ASSAY_REL_ON, 0},
    [STORE_BOND_CARRIES] = {ASSAY_REL_ON, ASSAY_KIND_CARRY},
    [STORE_BOND_RETRACTIONS] = {ASSAY_REL_ON, ASSAY_KIND_RETRACT},
    [STORE_BOND_SCHEDULES] = {ASSAY_REL_ON, ASSAY_KIND_SCHEDULE},
    [STORE_BOND_NEXT_VERDICTS] = {ASSAY_REL_SUPERSEDES, ASSAY_KIND_VERDICT},
    [STORE_BOND_REMARKS] = {ASSAY_REL_ON, 0},
    [STORE_BOND_SUBJECT] = {ASSAY_REL_ON, ASSAY_KIND_CLAIM},
    [STORE_BOND_QUOTED] = {ASSAY_REL_CAPTURE, ASSAY_KIND_CAPTURE},
    [STORE_BOND_CITED] = {ASSAY_REL_CITES, ASSAY_KIND_SOURCE},
    [STORE_BOND_SUPERSEDED] = {ASSAY_REL_SUPERSEDES, ASSAY_KIND_VERDICT},
    [STORE_BOND_ORIGINAL] = {ASSAY_REL_EDITED_FROM, ASSAY_KIND_CAPTURE},
    [STORE_BOND_THREAD] = {ASSAY_REL_POST_OF, ASSAY_KIND_CAPTURE},
};

static bool is_remark(uint64_t kind)
{
    return kind == ASSAY_KIND_LINK || kind == ASSAY_KIND_CARRY ||
           kind == ASSAY_KIND_NOTE || kind == ASSAY_KIND_DRAFT ||
           kind == ASSAY_KIND_TAKEDOWN;
}

/* Whether a bond may lead from one kind of record to another that names it. */
static bool leads_to(enum store_bond bond, enum cell cell, uint64_t from,
                     uint64_t kind)
{
    if (bond == STORE_BOND_REMARKS) {
        return is_remark(kind);
    }
    if (ways[bond].relation != ASSAY_REL_ON) {
        return kind == from;
    }
    return (cell == KIND || kind == ASSAY_KIND_SCHEDULE ||
            assay_kind_replies_to(kind, from)) &&
           store_bond_of_reply(kind) == bond;
}

static enum store_bond bond_of_named(uint64_t relation)
{
    enum store_bond bond = STORE_BOND_SUBJECT;

    while (bond < STORE_BOND_OTHER_NAMED && ways[bond].relation != relation) {
        bond++;
    }
    return bond;
}

static void offer(struct store_walk *walk, enum store_bond bond,
                  const struct assay_record *from, struct store_row *to)
{
    const store_condition_fn holds = walk->rules->only_if[bond];

    if (holds == NULL || holds(walk, from, to)) {
        store_walk_take(walk, to);
    }
}

static void offer_namers(struct store_walk *walk, enum store_bond bond,
                         const struct assay_record *from, uint64_t kind)
{
    const enum cell cell = table[bond][walk->purpose];
    struct store_row row;
    uint64_t lsn = 0;

    if (!leads_to(bond, cell, from->payload.kind, kind)) {
        return;
    }
    while (store_walk_next(walk, &from->id, kind, &lsn, &row)) {
        if (cell == WAY ||
            assay_record_names(&row.record, ways[bond].relation, &from->id)) {
            offer(walk, bond, from, &row);
        }
    }
}

static void offer_named(struct store_walk *walk, enum store_bond bond,
                        const struct assay_record *from)
{
    struct store_row row;

    for (size_t i = 0; i < from->payload.about_count; i++) {
        const struct assay_about *about = &from->payload.about[i];

        if (bond_of_named(about->relation) == bond &&
            !assay_holding_is_relation(about->relation) &&
            store_walk_ok(walk,
                          store_view_by_id(walk->view, &about->id, &row)) &&
            (table[bond][walk->purpose] == KIND ||
             row.record.payload.kind == ways[bond].kind)) {
            offer(walk, bond, from, &row);
        }
    }
}

static void follow(struct store_walk *walk, enum store_bond bond,
                   const struct assay_record *from)
{
    if (walk->rules->find[bond] != NULL) {
        walk->rules->find[bond](walk, from);
    } else if (bond >= STORE_BOND_WORDINGS) {
        return;
    } else if (bond >= STORE_BOND_SUBJECT) {
        offer_named(walk, bond, from);
    } else if (ways[bond].kind != 0) {
        offer_namers(walk, bond, from, ways[bond].kind);
    } else {
        for (uint64_t kind = assay_kind_next(0); kind != 0;
             kind = assay_kind_next(kind)) {
            offer_namers(walk, bond, from, kind);
        }
    }
}

bool store_belongs(enum store_purpose purpose, enum store_bond bond,
                   bool takes_all)
{
    return table[bond][purpose] != NO &&
           (table[bond][purpose] != ALL || takes_all);
}

enum store_bond store_bond_of_reply(uint64_t kind)
{
    for (enum store_bond bond = STORE_BOND_SOURCES;
         kind != 0 && bond <= STORE_BOND_SCHEDULES; bond++) {
        if (ways[bond].kind == kind) {
            return bond;
        }
    }
    return assay_kind_is_check_reply(kind) ? STORE_BOND_OBJECTIONS
                                           : STORE_BOND_REMARKS;
}

bool store_walk_ok(struct store_walk *walk, enum assay_err err)
{
    if (walk->err == ASSAY_OK) {
        walk->err = assay_allow_not_found(err);
    }
    return err == ASSAY_OK && walk->err == ASSAY_OK;
}

bool store_walk_next(struct store_walk *walk, const struct assay_id *id,
                     uint64_t kind, uint64_t *lsn, struct store_row *row_out)
{
    return store_walk_ok(walk,
                         store_refs_next(walk->view, id, kind, lsn, row_out));
}

void store_walk_take(struct store_walk *walk, struct store_row *row)
{
    if (walk->err != ASSAY_OK) {
        return;
    }
    if (walk->rules->take != NULL) {
        walk->rules->take(walk, row);
    } else {
        store_walk_ok(walk, store_lsn_set_add(walk->found, row->lsn));
    }
}

void store_walk_take_id(struct store_walk *walk, const struct assay_id *id)
{
    struct store_row row;

    if (store_walk_ok(walk, store_view_by_id(walk->view, id, &row))) {
        store_walk_take(walk, &row);
    }
}

void store_walk_step(struct store_walk *walk, const struct assay_record *from,
                     uint32_t bonds)
{
    for (enum store_bond bond = 0;
         walk->err == ASSAY_OK && bond < STORE_BOND_COUNT; bond++) {
        if ((bonds >> bond & 1U) != 0 &&
            store_belongs(walk->purpose, bond, walk->takes_all)) {
            follow(walk, bond, from);
        }
    }
}

void store_walk_on(struct store_walk *walk, uint32_t bonds)
{
    struct store_row row;

    for (size_t at = 0; walk->err == ASSAY_OK && at < walk->found->count;
         at++) {
        walk->err = store_view_by_lsn(walk->view, walk->found->list[at], &row);
        store_walk_step(walk, &row.record, bonds);
    }
}
