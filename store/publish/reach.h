/* SPDX-License-Identifier: Apache-2.0 */
/*
 * reach.h - what a new record would change for readers, and so who may sign it.
 * The command line and the desk app's node both ask here.
 *
 * Every record reaches readers unless it is known not to, so a new kind is
 * guarded from the start. A team that keeps no drafts has let all its members
 * speak in public; there, only published findings are guarded.
 */
#ifndef ASSAY_STORE_PUBLISH_REACH_H
#define ASSAY_STORE_PUBLISH_REACH_H

#include "../view.h"

enum store_reach {
    STORE_REACH_NONE,
    /* Without the right to publish, the record has to be a draft. */
    STORE_REACH_ADDS,
    /* Its envelope alone has this effect, so being a draft would not help. */
    STORE_REACH_REMOVES
};

struct store_new_record {
    uint64_t kind;
    const struct assay_about *about;
    size_t about_count;
    bool does_team_hold;
};

/* The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_reach_of(struct store_view *view,
                              const struct store_new_record *record,
                              enum store_reach *reach_out);

#endif
