/* SPDX-License-Identifier: Apache-2.0 */
/*
 * awaited.h - changes that another team has made to its records, of which this
 * ledger has seen only a proof (PROTOCOL 5.7). Logs have no gaps, so the change
 * itself may come much later, or never. Until then, rooms withhold the record.
 *
 * An entry erases nothing. It ends by itself when the records that it awaits
 * have arrived, or when a revocation shows that they never will. A record can
 * have one entry for a takedown, which can be undone, and one for its strongest
 * other change. ../transfer/proofs.h writes them. Errors are the view's and the
 * batch's. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_AWAITED_H
#define ASSAY_STORE_TEAMS_AWAITED_H

#include "../write/batch.h"
#include "protocol/proof/changes.h"

/* A change, its publish record and its sign-offs. */
#define STORE_AWAITED_RECORDS_MAX 8

struct store_awaited {
    struct assay_id on;
    bool is_takedown;
    enum assay_proved_level level; /* NONE: it was undone. */
    struct assay_id team;
    struct assay_id cause;
    uint64_t time_s; /* When the cause was signed. */
    struct {
        struct assay_id id;
        struct assay_id grant;
    } records[STORE_AWAITED_RECORDS_MAX];
    size_t record_count;
};

/* Whether rooms show the words of records of a kind. Only these get entries. */
bool store_awaited_fits(uint64_t kind);

/* Fills in the entry with this on and is_takedown, also one that has ended.
 * ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_awaited_get(struct store_view *view,
                                 struct store_awaited *entry);

/* The same for one that is in force. */
ASSAY_MUST_CHECK
enum assay_err store_awaited_find(struct store_view *view,
                                  struct store_awaited *entry);

/* ASSAY_OK if an entry is in force, and else ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_awaited_check(struct store_view *view,
                                   const struct store_awaited *entry);

/* ASSAY_OK if a record has an entry in force of at least that level, other than
 * a takedown; else ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_awaited_reaches(struct store_view *view,
                                     const struct assay_id *on,
                                     enum assay_proved_level level);

/* ASSAY_E_NOT_FOUND if the ledger has never had an entry. */
ASSAY_MUST_CHECK enum assay_err store_awaited_exist(struct store_view *view);

/* Adds to an array the ids of all records that have had an entry, some twice.
 * Also ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_awaited_list(struct store_view *view,
                                  struct assay_buffer *ids);

/* ASSAY_OK if the ledger, or a proof unless that is NULL, has all last good
 * records of a revocation or rotation. Then *seq_out is their largest seq. Else
 * ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_awaited_find_cut(struct store_view *view,
                                      const struct assay_proof *proof,
                                      const struct assay_record *ending,
                                      uint64_t *seq_out);

ASSAY_MUST_CHECK
enum assay_err store_awaited_put(struct store_batch *batch,
                                 const struct store_awaited *entry);

#endif
