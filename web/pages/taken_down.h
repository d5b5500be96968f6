/* SPDX-License-Identifier: Apache-2.0 */
/*
 * taken_down.h - the page of a check that a desk has taken down by signature.
 */
#ifndef ASSAY_WEB_PAGES_TAKEN_DOWN_H
#define ASSAY_WEB_PAGES_TAKEN_DOWN_H

#include "../html/layout.h"

/* Writes who took the check down and when, without any of its words, with
 * status 404. False unless the room would show the claim but for a takedown. */
bool web_taken_down_page(struct web_page *page, const struct assay_id *claim);

/* The notice on a page that stays, because another desk has rated the claim. */
void web_taken_down_notice(struct web_page *page,
                           const struct assay_record *claim);

#endif
