/* SPDX-License-Identifier: Apache-2.0 */
/*
 * page_notice.h - the planners of a desk's notice about a page (acts.h). Not
 * installed.
 */
#ifndef ASSAY_STORE_ACTS_PAGE_NOTICE_H
#define ASSAY_STORE_ACTS_PAGE_NOTICE_H

#include "acts.h"
#include "protocol/kinds/page_notice.h"

/* Signs a notice. It corrects the desk's earlier one on that page, and discards
 * such a draft. But what the publisher has done and where the page is are two
 * matters, so a retracted page that is gone stays retracted. If the desk says
 * the same already, the outcome is a repeat. */
void store_act_page_notice(struct store_act *act,
                           const struct assay_page_notice *notice);

/* Signs the words of a counted desk's notice as the desk's own. Of several, it
 * takes a retraction first, and else the newest that the desk doesn't say yet.
 * It refuses if there is none. */
void store_act_adopt_page_notice(struct store_act *act, struct assay_bytes url);

#endif
