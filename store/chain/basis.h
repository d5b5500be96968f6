/* SPDX-License-Identifier: Apache-2.0 */
/*
 * basis.h - the basis of a borrowed verdict, as a ledger knows it: a repeat is
 * also stale if that basis is taken down by its desk, outdated or overtaken
 * (RECORDS 9.7). Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_BASIS_H
#define ASSAY_STORE_CHAIN_BASIS_H

#include "../view.h"
#include "protocol/rules/basis.h"

/* As assay_basis_find. */
ASSAY_MUST_CHECK
enum assay_err store_basis_find(struct store_view *view,
                                const struct assay_record *verdict,
                                const struct assay_authority *of,
                                struct assay_basis *basis_out);

enum store_basis_obstacle {
    STORE_BASIS_FITS,
    STORE_BASIS_IS_OWN,
    STORE_BASIS_HAS_CHANGED,
    STORE_BASIS_IS_TAKEN_DOWN
};

/* Whether a new verdict of a team may rest on a verdict. The view's errors;
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_basis_check(struct store_view *view,
                                 const struct assay_id *basis,
                                 const struct assay_id *team,
                                 enum store_basis_obstacle *obstacle_out);

/* Whether a room judges a basis without its later versions, which its proofs
 * then leave out (RECORDS 9.7): it shows none of them, and beneath the mask
 * they have kept the rating and outdated no borrower's words. */
bool store_basis_passes_over_versions(struct store_view *view,
                                      const struct assay_id *id);

#endif
