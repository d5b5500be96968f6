/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cache.h - keeps each desk's items between writes to the ledger, since
 * every open tab asks for them. Works on any thread.
 */
#ifndef ASSAY_PRESENT_INBOX_CACHE_H
#define ASSAY_PRESENT_INBOX_CACHE_H

#include "inbox.h"

enum present_inbox_caching {
    PRESENT_INBOX_UNCACHED, /* It reads files or the clock. */
    PRESENT_INBOX_UNTIL_WRITE,
    /* Its time grows with the archive. After a slow search, the result is used
       for a while even if there are writes. */
    PRESENT_INBOX_MAY_LAG
};

struct present_inbox_source {
    enum assay_err (*add)(struct present_inbox *inbox);
    enum present_inbox_caching caching;
};

/* NULL without memory. */
struct present_inbox_cache *present_inbox_cache_new(void);
void present_inbox_cache_free(struct present_inbox_cache *cache);

/* Adds a source's items. The source must be static; the cache may be NULL. */
ASSAY_MUST_CHECK
enum assay_err
present_inbox_cache_read(struct present_inbox_cache *cache,
                         const struct present_inbox_source *source,
                         struct present_inbox *inbox);

#endif
