/* SPDX-License-Identifier: Apache-2.0 */
/*
 * verdicts.h - the verdicts on a claim's page.
 */
#ifndef ASSAY_WEB_PAGES_VERDICTS_H
#define ASSAY_WEB_PAGES_VERDICTS_H

#include "../html/layout.h"

/* The section "What desks found": the verdicts that count, side by side. */
void web_verdicts_write(struct web_page *page, const struct store_chain *whole);

/* The section of verdicts that were replaced or retracted, or don't count.
 * Earlier versions are folded. */
void web_verdicts_write_past(struct web_page *page,
                             const struct store_chain *whole);

#endif
