/* SPDX-License-Identifier: Apache-2.0 */
#include "origin.h"

#include "../input/date.h"
#include "store/url/split.h"

#include <stdio.h>
#include <strings.h>

#define DAY_S 86400

static const struct {
    const char *site;
    const char *api;
} apis[] = {{"bsky.app", "public.api.bsky.app"},
            {"news.ycombinator.com", "hn.algolia.com"}};

static bool is_same_host(struct assay_bytes a, struct assay_bytes b)
{
    (void)store_url_skip(&a, "www.");
    (void)store_url_skip(&b, "www.");
    return a.len > 0 && a.len == b.len &&
           strncasecmp((const char *)a.data, (const char *)b.data, a.len) == 0;
}

static bool is_expected(struct assay_bytes host, struct assay_bytes link)
{
    const struct assay_bytes site = store_url_host(link);

    for (size_t i = 0; i < sizeof(apis) / sizeof(apis[0]); i++) {
        if (is_same_host(site, assay_bytes_of(apis[i].site)) &&
            is_same_host(host, assay_bytes_of(apis[i].api))) {
            return true;
        }
    }
    return is_same_host(host, site);
}

/* 0 for no date. */
static uint64_t seconds_of(struct assay_bytes date)
{
    char text[FMT_DATE_MAX];

    if (date.len == 0) {
        return 0;
    }
    (void)snprintf(text, sizeof(text), "%.*s", (int)date.len, date.data);
    return fmt_date_seconds(text);
}

struct assay_post_origin fmt_origin_notable(const struct assay_capture *post,
                                            struct assay_bytes link)
{
    struct assay_post_origin origin = post->origin;

    if (is_expected(origin.served_by, link)) {
        origin.served_by = ASSAY_BYTES_NONE;
    }
    if (seconds_of(origin.first_seen) <= seconds_of(post->published) + DAY_S) {
        origin.first_seen = ASSAY_BYTES_NONE;
    }
    return origin;
}
