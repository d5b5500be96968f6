/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ended_schedule.h - whether a batch cancels or stops a schedule. Not
 * installed.
 */
#ifndef ASSAY_STORE_DESK_ENDED_SCHEDULE_H
#define ASSAY_STORE_DESK_ENDED_SCHEDULE_H

#include "../view.h"

/* Finds the team of such a schedule; after is the batch's view.
 * ASSAY_E_NOT_FOUND, the views' errors and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_ended_schedule_find(struct store_view *before,
                                         struct store_view *after,
                                         struct assay_id *team_out);

#endif
