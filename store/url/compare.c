/* SPDX-License-Identifier: Apache-2.0 */
#include "compare.h"

#include "protocol/hash.h"
#include "protocol/reading/ascii.h"
#include "senders.h"

#include <sodium.h>
#include <strings.h>

static struct assay_bytes plain_host(struct assay_bytes host)
{
    (void)(store_url_skip(&host, "www.") || store_url_skip(&host, "m.") ||
           store_url_skip(&host, "mobile."));
    return host;
}

static struct assay_bytes parameter(struct assay_bytes query, const char *start)
{
    while (query.len > 0) {
        struct assay_bytes pair = store_url_cut(&query, "&");

        if (store_url_skip(&pair, start)) {
            return pair;
        }
    }
    return query;
}

/* The number of a post on X, or the code of a video on YouTube, is all that
 * counts of its address. Returns the place in it: "photo/2", or the query,
 * which may name a time or a comment. */
static struct assay_bytes reduce_to_post(struct store_url *url)
{
    struct assay_bytes path = url->path;
    struct assay_bytes post = ASSAY_BYTES_NONE;
    const bool is_x = assay_ascii_is(url->host, "x.com") ||
                      assay_ascii_is(url->host, "twitter.com");

    while (is_x && path.len > 0 && post.len == 0) {
        if (assay_ascii_is(store_url_cut(&path, "/"), "status")) {
            post = store_url_cut(&path, "/");
        }
    }
    if (assay_ascii_is(url->host, "youtu.be")) {
        post = path;
    } else if (assay_ascii_is(url->host, "youtube.com")) {
        post =
            store_url_skip(&path, "shorts/") || store_url_skip(&path, "embed/")
                ? path
                : parameter(url->query, "v=");
    }
    if (post.len == 0) {
        return post;
    }
    const struct assay_bytes place = is_x ? path : url->query;
    *url = (struct store_url){
        .host = assay_bytes_of(is_x ? "x.com" : "youtu.be"), .path = post};
    return place;
}

static void hash_part(struct assay_hasher *hasher, struct assay_bytes part,
                      bool is_caseless)
{
    for (size_t pos = 0; pos < part.len;) {
        uint8_t byte = store_url_next_byte(part, &pos);

        byte = is_caseless ? (uint8_t)assay_ascii_lower(byte) : byte;
        assay_hasher_add(hasher, (struct assay_bytes){&byte, 1});
    }
    assay_hasher_add(hasher, assay_bytes_of("\n"));
}

/* The parameters are added up, so that their order makes no difference. */
static void hash_query(struct assay_hasher *whole, struct assay_bytes query)
{
    uint8_t sum[ASSAY_HASH_SIZE] = {0};
    uint8_t hash[ASSAY_HASH_SIZE];
    struct assay_hasher hasher;

    while (query.len > 0) {
        const struct assay_bytes pair = store_url_cut(&query, "&");

        if (!store_url_is_tracking(pair)) {
            assay_hasher_init(&hasher);
            hash_part(&hasher, pair, false);
            assay_hasher_end(&hasher, hash);
            sodium_add(sum, hash, sizeof(sum));
        }
    }
    assay_hasher_add(whole, (struct assay_bytes){sum, sizeof(sum)});
}

static void hash_place(struct assay_hasher *hasher, struct assay_bytes place)
{
    static const char *const names[] = {
        "photo/", "video/", "t=", "start=", "end=", "lc="};

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        hash_part(hasher, parameter(place, names[i]), false);
    }
}

struct assay_id store_url_key(struct assay_bytes text,
                              enum store_url_scope scope)
{
    struct assay_bytes copy;
    struct store_url url = store_url_original(text, &copy);
    const struct assay_bytes fragment = url.fragment;
    struct assay_hasher hasher;
    struct assay_id key;

    url.host = plain_host(url.host);
    while (url.path.len > 0 && url.path.data[url.path.len - 1] == '/') {
        url.path.len--;
    }
    /* Other fragments are places in one page. */
    if (!store_url_skip(&url.fragment, "/") &&
        !store_url_skip(&url.fragment, "!")) {
        url.fragment.len = 0;
    }
    const struct assay_bytes place = reduce_to_post(&url);
    assay_hasher_init(&hasher);
    hash_part(&hasher, url.host, true);
    hash_part(&hasher, url.path, false);
    hash_part(&hasher, url.fragment, false);
    hash_query(&hasher, url.query);
    if (scope == STORE_URL_CITATION) {
        hash_part(&hasher, copy, false);
        hash_place(&hasher, place);
        hash_query(&hasher, fragment);
    }
    assay_hasher_end(&hasher, key.hash);
    return key;
}

struct assay_id store_url_clean_key(struct assay_bytes text,
                                    enum store_url_scope scope)
{
    char copy[ASSAY_URL_MAX + 1];

    return store_url_key(store_sender_drop(text, copy, NULL), scope);
}

bool store_url_is_same(struct assay_bytes a, struct assay_bytes b)
{
    if (assay_bytes_equal(a, b)) {
        return true;
    }
    const struct assay_id keys[] = {store_url_clean_key(a, STORE_URL_CITATION),
                                    store_url_clean_key(b, STORE_URL_CITATION)};
    return assay_id_equal(&keys[0], &keys[1]);
}

bool store_url_is_same_site(struct assay_bytes a, struct assay_bytes b)
{
    a = plain_host(store_url_split(a).host);
    b = plain_host(store_url_split(b).host);
    return a.len > 0 && a.len == b.len &&
           strncasecmp((const char *)a.data, (const char *)b.data, a.len) == 0;
}

struct assay_bytes store_url_plain_site(struct assay_bytes text)
{
    struct assay_bytes copy;
    struct assay_bytes host = plain_host(store_url_original(text, &copy).host);

    return assay_ascii_at(host, 0) == '[' ? host : store_url_cut(&host, ":");
}

struct store_url store_url_original(struct assay_bytes text,
                                    struct assay_bytes *copy_out)
{
    struct store_url url = store_url_split(text);
    const bool is_copy = assay_ascii_is(url.host, "web.archive.org") &&
                         store_url_skip(&url.rest, "/web/");

    *copy_out = is_copy ? store_url_cut(&url.rest, "/") : ASSAY_BYTES_NONE;
    return is_copy ? store_url_split(url.rest) : url;
}

bool store_url_is_tracking(struct assay_bytes pair)
{
    static const char *const starts[] = {
        "utm_",     "fbclid=",         "gclid=",        "igsh",    "mibextid=",
        "ref_src=", "__cft__",         "__tn__=",       "__xts__", "mc_cid=",
        "mc_eid=",  "is_from_webapp=", "sender_device="};

    for (size_t i = 0; i < sizeof(starts) / sizeof(starts[0]); i++) {
        if (assay_ascii_has(pair, 0, starts[i])) {
            return true;
        }
    }
    return pair.len == 0;
}
