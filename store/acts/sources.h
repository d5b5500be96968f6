/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sources.h - the versions of a source. Each names the published one and
 * the drafts since, with edit-of (docs/engineers/records.md, 12.12). Not
 * installed.
 */
#ifndef ASSAY_STORE_ACTS_SOURCES_H
#define ASSAY_STORE_ACTS_SOURCES_H

#include "../lsn_set.h"
#include "planner.h"

/* The team's newest version of a source, be it a draft or not. It is the source
 * itself if there is no live one. */
struct assay_id store_act_newest_source(struct store_act *act,
                                        const struct assay_id *source);

/* As store_act_edit_source, but it publishes nothing. False if that would
 * change nothing. */
bool store_act_draft_source(struct store_act *act,
                            const struct store_source_edit *edit);

/* Retracts the published sources whose next versions were just released, with
 * their earlier traces. */
void store_act_retract_edited(struct store_act *act,
                              const struct store_lsn_set *released);

#endif
