/* SPDX-License-Identifier: Apache-2.0 */
/*
 * guard.h - keeps what a desk has blacked out from being published again: in
 * the same check, or in another of the same material (known.h). Only an editor
 * can let it out, by the choice STORE_KEEP_BARRED.
 *
 * The planners in store/ can't search a text, so the programs ask here after
 * they have planned an act. Imports have their own rule
 * (../import/removed_checks.h).
 */
#ifndef ASSAY_WORKFLOW_BLACKOUT_GUARD_H
#define ASSAY_WORKFLOW_BLACKOUT_GUARD_H

#include "store/acts/planner.h"

/* Refuses the act if the records after an LSN publish any of that, or a link
 * that identifies its sender (senders.h). Each blacked-out passage or picture
 * is listed as a choice, even if the member may not decide it. */
void blackout_guard(struct store_act *act, uint64_t after_lsn);

/* Whether it would refuse what a schedule publishes, for one of these phrases.
 * The act has no answers. */
bool blackout_guard_stops(struct store_act *act,
                          const struct assay_record *schedule,
                          const struct assay_buffer *phrases);

#endif
