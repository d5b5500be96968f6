/* SPDX-License-Identifier: Apache-2.0 */
/*
 * takedown.h - finds the signed takedowns that a ledger heeds.
 * ../public/cover.h says what they keep out of a room. Errors are the view's
 * and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_TAKEDOWN_H
#define ASSAY_STORE_CHAIN_TAKEDOWN_H

#include "../view.h"

struct store_takedown {
    uint64_t lsn;
    struct assay_id id;
    struct assay_id on;
    struct assay_id team;
    uint64_t time_s;
};

/* Moves to the next takedown in force, of any team, on that very record; with
 * NULL, on any. Begin with zeros. ASSAY_E_NOT_FOUND at the end. */
ASSAY_MUST_CHECK
enum assay_err store_takedown_next(struct store_view *view,
                                   const struct assay_id *on,
                                   struct store_takedown *takedown);

/* ASSAY_OK if a team has taken down its verdict, or a wording of that verdict's
 * claim; else ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_takedown_of_verdict(struct store_view *view,
                                         const struct assay_record *verdict,
                                         const struct assay_id *team);

/* Whether a record of that kind can be taken down. */
bool store_takedown_fits(uint64_t kind);

#endif
