/* SPDX-License-Identifier: Apache-2.0 */
/*
 * gone_articles.h - the waiting checks of an import whose articles have left
 * the website since, or whose rows now say that they are withdrawn, as far as
 * this ledger's visits and imports know.
 */
#ifndef ASSAY_WORKFLOW_PUBLISH_GONE_ARTICLES_H
#define ASSAY_WORKFLOW_PUBLISH_GONE_ARTICLES_H

#include "protocol/buffer.h"
#include "store/view.h"

struct publish_gone_article {
    struct assay_id check;  /* A verdict or report. */
    uint64_t kind;          /* Of that record. */
    struct assay_bytes url; /* The view lends it. None for a row. */
};

/* Adds one to gone for each such check. The view's errors, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err publish_gone_articles(struct store_ledger *ledger,
                                     struct store_view *view,
                                     const struct assay_id *import,
                                     struct assay_buffer *gone);

#endif
