/* SPDX-License-Identifier: Apache-2.0 */
/*
 * read_article.h - fetches one article, and saves it if it is new or changed.
 * For this subfolder only.
 */
#ifndef ASSAY_WORKFLOW_WEBSITE_READ_ARTICLE_H
#define ASSAY_WORKFLOW_WEBSITE_READ_ARTICLE_H

#include "ask.h"

/* Does nothing for an unknown id, or one that this visit has read. */
void website_read_article(struct website_run *run, uint64_t id);

/* If a claim was signed from another domain, notes whether that page redirects
 * to this website. */
void website_read_elsewhere(struct website_run *run, uint64_t claim);

#endif
