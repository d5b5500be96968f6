/* SPDX-License-Identifier: Apache-2.0 */
/*
 * news.h - what is new for a desk, as JSON (docs/engineers/json.md).
 */
#ifndef ASSAY_PRESENT_INBOX_NEWS_H
#define ASSAY_PRESENT_INBOX_NEWS_H

#include "rows.h"

struct present_news_query {
    uint64_t since_s;
    size_t limit; /* Of changes, and of new checks. */
    /* Without it, there are only the answers to the desk's objections, and its
     * takedowns. With it, time is linear in all that has arrived. */
    bool has_checks;
};

/* Puts both lists and their counts into an object. For a ledger without a desk,
 * the room's team is NULL. The view's errors and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err present_news_put(struct present_rows *rows,
                                const struct present_news_query *query,
                                json_t *object);

#endif
