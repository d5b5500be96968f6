/* SPDX-License-Identifier: Apache-2.0 */
/*
 * plan_request.h - reads the request of the call "plan", and calls its planner.
 */
#ifndef ASSAY_WEB_DESK_PLAN_REQUEST_H
#define ASSAY_WEB_DESK_PLAN_REQUEST_H

#include "call.h"
#include "store/acts/team.h"

/* A request that is wrong fails the act with ASSAY_E_MALFORMED. */
void web_plan_run(const json_t *request, const struct store_nodes_seen *seen,
                  struct store_act *act);

#endif
