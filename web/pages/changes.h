/* SPDX-License-Identifier: Apache-2.0 */
/*
 * changes.h - the notices of corrections and updates on a claim's page.
 * verify/view/expected/changes.js has the same rules.
 */
#ifndef ASSAY_WEB_PAGES_CHANGES_H
#define ASSAY_WEB_PAGES_CHANGES_H

#include "../html/layout.h"

/* Whether a desk has two versions, the check's notices, and that of its parts.
 */
void web_changes_write_at_top(struct web_page *page,
                              const struct store_check *check);

/* The notices of a part, for its line on the page of its whole. */
void web_changes_write_in_part(struct web_page *page,
                               const struct store_check *part);

/* The change that led to a verdict, with all of its note. */
void web_changes_write_in_verdict(struct web_page *page,
                                  const struct store_verdict *verdict);

#endif
