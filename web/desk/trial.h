/* SPDX-License-Identifier: Apache-2.0 */
/*
 * trial.h - shows a member the effect of records before they are signed, and
 * holds a write to the effect that was agreed.
 */
#ifndef ASSAY_WEB_DESK_TRIAL_H
#define ASSAY_WEB_DESK_TRIAL_H

#include "call.h"

enum assay_err web_desk_effect(struct web_desk_call *call);

/* Begins the call's batch on a ledger in which the agreed request has the
 * agreed digest, or refuses the call. The call must have no view. */
enum assay_err web_desk_begin_agreed(struct web_desk_call *call,
                                     const json_t *agreed);

#endif
