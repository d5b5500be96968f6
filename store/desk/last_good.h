/* SPDX-License-Identifier: Apache-2.0 */
/*
 * last_good.h - which records a revocation or rotation has to name, so that it
 * cuts no write in two. Not installed.
 */
#ifndef ASSAY_STORE_DESK_LAST_GOOD_H
#define ASSAY_STORE_DESK_LAST_GOOD_H

#include "../view.h"
#include "protocol/record/grant.h"

/*
 * Moves each last good record of one log to the end of its write: a sign-off
 * comes with publish records, a wording with its link. Then adds the last
 * planned record of each schedule that is kept, stored yet or not.
 * ASSAY_E_LIMIT if there is no room; the view's errors; ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err store_last_good_complete(struct store_view *view,
                                        struct assay_grant *grant);

#endif
