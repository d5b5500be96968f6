/* SPDX-License-Identifier: Apache-2.0 */
/*
 * page_notice.h - the planners of a desk's notice about a page (acts.h). Not
 * installed.
 */
#ifndef ASSAY_STORE_ACTS_PAGE_NOTICE_H
#define ASSAY_STORE_ACTS_PAGE_NOTICE_H

#include "../view.h"
#include "acts.h"
#include "protocol/kinds/page_notice.h"

/* Signs a notice. It corrects the desk's earlier one on that page, and discards
 * such a draft, if they are on the same matter (RECORDS 6.5). So a retracted
 * page stays retracted until that notice is withdrawn. If the desk says the
 * same already, the outcome is a repeat. original is the notice that it adopts,
 * or NULL. */
void store_act_page_notice(struct store_act *act,
                           const struct assay_page_notice *notice,
                           const struct assay_id *original);

/* The notices in force about a page that a desk's room shows. Zeros are none.
 */
struct store_page_news {
    struct assay_id own[ASSAY_PAGE_MOVED + 1];    /* By event. */
    struct assay_id theirs[ASSAY_PAGE_MOVED + 1]; /* Of counted desks. */
    bool is_outdated[ASSAY_PAGE_MOVED +
                     1]; /* The own one's original has ended. */
    /* A counted desk's that says what the desk doesn't: the newest of the
     * first such event. */
    struct assay_id to_adopt;
};

ASSAY_MUST_CHECK
enum assay_err store_page_news_read(struct store_view *view,
                                    const struct assay_id *desk,
                                    struct assay_bytes url,
                                    struct store_page_news *news_out);

/* The desk's notice that one of this event would correct; or zeros. */
struct assay_id store_page_news_own(const struct store_page_news *news,
                                    enum assay_page_event event);

/* Signs the words of to_adopt as the desk's own; refuses if there is none. */
void store_act_adopt_page_notice(struct store_act *act, struct assay_bytes url);

#endif
