/* SPDX-License-Identifier: Apache-2.0 */
/*
 * claim_header.h - the first screen of a claim's page: what is true, the claim
 * with its rating, the byline, corrections, and what other desks found.
 */
#ifndef ASSAY_WEB_PAGES_CLAIM_HEADER_H
#define ASSAY_WEB_PAGES_CLAIM_HEADER_H

#include "../html/layout.h"

void web_claim_header_write(struct web_page *page,
                            const struct store_check *check);

#endif
