/* SPDX-License-Identifier: Apache-2.0 */
/*
 * saved.h - the text view of a saved page. None of the page's markup gets into
 * it.
 */
#ifndef ASSAY_WEB_PAGES_SAVED_H
#define ASSAY_WEB_PAGES_SAVED_H

#include "../html/layout.h"

/* False unless the capture is released and its bytes are here. */
bool web_saved_page(struct web_page *page, const struct assay_id *capture);

#endif
