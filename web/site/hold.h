/* SPDX-License-Identifier: Apache-2.0 */
/*
 * hold.h - the update of static files from a ledger that may be out of date,
 * because it was restored. Whatever it wrote might have been taken down since,
 * and whatever it lacks might be a newer check. So this writes nothing, and
 * deletes only the files that still have what this ledger has removed.
 */
#ifndef ASSAY_WEB_SITE_HOLD_H
#define ASSAY_WEB_SITE_HOLD_H

#include "update.h"

/* Sets removed_count. The next update goes through all files. The errors of the
 * view and the target. */
ASSAY_MUST_CHECK
enum assay_err web_hold_run(struct web_update *update);

#endif
