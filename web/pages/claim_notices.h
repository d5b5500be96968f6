/* SPDX-License-Identifier: Apache-2.0 */
/*
 * claim_notices.h - what a claim's page says about the claim's own record.
 */
#ifndef ASSAY_WEB_PAGES_CLAIM_NOTICES_H
#define ASSAY_WEB_PAGES_CLAIM_NOTICES_H

#include "../html/layout.h"

/* What readers must know before the headline: that the page shows the past, or
 * a claim that was withdrawn, replaced or taken down. */
void web_claim_notices_write_state(struct web_page *page,
                                   const struct store_check *check);

/* That the claim was corrected to these words, or that words were blacked out.
 */
void web_claim_notices_write_edits(struct web_page *page,
                                   const struct store_check *check);

#endif
