/* SPDX-License-Identifier: Apache-2.0 */
/*
 * reopen.h - makes a settled article pending again although it hasn't changed:
 * the answer that left it out is another now, or its import was taken back. The
 * table declined has the keys of such answers. For this subfolder only.
 */
#ifndef ASSAY_WORKFLOW_WEBSITE_REOPEN_H
#define ASSAY_WORKFLOW_WEBSITE_REOPEN_H

#include "state.h"
#include "store/view.h"

/* In place of an article's print, so that its page counts as news. */
#define WEBSITE_REOPENED 1

/* An absent article has to be missed once more. */
void website_reopen_article(struct website *site, uint64_t article);

/* Follows the retractions since the last visit. Inside a transaction, once the
 * table signed is up to date. */
void website_reopen_undone(struct website *site, struct store_view *view);

#endif
