/* SPDX-License-Identifier: Apache-2.0 */
/*
 * claims.h - works out the listings and the wording of claims from all records
 * about them, valid or not.
 */
#ifndef ASSAY_STORE_CATALOG_CLAIMS_H
#define ASSAY_STORE_CATALOG_CLAIMS_H

#include "catalog.h"

/* Brings the claims in an array of LSNs up to date, and those joined to them.
 * The array may have other records too; it is used up. */
void store_claims_refresh(struct store_catalog *catalog,
                          struct store_view *view, struct assay_buffer *lsns);

#endif
