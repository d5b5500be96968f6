/* SPDX-License-Identifier: Apache-2.0 */
/*
 * verdict.h - one verdict on a claim's page.
 */
#ifndef ASSAY_WEB_PAGES_VERDICT_H
#define ASSAY_WEB_PAGES_VERDICT_H

#include "../html/layout.h"
#include "../html/verdict_walk.h"

/* All of it, beside other verdicts or among the past ones. */
void web_verdict_write(struct web_page *page,
                       const struct web_verdict_walk *walk);

/* What the top of the page doesn't have of its article (article.h). */
void web_verdict_write_article(struct web_page *page,
                               const struct web_verdict_walk *walk);

#endif
