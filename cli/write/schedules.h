/* SPDX-License-Identifier: Apache-2.0 */
/*
 * schedules.h - what a command says about a schedule that it ends, and about a
 * draft that was scheduled.
 */
#ifndef ASSAY_CLI_WRITE_SCHEDULES_H
#define ASSAY_CLI_WRITE_SCHEDULES_H

#include "../context.h"
#include "store/acts/planner.h"
#include "store/teams/counted.h"

/* The hour for which the draft that an act has written or published was once
 * scheduled, if that is still to come; else 0. */
uint64_t cli_schedules_earlier_hour(struct store_act *act);

/* Whether the member could have the act's new draft published at an hour. */
bool cli_schedules_may_schedule(struct store_act *act);

/* Asks whether to keep that hour, and sets it in the context. */
enum cli_exit cli_schedules_offer(struct cli_context *context, uint64_t at_s);

/* Warns that an act publishes a draft before that hour. */
void cli_schedules_warn(uint64_t at_s);

/* Says when one of these teams will publish something of a check. */
void cli_schedules_tell_of_check(struct store_view *view,
                                 const struct store_teams *teams,
                                 const struct assay_id *claim);

/* Notes in the context what an act has done to a schedule, and says it once
 * that is saved. */
void cli_schedules_note(struct cli_context *context, struct store_act *act);
void cli_schedules_tell(const struct cli_publishing *publishing);

#endif
