/* SPDX-License-Identifier: Apache-2.0 */
/*
 * waits.h - the changes that can't be signed as they are. Each becomes a part
 * of its row (job.h) with a question, so that it is told and counted like any
 * other doubt, and holds up nothing else. Nothing is stored but the answers:
 * each import looks for the obstacles anew.
 *
 * - conflict: the check was edited here, and the source's change doesn't fit.
 *   Rating, headline and reasons hold only together, and only for a claim with
 *   the same numbers and denials. Or the change may be none: its letters are
 *   damaged, its reasons have vanished, or it comes from an old copy.
 * - blocked: the planner of edits would refuse, or the change touches a check
 *   or words that are removed.
 * - resembles: the row may be a removed check.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_WAITS_H
#define ASSAY_WORKFLOW_IMPORT_WAITS_H

#include "job.h"

/* Before the rows are merged: withholds the fields that have a conflict or
 * blacked-out words, and follows the answers. */
void import_waits_ask_conflicts(struct import_job *job);

/* Once they are: holds back the rows that have an obstacle. */
void import_waits_ask_obstacles(struct import_job *job);

/* Counts the parts of a row. One that has nothing else to sign then waits. */
void import_waits_hold(struct import_job *job, struct import_entry *entry);

/* Its word in JSON and in workflow/waiting_changes.h; NULL for none. */
const char *import_obstacle_name(enum import_obstacle obstacle);

#endif
