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

#include "store/chain/chain.h"

/* The leading verdict, or else the only one that counts. NULL if there is none,
 * or if another verdict of its desk counts, too. */
const struct store_chain_verdict *
web_article_verdict(const struct store_chain *whole);

#endif
