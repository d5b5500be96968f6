/* SPDX-License-Identifier: Apache-2.0 */
/*
 * report.h - "Tell the desk about a mistake": a form for desks that read
 * reports on this node, and the contact of the others.
 */
#ifndef ASSAY_WEB_PAGES_REPORT_H
#define ASSAY_WEB_PAGES_REPORT_H

#include "../html/layout.h"

/* On the claim's page: a link to the form; in static files, the contacts. */
void web_report_offer(struct web_page *page, const struct store_check *check);

/* Shows the form, or takes it if it was posted. */
void web_report_page(struct web_page *page, const struct store_check *check);

#endif
