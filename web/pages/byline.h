/* SPDX-License-Identifier: Apache-2.0 */
/*
 * byline.h - a verdict's date, and who wrote and approved it.
 */
#ifndef ASSAY_WEB_PAGES_BYLINE_H
#define ASSAY_WEB_PAGES_BYLINE_H

#include "../html/layout.h"

/* Writes the words of one line, without an element around them. */
void web_byline_write(struct web_page *page,
                      const struct store_verdict *verdict);

#endif
