/* SPDX-License-Identifier: Apache-2.0 */
/*
 * claim_copy.h - finds the claim that its team's black-out has put in the place
 * of another. It needs no link, since a draft's copy has none. Errors are the
 * view's. Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_CLAIM_COPY_H
#define ASSAY_STORE_CHAIN_CLAIM_COPY_H

#include "../view.h"

/* Replaces the id of a blacked-out claim by that of its copy.
 * ASSAY_E_NOT_FOUND for any other id, which stays. */
ASSAY_MUST_CHECK
enum assay_err store_claim_copy_next(struct store_view *view,
                                     struct assay_id *claim);

/* Replaces the id of a blacked-out claim's only copy by that of the claim.
 * ASSAY_E_NOT_FOUND for any other id, which stays. */
ASSAY_MUST_CHECK
enum assay_err store_claim_copy_previous(struct store_view *view,
                                         struct assay_id *claim);

/* Replaces the id of a blacked-out draft by that of its copy, for as long as it
 * is one. */
ASSAY_MUST_CHECK
enum assay_err store_claim_copy_skip_drafts(struct store_view *view,
                                            struct assay_id *claim);

#endif
