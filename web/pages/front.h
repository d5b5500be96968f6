/* SPDX-License-Identifier: Apache-2.0 */
/*
 * front.h - the front page, and the page that lists all desks.
 */
#ifndef ASSAY_WEB_PAGES_FRONT_H
#define ASSAY_WEB_PAGES_FRONT_H

#include "../html/layout.h"

void web_front_page(struct web_page *page);
void web_desks_page(struct web_page *page);

#endif
