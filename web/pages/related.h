/* SPDX-License-Identifier: Apache-2.0 */
/*
 * related.h - the claims that are joined or linked to a claim.
 */
#ifndef ASSAY_WEB_PAGES_RELATED_H
#define ASSAY_WEB_PAGES_RELATED_H

#include "../html/layout.h"

void web_related_write(struct web_page *page, const struct store_check *check);

/* The parts of a claim, each with its finding. */
void web_related_write_parts(struct web_page *page,
                             const struct store_check *check);

#endif
