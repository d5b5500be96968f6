/* SPDX-License-Identifier: Apache-2.0 */
/*
 * wordings.h - the earlier wordings on a claim's page.
 */
#ifndef ASSAY_WEB_PAGES_WORDINGS_H
#define ASSAY_WEB_PAGES_WORDINGS_H

#include "../html/layout.h"

/* Whether a joined claim is a wording that the page's check has left behind. It
 * is then no related claim. */
bool web_wording_is_past(const struct store_chain *whole,
                         const struct store_chain *joined);

/* A fold with what was different in each earlier wording, and hidden links to
 * all addresses that the check has had. */
void web_wordings_write(struct web_page *page, const struct store_chain *whole);

#endif
