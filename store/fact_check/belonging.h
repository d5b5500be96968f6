/* SPDX-License-Identifier: Apache-2.0 */
/*
 * belonging.h - the table of what belongs to a check (RECORDS 16), and the one
 * walk that reads it. Not installed.
 *
 * A row of the table is a purpose, such as publishing. A column is a bond: a
 * way in which one record leads to another. The walk goes from a record along
 * the bonds that its row has. What only one purpose cares about, such as
 * whether a source is shared, is in that purpose's rules, beside its caller.
 *
 * Hiding and takedowns also cover records that arrive later, so they list
 * nothing. ../public/cover.h reads their rows backwards, from a record to a
 * decision.
 */
#ifndef ASSAY_STORE_FACT_CHECK_BELONGING_H
#define ASSAY_STORE_FACT_CHECK_BELONGING_H

#include "../lsn_set.h"
#include "../view.h"

enum store_purpose {
    STORE_TO_PUBLISH,
    STORE_TO_EXPORT,
    STORE_TO_WITHDRAW,
    STORE_TO_ERASE,
    STORE_TO_HIDE,
    STORE_TO_TAKE_DOWN,
    STORE_TO_BLACK_OUT,
    STORE_TO_FIND_LATE, /* What a removal has seen, or has missed. */
    STORE_PURPOSE_COUNT
};

/* A walk follows them in this order. */
enum store_bond {
    /* To the records that name it: */
    STORE_BOND_PAGE_PARTS,
    STORE_BOND_POSTS,
    STORE_BOND_COPIES,
    STORE_BOND_SOURCES,
    STORE_BOND_VERDICTS,
    STORE_BOND_SIGNOFFS,
    STORE_BOND_LINKS,
    STORE_BOND_OBJECTIONS, /* And any reply that has no bond of its own. */
    STORE_BOND_CARRIES,
    STORE_BOND_RETRACTIONS,
    STORE_BOND_SCHEDULES,
    STORE_BOND_NEXT_VERDICTS,
    STORE_BOND_REMARKS,
    /* To the records that it names: */
    STORE_BOND_SUBJECT,
    STORE_BOND_QUOTED,
    STORE_BOND_CITED,
    STORE_BOND_SUPERSEDED,
    STORE_BOND_ORIGINAL,
    STORE_BOND_THREAD,
    STORE_BOND_OTHER_NAMED,
    /* To the records that a purpose's own function finds: */
    STORE_BOND_WORDINGS,
    STORE_BOND_NEW_WORDINGS,
    STORE_BOND_EARLIER_EDITS,
    STORE_BOND_LATER_EDITS,
    STORE_BOND_PARTS,
    STORE_BOND_SAME_BYTES,
    STORE_BOND_SAME_ADDRESS,
    STORE_BOND_COUNT
};

/* Sets of bonds. */
#define STORE_BOND(name) (UINT32_C(1) << STORE_BOND_##name)
#define STORE_BONDS_ALL (STORE_BOND(COUNT) - 1)
#define STORE_BONDS_OF_REPLIES (STORE_BOND(NEXT_VERDICTS) - STORE_BOND(SOURCES))

/* Whether a row has a bond. takes_all stands for the option --all. */
bool store_belongs(enum store_purpose purpose, enum store_bond bond,
                   bool takes_all);

/* The bond to a record of that kind from the record that it is on. */
enum store_bond store_bond_of_reply(uint64_t kind);

struct store_walk;

typedef bool (*store_condition_fn)(struct store_walk *walk,
                                   const struct assay_record *from,
                                   struct store_row *to);
typedef void (*store_finder_fn)(struct store_walk *walk,
                                const struct assay_record *from);

/* What a purpose adds to its row. Each member may be NULL. */
struct store_walk_rules {
    /* Decides what becomes of a record; by default it is added to found. */
    void (*take)(struct store_walk *walk, struct store_row *row);
    store_condition_fn only_if[STORE_BOND_COUNT];
    store_finder_fn find[STORE_BOND_COUNT]; /* It follows that bond itself. */
};

/* A walk keeps its first failure, and does nothing after it. */
struct store_walk {
    struct store_view *view;
    enum store_purpose purpose;
    bool takes_all;
    const struct store_walk_rules *rules;
    void *context; /* For the rules. */
    struct store_lsn_set *found;
    enum assay_err err; /* The view's, or ASSAY_E_NOMEM. */
};

/* Notes a failure, and returns whether err is ASSAY_OK and the walk goes on.
 * ASSAY_E_NOT_FOUND is not a failure. */
bool store_walk_ok(struct store_walk *walk, enum assay_err err);

/* As store_refs_next; false at the end. */
bool store_walk_next(struct store_walk *walk, const struct assay_id *id,
                     uint64_t kind, uint64_t *lsn, struct store_row *row_out);

void store_walk_take(struct store_walk *walk, struct store_row *row);

/* The same by id, if the record is held. */
void store_walk_take_id(struct store_walk *walk, const struct assay_id *id);

/* Takes one step from a record, along those of the bonds that the row has. */
void store_walk_step(struct store_walk *walk, const struct assay_record *from,
                     uint32_t bonds);

/* Steps from each record that was found, and from those found meanwhile. */
void store_walk_on(struct store_walk *walk, uint32_t bonds);

#endif
