/* SPDX-License-Identifier: Apache-2.0 */
/*
 * takedown.h - finds the signed takedowns that a ledger heeds.
 * ../public/cover.h says what they keep out of a room. Errors are the view's
 * and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_TAKEDOWN_H
#define ASSAY_STORE_CHAIN_TAKEDOWN_H

#include "protocol/rules/edits.h"
#include "wordings.h"

struct store_takedown {
    uint64_t lsn;
    struct assay_id id;
    struct assay_id on;
    struct assay_id team;
    uint64_t time_s;
    struct assay_id main; /* The takedown with which it was signed; or id. */
    bool is_awaited;      /* The ledger lacks it, so it has no LSN
                             (../teams/awaited.h). */
};

/* What stands for a record's awaited takedown, or for its other awaited change.
 * ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_takedown_awaited(struct store_view *view,
                                      const struct assay_id *on,
                                      bool is_takedown,
                                      struct store_takedown *takedown_out);

/* Moves to the next takedown in force, of any team, on that very record; with
 * NULL, on any. Begin with zeros. ASSAY_E_NOT_FOUND at the end. */
ASSAY_MUST_CHECK
enum assay_err store_takedown_next(struct store_view *view,
                                   const struct assay_id *on,
                                   struct store_takedown *takedown);

/* Finds the first of them that a team has signed, or else an awaited one.
 * ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_takedown_by_team(struct store_view *view,
                                      const struct assay_id *on,
                                      const struct assay_id *team,
                                      struct store_takedown *takedown_out);

/* A place among the takedowns of a record's earlier versions. */
struct store_takedown_search {
    struct assay_edits edits;
    size_t index; /* Set it to 0 to begin. */
    struct store_takedown takedown;
};

/* Moves to the next takedown in force, of any team, that passes to a record
 * from an earlier version; the nearest first. ASSAY_E_NOT_FOUND at the end. */
ASSAY_MUST_CHECK
enum assay_err
store_takedown_next_earlier(struct store_view *view,
                            const struct assay_record *record,
                            struct store_takedown_search *search);

/* Lists a record with its later edits and copies. With a takedown, it lists
 * only those to which that passes. Clear the list in any case. */
ASSAY_MUST_CHECK
enum assay_err store_takedown_list_edits(struct store_view *view,
                                         const struct assay_id *id,
                                         const struct assay_id *takedown,
                                         struct store_lineage *edits_out);

/* ASSAY_OK if a team's takedown covers a record (RECORDS 15.2), whichever room
 * shows it; else ASSAY_E_NOT_FOUND. It reads no body. */
ASSAY_MUST_CHECK
enum assay_err store_takedown_covers(struct store_view *view,
                                     const struct assay_record *record,
                                     const struct assay_id *team);

/* The same for the record's own team. */
ASSAY_MUST_CHECK
enum assay_err store_takedown_of_own(struct store_view *view,
                                     const struct assay_record *record);

/* ASSAY_E_NOT_FOUND only if the ledger has no takedown and awaits nothing. */
ASSAY_MUST_CHECK
enum assay_err store_takedown_may_exist(struct store_view *view);

/* Whether a record of that kind can be taken down. */
bool store_takedown_fits(uint64_t kind);

#endif
