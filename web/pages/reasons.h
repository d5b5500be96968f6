/* SPDX-License-Identifier: Apache-2.0 */
/*
 * reasons.h - the reasons of a verdict on a claim's page.
 */
#ifndef ASSAY_WEB_PAGES_REASONS_H
#define ASSAY_WEB_PAGES_REASONS_H

#include "../html/layout.h"

void web_reasons_write(struct web_page *page, const struct store_check *check,
                       const struct store_verdict *of);

/* Writes CommonMark in the same way. Its language is not known, and a picture
 * leaves its description. */
void web_reasons_write_text(struct web_page *page, struct assay_bytes text);

#endif
