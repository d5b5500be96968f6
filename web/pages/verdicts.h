/* SPDX-License-Identifier: Apache-2.0 */
/*
 * verdicts.h - the sections of a claim's page that have verdicts.
 */
#ifndef ASSAY_WEB_PAGES_VERDICTS_H
#define ASSAY_WEB_PAGES_VERDICTS_H

#include "../html/layout.h"

/* The reasons of the page's article. Without one, the section "What
 * desks found", with the verdicts that count side by side. */
void web_verdicts_write(struct web_page *page, const struct store_check *check);

/* The section "What other desks found", beside an article. */
void web_verdicts_write_others(struct web_page *page,
                               const struct store_check *check);

/* The section of verdicts that were retracted or don't count. */
void web_verdicts_write_past(struct web_page *page,
                             const struct store_check *check);

/* The fold of the versions that have given way to later ones. */
void web_verdicts_write_earlier(struct web_page *page,
                                const struct store_check *check);

#endif
