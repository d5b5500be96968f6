/* SPDX-License-Identifier: Apache-2.0 */
/*
 * publish.h - publishing, as other planners and imports need it. Not installed.
 */
#ifndef ASSAY_STORE_ACTS_PUBLISH_H
#define ASSAY_STORE_ACTS_PUBLISH_H

#include "../publish/plan.h"
#include "planner.h"

/* Signs the publish records of a plan, or refuses with its obstacle. Returns
 * the id of the last one. */
struct assay_id store_act_release(struct store_act *act,
                                  struct store_release *plan);

/* Adds the id of the team's verdict that waits on a claim. Of several, a person
 * has to choose one. If all are stale, it adds one of those, so that the
 * refusal can name it. */
void store_act_add_waiting(struct store_act *act, const struct assay_id *claim,
                           struct assay_buffer *ids);

/* Publishes a record that was just written, if the act asks for that and the
 * record is a draft. */
void store_act_publish_new(struct store_act *act, const struct assay_id *id);

/* The same for the outcome, if that is a claim, a source or an objection. No
 * hour is for those. */
void store_act_publish_entered(struct store_act *act);

/* Whether the team publishes finished work unasked, with the drafts that it
 * needs. */
bool store_act_finishes(const struct store_act *act);

/* Lets out all late records of the check that a record belongs to. */
void store_act_let_out_check(struct store_act *act,
                             const struct assay_id *part);

/* Comes after a member's planners. The new version of a scheduled draft keeps
 * its hour, if the member may publish it. Any other schedule that the act has
 * made stale is cancelled (cancel.h). A second call does nothing. */
void store_act_settle_schedules(struct store_act *act);

#endif
