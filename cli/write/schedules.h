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

/* Comes before a schedule is signed. If the ledger leaves publishing to a
 * server, syncs with that or fails. No view may be open. */
enum cli_exit cli_schedules_reach(struct cli_context *context,
                                  const struct cli_args *args,
                                  const struct assay_id *team);

/* The same after a command, if that has set or ended a schedule. */
enum cli_exit cli_schedules_send(struct cli_context *context,
                                 const struct cli_args *args);

#endif
