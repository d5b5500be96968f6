/* SPDX-License-Identifier: Apache-2.0 */
/*
 * article.h - the verdict that a claim's page tells as an article.
 *
 * A page with such a verdict has its headline, byline and correction at the
 * top, and its reasons next. Any other page sets the verdicts side by side.
 * verify/view/expected/lead.js has the same rule.
 */
#ifndef ASSAY_WEB_PAGES_ARTICLE_H
#define ASSAY_WEB_PAGES_ARTICLE_H

#include "../html/layout.h"

/* On a desk's own site, its leading verdict; in any other room, the only one
 * that counts. NULL if there is none, or if its desk has a second that counts.
 */
const struct store_chain_verdict *
web_article_verdict(struct web_page *page, const struct store_chain *whole);

#endif
