/* SPDX-License-Identifier: Apache-2.0 */
/*
 * basis.h - what a partner finds today, beside a borrowed verdict whose basis
 * has changed. It stands under the partner's name, and is no rating of the
 * check. verify/view/expected/basis.js has the same rules.
 *
 * The first two functions write nothing for a check in another state, or if the
 * room doesn't show one current version of the partner's.
 */
#ifndef ASSAY_WEB_PAGES_BASIS_H
#define ASSAY_WEB_PAGES_BASIS_H

#include "../html/layout.h"

void web_basis_write_in_list(struct web_page *page,
                             const struct store_chain *whole);
void web_basis_write_in_header(struct web_page *page,
                               const struct store_chain *whole);

/* Whether the claim is of a team that the room doesn't show, and that team has
 * corrected it. The room can't give the new wording, but must say so. */
bool web_basis_is_corrected_elsewhere(struct web_page *page,
                                      const struct store_chain *chain);

#endif
