/* SPDX-License-Identifier: Apache-2.0 */
/*
 * discard.h - what goes with a waiting edit when it is discarded. Not
 * installed.
 */
#ifndef ASSAY_STORE_ACTS_DISCARD_H
#define ASSAY_STORE_ACTS_DISCARD_H

#include "planner.h"

/*
 * Adds the ids of the edit that a verdict or a wording is a part of, apart from
 * that record: its wordings, its versions of published sources,
 * and, if a colleague rejects it, its author's earlier drafts. It adds nothing
 * unless the record waits and readers have its check. What a colleague's draft
 * needs, or the member may not retract, is left out. New sources need no
 * retraction, since they stay with their edit (../publish/edited.h).
 */
void store_act_list_edit(struct store_act *act, const struct assay_id *id,
                         struct assay_buffer *ids);

#endif
