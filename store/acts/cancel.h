/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cancel.h - whatever ends a plan cancels its schedule. Not installed.
 *
 * A node that knows why a plan is stale doesn't carry it out. But a laptop may
 * not know, and then only a retraction with "cancels" makes other nodes
 * withhold what it publishes (RECORDS 12.3). So no planner has to think of
 * schedules: the batch is compared with the ledger before it.
 */
#ifndef ASSAY_STORE_ACTS_CANCEL_H
#define ASSAY_STORE_ACTS_CANCEL_H

#include "../desk/schedule.h"
#include "planner.h"

/* Whether a schedule was set before the batch, and is stale now. */
bool store_act_has_stopped(struct store_act *act,
                           const struct store_schedule *schedule);

/* Cancels the schedules of a check that has not changed itself. */
void store_act_cancel_check(struct store_act *act,
                            const struct assay_id *claim);

/* Comes after the retraction of a schedule, and cancels the others of its
 * check, which colleagues may have made before they synced. */
void store_act_cancel_others(struct store_act *act, const struct assay_id *id);

/* Cancels the team's schedules that the batch has made stale, or whose check it
 * has taken down. A second call does nothing, and neither does one after the
 * act has begun a plan of its own. */
void store_act_cancel_stale(struct store_act *act);

/* Comes before a record is approved or published. It does the same, and with
 * at_s it also cancels the check's other schedules; without, a stale one whose
 * hour has passed. */
void store_act_make_way(struct store_act *act, const struct assay_id *id);

#endif
