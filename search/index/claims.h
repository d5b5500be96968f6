/* SPDX-License-Identifier: Apache-2.0 */
/*
 * claims.h - works out the listings and the wording of claims from all records
 * about them, valid or not.
 */
#ifndef ASSAY_SEARCH_INDEX_CLAIMS_H
#define ASSAY_SEARCH_INDEX_CLAIMS_H

#include "index.h"

/* Brings the claims in an array of LSNs up to date, and those joined to them.
 * The array may have other records too; it is used up. */
void search_claims_refresh(struct search_index *index, struct store_view *view,
                           struct assay_buffer *lsns);

#endif
