/* SPDX-License-Identifier: Apache-2.0 */
/*
 * claim.h - a claim's page.
 */
#ifndef ASSAY_WEB_PAGES_CLAIM_H
#define ASSAY_WEB_PAGES_CLAIM_H

#include "../html/layout.h"

/* The check is one of the page's visit. */
void web_claim_page(struct web_page *page, const struct store_check *check);

/* Only the content of its <main>. */
void web_claim_write(struct web_page *page, const struct store_check *check);

#endif
