/* SPDX-License-Identifier: Apache-2.0 */
/*
 * backlog.h - old articles without markup that nobody has decided on. Visits to
 * the archive offer them in portions, in the room that other articles leave.
 * An offered one is a row of pages that is_old and is_bare. For this subfolder
 * only.
 */
#ifndef ASSAY_WORKFLOW_WEBSITE_BACKLOG_H
#define ASSAY_WORKFLOW_WEBSITE_BACKLOG_H

#include "ask.h"

void website_backlog_add(struct website_run *run, uint64_t article);
void website_backlog_remove(struct website_run *run, uint64_t article);

/* How many more this visit may offer. */
uint64_t website_backlog_room(struct website_run *run);

/* Makes as many of the newest due for the archive. */
void website_backlog_make_due(struct website_run *run);

/* Takes offered ones back until another article can be pending; false if that
 * is not enough. */
bool website_backlog_give_way(struct website_run *run);

#endif
