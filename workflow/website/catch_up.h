/* SPDX-License-Identifier: Apache-2.0 */
/*
 * catch_up.h - finds what a lost state would have known to be new.
 *
 * After a restore or a desk's move, all unsigned addresses outside the feed
 * look like the archive. Some of them go into the table sought, and are read
 * once. A page is kept if it appeared after the desk began to sign from the
 * website, or may be the new home of a signed check. For this subfolder only.
 */
#ifndef ASSAY_WORKFLOW_WEBSITE_CATCH_UP_H
#define ASSAY_WORKFLOW_WEBSITE_CATCH_UP_H

#include "reading.h"

/* A condition on the table articles: those that are still to be read. */
#define WEBSITE_IS_SOUGHT                                                      \
    "id IN sought AND +due = " WEBSITE_SQL_DUE_OLD " AND failures < 3"

/* For each verdict with a saved copy that is indexed. */
void website_catch_up_note(struct website_run *run, uint64_t signed_s);

/* Chooses among the addresses that lists have added. */
void website_catch_up_choose(struct website_run *run);

/* Whether addresses are left, and the website works well enough to read them.
 */
bool website_catch_up_is_due(struct website_run *run);

/* Whether an old, unsigned page is to be kept. */
bool website_catch_up_wants(struct website_run *run,
                            const struct website_reading *page);

/* Leaves the article to a visit that asks for the archive. */
void website_catch_up_leave(struct website_run *run, uint64_t article);

#endif
