/* SPDX-License-Identifier: Apache-2.0 */
#include "posts.h"

#include "protocol/reading/ascii.h"
#include "store/url/archives.h"
#include "store/url/compare.h"

/* On these sites, every address with a path is a post or a copy. */
static const char short_sites[] =
    "youtu.be fb.watch vm.tiktok.com vt.tiktok.com "
    "redd.it " STORE_URL_ARCHIVE_TODAY " perma.cc ghostarchive.org";

static const char networks[] =
    "facebook.com fb.com instagram.com threads.net threads.com twitter.com "
    "x.com bsky.app youtube.com tiktok.com t.me telegram.me reddit.com vk.com "
    "ok.ru linkedin.com pinterest.com weibo.com kwai.com whatsapp.com wa.me "
    "truthsocial.com sharechat.com";

/* In an address, a post's id follows one of these. */
static const char marks[] =
    "/status/ /statuses/ /posts/ /post/ /permalink/ /photos/ /videos/ /video/ "
    "/photo/ /reel/ /reels/ /p/ /tv/ /shorts/ /live/ /embed/ /comments/ "
    "/share/ /pin/ /wall /feed/update/ /detail/ fbid= ?v= &v= w=wall";

static bool is_on(struct assay_bytes host, const char *sites)
{
    for (struct assay_bytes rest = assay_bytes_of(sites); rest.len > 0;) {
        if (fmt_posts_is_within(host, store_url_cut(&rest, " "))) {
            return true;
        }
    }
    return false;
}

static bool has_mark(struct assay_bytes text)
{
    for (struct assay_bytes rest = assay_bytes_of(marks); rest.len > 0;) {
        const struct assay_bytes mark = store_url_cut(&rest, " ");

        for (size_t pos = 0; pos + mark.len < text.len; pos++) {
            if (memcmp(text.data + pos, mark.data, mark.len) == 0 &&
                text.data[pos + mark.len] != '?') {
                return true;
            }
        }
    }
    return false;
}

/* As on Telegram: "channel/123". */
static bool is_numbered(struct assay_bytes path)
{
    (void)store_url_skip(&path, "s/");
    (void)store_url_cut(&path, "/");
    return assay_ascii_at(path, 0) >= '0' && assay_ascii_at(path, 0) <= '9';
}

bool fmt_posts_is_network(struct assay_bytes url)
{
    return is_on(store_url_split(url).host, networks);
}

bool fmt_posts_is_post(struct assay_bytes url)
{
    struct assay_bytes copy;
    const struct store_url parts = store_url_original(url, &copy);

    if (is_on(parts.host, short_sites)) {
        return parts.path.len > 0;
    }
    if (is_on(parts.host, "t.me telegram.me weibo.com truthsocial.com") &&
        is_numbered(parts.path)) {
        return true;
    }
    return is_on(parts.host, networks) && has_mark(parts.rest);
}

bool fmt_posts_is_within(struct assay_bytes host, struct assay_bytes site)
{
    if (site.len == 0 || host.len < site.len) {
        return false;
    }
    const size_t begin = host.len - site.len;
    for (size_t i = 0; i < site.len; i++) {
        if (assay_ascii_lower(host.data[begin + i]) !=
            assay_ascii_lower(site.data[i])) {
            return false;
        }
    }
    return begin == 0 || host.data[begin - 1] == '.';
}
