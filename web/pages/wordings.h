/* SPDX-License-Identifier: Apache-2.0 */
/*
 * wordings.h - the earlier wordings on a claim's page.
 */
#ifndef ASSAY_WEB_PAGES_WORDINGS_H
#define ASSAY_WEB_PAGES_WORDINGS_H

#include "../html/layout.h"

/* A fold with what was different in each earlier wording, and hidden links to
 * all addresses that the check has had. */
void web_wordings_write(struct web_page *page, const struct store_check *check);

#endif
