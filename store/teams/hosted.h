/* SPDX-License-Identifier: Apache-2.0 */
/*
 * hosted.h - the teams whose members work in this ledger from their browsers.
 * They count as the ledger's own, though it has none of their keys. Not
 * installed.
 */
#ifndef ASSAY_STORE_TEAMS_HOSTED_H
#define ASSAY_STORE_TEAMS_HOSTED_H

#include "../write/batch.h"

/* Trusts a team, and serves its desk until it is no longer trusted. */
ASSAY_MUST_CHECK
enum assay_err store_hosted_add(struct store_batch *batch,
                                const struct assay_id *team);

/* Replaces the teams that a node's configuration adds. Writes only if they have
 * changed. This thread must have no view open. */
ASSAY_MUST_CHECK
enum assay_err store_hosted_configure(struct store_ledger *ledger,
                                      const struct assay_key *teams,
                                      size_t count, uint64_t now_s);

/* Moves to the next team; begin with zeros. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_hosted_next(struct store_view *view,
                                 struct assay_id *team);
bool store_hosted_has(struct store_view *view, const struct assay_id *team);

#endif
