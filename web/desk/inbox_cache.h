/* SPDX-License-Identifier: Apache-2.0 */
/*
 * inbox_cache.h - keeps each desk's items between writes to the ledger, since
 * every open tab asks for them. Works on any thread.
 */
#ifndef ASSAY_WEB_DESK_INBOX_CACHE_H
#define ASSAY_WEB_DESK_INBOX_CACHE_H

#include "inbox.h"

enum web_inbox_caching {
    WEB_INBOX_UNCACHED, /* It reads files or the clock. */
    WEB_INBOX_UNTIL_WRITE,
    /* Its time grows with the archive. After a slow search, the result is used
       for a while even if there are writes. */
    WEB_INBOX_MAY_LAG
};

struct web_inbox_source {
    enum assay_err (*add)(struct web_desk_call *call, struct web_inbox *inbox);
    enum web_inbox_caching caching;
};

/* NULL without memory. */
struct web_inbox_cache *web_inbox_cache_new(void);
void web_inbox_cache_free(struct web_inbox_cache *cache);

/* Adds a source's items for the call's team. The source must be static. */
ASSAY_MUST_CHECK
enum assay_err web_inbox_cache_read(struct web_desk_call *call,
                                    const struct web_inbox_source *source,
                                    struct web_inbox *inbox);

#endif
