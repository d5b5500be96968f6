/* SPDX-License-Identifier: Apache-2.0 */
/*
 * objections.h - objections with the desk's answers.
 */
#ifndef ASSAY_WEB_PAGES_OBJECTIONS_H
#define ASSAY_WEB_PAGES_OBJECTIONS_H

#include "../html/layout.h"

void web_objections_write(struct web_page *page,
                          const struct store_check *check,
                          const struct store_objections *objections);

#endif
