/* SPDX-License-Identifier: Apache-2.0 */
/*
 * successors.h - which grant has taken the place of another when a member's
 * terms changed (RECORDS 8.4). The root says so in the new member record, or in
 * a note if that record was there before; web/assets/desk/core/successors.js
 * reads both, too. The view lends the results, and keeps the errors. Not
 * installed.
 */
#ifndef ASSAY_STORE_ACTS_SUCCESSORS_H
#define ASSAY_STORE_ACTS_SUCCESSORS_H

#include "../log.h"
#include "begin.h"

/* Signs the note. The act must be the root's. */
void store_successor_put(struct store_act *act, const struct assay_id *old,
                         const struct assay_id *successor);

/* The grant that has replaced this one, ended or not; NULL if none has. A grant
 * whose successor was revoked can be replaced again: the last one counts. */
const struct assay_authority *
store_successor_of(struct store_view *view, const struct assay_authority *old);

/* Of a grant and its successors, the last that may sign; NULL if none may. */
const struct assay_authority *
store_successor_latest(struct store_view *view,
                       const struct assay_authority *grant);

/* The grant under which a key signs for a team: a root's, or else its first
 * with the latest terms; NULL if it has none. With as_editor, a key that has
 * two roles gets the editor's. */
const struct assay_authority *
store_successor_signer(struct store_view *view,
                       const struct store_log_query *query, bool as_editor);

/* Whether a grant may sign, and no successor does in its place. */
bool store_successor_is_current(struct store_view *view,
                                const struct assay_authority *grant);

#endif
