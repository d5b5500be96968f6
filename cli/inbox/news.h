/* SPDX-License-Identifier: Apache-2.0 */
/*
 * news.h - what is new for a desk, as JSON (docs/engineers/json.md).
 */
#ifndef ASSAY_CLI_INBOX_NEWS_H
#define ASSAY_CLI_INBOX_NEWS_H

#include "formats/text/json_writer.h"
#include "store/view.h"

struct cli_news_query {
    struct store_ledger *ledger;
    struct store_view *view;     /* With all bodies. */
    const struct assay_id *team; /* NULL: the ledger has no desk. */
    uint64_t since_s;
    size_t limit; /* Of changes, and of new checks. */
};

/* Puts both lists and their counts into a desk's object. The view's errors and
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err cli_inbox_put_news(const struct cli_news_query *query,
                                  struct fmt_doc *doc, json_t *desk);

#endif
