/* SPDX-License-Identifier: Apache-2.0 */
/*
 * verdict.h - one verdict on a claim's page.
 */
#ifndef ASSAY_WEB_PAGES_VERDICT_H
#define ASSAY_WEB_PAGES_VERDICT_H

#include "../html/layout.h"

/* All of it, beside other verdicts or among the past ones. */
void web_verdict_write(struct web_page *page, const struct store_check *check,
                       const struct store_verdict *verdict);

/* What the top of the page doesn't have of the check's article. */
void web_verdict_write_article(struct web_page *page,
                               const struct store_check *check);

/* For which words, or which speaker and date, a verdict was given. */
void web_verdict_write_statement(struct web_page *page,
                                 const struct store_statement *rated,
                                 struct store_difference difference);

/* Why its source is in doubt, if it is. */
void web_verdict_write_stale(struct web_page *page,
                             const struct store_verdict *verdict);

#endif
