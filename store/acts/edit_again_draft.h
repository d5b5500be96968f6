/* SPDX-License-Identifier: Apache-2.0 */
/*
 * edit_again_draft.h - what edit_again.c needs for an edit that is still a
 * draft. Not installed.
 */
#ifndef ASSAY_STORE_ACTS_EDIT_AGAIN_DRAFT_H
#define ASSAY_STORE_ACTS_EDIT_AGAIN_DRAFT_H

#include "edit_again.h"

/* A black-out may have put a copy in a version's place. */
struct assay_id store_again_newest_copy(struct store_act *act,
                                        const struct assay_id *id);

/* As store_stale_draft_of. A verdict on a draft that was reworded, or that
 * lacks a minor edit, has missed a change, too, and a draft that is dropped has
 * missed nothing. */
void store_again_test_draft(struct store_act *act,
                            const struct store_target *draft,
                            struct store_stale_draft *stale_out);

/* Adds the draft's wording and sources, and bars what was blacked out. */
void store_again_read_draft(struct store_act *act,
                            const struct store_target *draft,
                            const struct store_stale_draft *stale,
                            struct store_again *again);

/* The source that the new verdict cites in the place of one of the old one. */
struct assay_id store_again_cited(struct store_act *act,
                                  const struct store_again *again,
                                  const struct assay_id *source);

/* Whether a draft is reserved, and which draft makes it so. */
bool store_again_find_reserved(struct store_act *act,
                               const struct store_target *draft,
                               struct assay_id *planned_out);

#endif
