/* SPDX-License-Identifier: Apache-2.0 */
/*
 * news.h - what the teams that a desk counts have found on its checks.
 */
#ifndef ASSAY_WEB_DESK_NEWS_H
#define ASSAY_WEB_DESK_NEWS_H

#include "call.h"

struct web_news {
    uint64_t arrived_lsn; /* Of the verdict, or of what published it. */
    uint64_t arrived_s;
    struct assay_id verdict;
    struct assay_id unmoved; /* That verdict at its article's first address. */
    struct assay_id claim;   /* The desk's. */
    bool contradicts;
    bool has_own;
    struct assay_id own; /* The desk's verdict. */
};

typedef enum assay_err (*web_news_fn)(void *context,
                                      const struct web_news *news);

/* Visits their current verdicts in any order, until a visit fails. */
enum assay_err web_news_each(struct web_desk_call *call, web_news_fn visit,
                             void *context);

/* Their current verdicts, those that contradict the desk first, each group by
 * arrival. */
enum assay_err web_desk_news(struct web_desk_call *call);

#endif
