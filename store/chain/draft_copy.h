/* SPDX-License-Identifier: Apache-2.0 */
/*
 * draft_copy.h - finds the claim that a black-out has put in the place of a
 * draft. No link leads there, as one does from a published claim. Not
 * installed.
 */
#ifndef ASSAY_STORE_CHAIN_DRAFT_COPY_H
#define ASSAY_STORE_CHAIN_DRAFT_COPY_H

#include "../view.h"

/* Replaces the id of a blacked-out draft by that of its team's copy, through
 * all black-outs until the copy was published. Any other id stays. Errors are
 * the view's. */
ASSAY_MUST_CHECK
enum assay_err store_draft_copy_follow(struct store_view *view,
                                       struct assay_id *claim);

#endif
