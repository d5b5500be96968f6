/* SPDX-License-Identifier: Apache-2.0 */
/*
 * plan.h - runs a planner (store/acts/acts.h) for a member, without a key. The
 * browser checks the records, signs them anew and sends them to "write".
 */
#ifndef ASSAY_WEB_DESK_PLAN_H
#define ASSAY_WEB_DESK_PLAN_H

#include "call.h"

enum assay_err web_desk_plan(struct web_desk_call *call);

#endif
