/* SPDX-License-Identifier: Apache-2.0 */
/*
 * basis.h - the current version of a borrowed check's original, on pages.
 * verify/view/expected/basis.js has the same rules. The functions write
 * nothing unless the check has a lender.
 */
#ifndef ASSAY_WEB_PAGES_BASIS_H
#define ASSAY_WEB_PAGES_BASIS_H

#include "../html/layout.h"

void web_basis_write_in_list(struct web_page *page,
                             const struct store_check *check);
void web_basis_write_in_header(struct web_page *page,
                               const struct store_check *check);

/* Its reasons, in place of those that the article has copied. */
void web_basis_write_in_article(struct web_page *page,
                                const struct store_check *check);

/* Adds plain text for a link preview. */
void web_basis_describe(struct web_page *page, const struct store_check *check,
                        struct assay_buffer *text);

#endif
