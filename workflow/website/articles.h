/* SPDX-License-Identifier: Apache-2.0 */
/*
 * articles.h - chooses the articles of a visit, and has them read.
 * For this subfolder only.
 */
#ifndef ASSAY_WORKFLOW_WEBSITE_ARTICLES_H
#define ASSAY_WORKFLOW_WEBSITE_ARTICLES_H

#include "reading.h"

/* Unpacked. The heaviest pages of news sites have a third of it. */
#define WEBSITE_PAGE_SIZE_MAX ((size_t)8 << 20)

/* Makes an article due as a new one, and returns its id. */
uint64_t website_articles_add(struct website_run *run, const char *url,
                              uint64_t published_s);

/* Whether an address lies below the section. */
bool website_is_inside(const struct website_run *run, const char *url);

void website_articles_read(struct website_run *run);

#endif
