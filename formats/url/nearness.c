/* SPDX-License-Identifier: Apache-2.0 */
#include "nearness.h"

#include "protocol/reading/ascii.h"
#include "store/url/compare.h"
#include "store/url/split.h"

bool fmt_url_is_platform(struct assay_bytes url)
{
    static const char *const sites[] = {
        "facebook.com", "m.facebook.com",  "instagram.com",
        "twitter.com",  "x.com",           "t.me",
        "youtube.com",  "tiktok.com",      "medium.com",
        "linkedin.com", "vk.com",          "threads.net",
        "bsky.app",     "sites.google.com"};
    const struct assay_bytes site = store_url_site(url);

    for (size_t i = 0; i < sizeof(sites) / sizeof(sites[0]); i++) {
        if (assay_ascii_is(site, sites[i])) {
            return true;
        }
    }
    return false;
}

/* The value of "id", as in facebook.com/profile.php?id=7. */
static struct assay_bytes account_of(struct assay_bytes url)
{
    struct assay_bytes query = store_url_split(url).query;

    while (query.len > 0) {
        struct assay_bytes pair = store_url_cut(&query, "&");

        if (store_url_skip(&pair, "id=")) {
            return pair;
        }
    }
    return ASSAY_BYTES_NONE;
}

enum fmt_url_nearness fmt_url_nearness_to(struct assay_bytes url,
                                          struct assay_bytes own)
{
    const struct assay_bytes path = store_url_split(url).path;
    struct assay_bytes folder = store_url_split(own).path;

    if (!store_url_is_same_site(url, own)) {
        return FMT_URL_ELSEWHERE;
    }
    if (fmt_url_is_platform(url) &&
        (folder.len == 0 ||
         !assay_bytes_equal(account_of(url), account_of(own)))) {
        return FMT_URL_ON_THE_HOST;
    }
    folder.len -= folder.len > 0 && folder.data[folder.len - 1] == '/';
    for (size_t i = 0; i < folder.len; i++) {
        if (assay_ascii_lower(assay_ascii_at(path, i)) !=
            assay_ascii_lower(folder.data[i])) {
            return FMT_URL_ON_THE_HOST;
        }
    }
    return folder.len == 0 || path.len == folder.len ||
                   path.data[folder.len] == '/'
               ? FMT_URL_INSIDE
               : FMT_URL_ON_THE_HOST;
}
