/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sources.h - the versions of a source. Each names the published one and
 * the drafts since, with edit-of (docs/engineers/records.md, 12.12). Not
 * installed.
 */
#ifndef ASSAY_STORE_ACTS_SOURCES_H
#define ASSAY_STORE_ACTS_SOURCES_H

#include "planner.h"

/* The team's newest version of a source, be it a draft or not. It is the source
 * itself if there is no live one. */
struct assay_id store_act_newest_source(struct store_act *act,
                                        const struct assay_id *source);

/* As store_act_edit_source, but it publishes nothing. False if that would
 * change nothing. */
bool store_act_draft_source(struct store_act *act,
                            const struct store_source_edit *edit);

/* Withdraws the published source of which a record that has just gone out is
 * the next version, if it is one. */
void store_act_retract_edited(struct store_act *act, uint64_t lsn);

#endif
