/* SPDX-License-Identifier: Apache-2.0 */
/*
 * successors.h - which grant has taken the place of another when a member's
 * terms changed. The root says so in a note, here as in the desk app
 * (web/assets/desk/core/regrant.js). The view lends the results. Not installed.
 */
#ifndef ASSAY_STORE_ACTS_SUCCESSORS_H
#define ASSAY_STORE_ACTS_SUCCESSORS_H

#include "../log.h"
#include "acts.h"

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

/* As store_view_next_signer, but new terms for a role take the place of the old
 * ones, in their order too. A grant may come twice. */
ASSAY_MUST_CHECK
enum assay_err store_successor_next_signer(
    struct store_view *view, const struct store_log_query *query,
    uint64_t *after_log_lsn, const struct assay_authority **signer_out);

/* Whether a grant may sign, and no successor does in its place. */
bool store_successor_is_current(struct store_view *view,
                                const struct assay_authority *grant);

#endif
