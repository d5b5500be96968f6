/* SPDX-License-Identifier: Apache-2.0 */
#include "url_terms.h"

#include "protocol/hash.h"
#include "words.h"

#include <sodium.h>
#include <strings.h>

struct address {
    struct assay_bytes host;
    struct assay_bytes path; /* Without the slashes at its ends. */
    struct assay_bytes query;
    struct assay_bytes fragment;
};

static struct assay_bytes from(struct assay_bytes text, size_t pos)
{
    return pos < text.len
               ? (struct assay_bytes){text.data + pos, text.len - pos}
               : assay_bytes_of("");
}

/* Removes a beginning, in any case, if the text has it. */
static bool skip(struct assay_bytes *text, const char *start)
{
    const size_t len = strlen(start);

    if (text->len < len ||
        strncasecmp((const char *)text->data, start, len) != 0) {
        return false;
    }
    *text = from(*text, len);
    return true;
}

static bool is(struct assay_bytes text, const char *word)
{
    return skip(&text, word) && text.len == 0;
}

/* Returns the text before the first mark, and leaves what follows the mark. */
static struct assay_bytes cut(struct assay_bytes *text, char mark)
{
    struct assay_bytes head = {text->data, 0};

    while (head.len < text->len && text->data[head.len] != (uint8_t)mark) {
        head.len++;
    }
    *text = from(*text, head.len + 1);
    return head;
}

static struct assay_bytes trimmed(struct assay_bytes text)
{
    while (text.len > 0 && (text.data[0] <= ' ' || text.data[0] == '<')) {
        text = from(text, 1);
    }
    while (text.len > 0 &&
           (text.data[text.len - 1] <= ' ' || text.data[text.len - 1] == '>')) {
        text.len--;
    }
    return text;
}

static bool skip_scheme(struct assay_bytes *url)
{
    return skip(url, "https://") || skip(url, "http://");
}

static struct address parse(struct assay_bytes url)
{
    struct address parts = {.fragment = trimmed(url)};

    (void)skip_scheme(&parts.fragment);
    if (skip(&parts.fragment, "web.archive.org/web/")) {
        (void)cut(&parts.fragment, '/');
        (void)skip_scheme(&parts.fragment);
    }
    parts.query = cut(&parts.fragment, '#');
    parts.path = cut(&parts.query, '?');
    parts.host = cut(&parts.path, '/');
    (void)(skip(&parts.host, "www.") || skip(&parts.host, "m.") ||
           skip(&parts.host, "mobile."));
    while (parts.path.len > 0 && parts.path.data[parts.path.len - 1] == '/') {
        parts.path.len--;
    }
    /* Other fragments are places in one page. */
    if (!skip(&parts.fragment, "/") && !skip(&parts.fragment, "!")) {
        parts.fragment.len = 0;
    }
    return parts;
}

/* The number of a post on X, or the code of a video on YouTube, is all that
 * counts of its address. */
static void reduce_to_post(struct address *parts)
{
    struct assay_bytes path = parts->path;
    struct assay_bytes query = parts->query;
    struct assay_bytes post = ASSAY_BYTES_NONE;
    const bool is_x =
        is(parts->host, "x.com") || is(parts->host, "twitter.com");
    const bool is_youtube = is(parts->host, "youtube.com");

    while (is_x && path.len > 0) {
        post = is(cut(&path, '/'), "status") ? cut(&path, '/') : post;
    }
    while (is_youtube && query.len > 0) {
        struct assay_bytes pair = cut(&query, '&');

        post = skip(&pair, "v=") ? pair : post;
    }
    if (is(parts->host, "youtu.be") ||
        (is_youtube && (skip(&path, "shorts/") || skip(&path, "embed/")))) {
        post = path;
    }
    if (post.len > 0) {
        *parts = (struct address){
            .host = assay_bytes_of(is_x ? "x.com" : "youtu.be"), .path = post};
    }
}

static bool is_tracking(struct assay_bytes pair)
{
    static const char *const starts[] = {
        "utm_",     "fbclid=",         "gclid=",        "igsh",    "mibextid=",
        "ref_src=", "__cft__",         "__tn__=",       "__xts__", "mc_cid=",
        "mc_eid=",  "is_from_webapp=", "sender_device="};

    for (size_t i = 0; i < sizeof(starts) / sizeof(starts[0]); i++) {
        if (skip(&pair, starts[i])) {
            return true;
        }
    }
    return pair.len == 0;
}

static uint8_t next_byte(struct assay_bytes text, size_t *pos)
{
    uint8_t byte = 0;

    if (text.data[*pos] == '%' && *pos + 2 < text.len &&
        sodium_hex2bin(&byte, 1, (const char *)text.data + *pos + 1, 2, NULL,
                       NULL, NULL) == 0) {
        *pos += 3;
        return byte;
    }
    return text.data[(*pos)++];
}

static void hash_part(struct assay_hasher *hasher, struct assay_bytes part,
                      bool is_caseless)
{
    for (size_t pos = 0; pos < part.len;) {
        uint8_t byte = next_byte(part, &pos);

        if (is_caseless && byte >= 'A' && byte <= 'Z') {
            byte |= 0x20;
        }
        assay_hasher_add(hasher, (struct assay_bytes){&byte, 1});
    }
    assay_hasher_add(hasher, assay_bytes_of("\n"));
}

static void add_decoded(struct assay_bytes part, struct assay_buffer *out)
{
    for (size_t pos = 0; pos < part.len;) {
        assay_buffer_add_byte(out, next_byte(part, &pos));
    }
}

/* Codes such as 9f3a are not words. */
static size_t count_words(struct assay_bytes text)
{
    struct search_word word = {.end = 0};
    size_t count = 0;

    while (search_word_next(text, &word)) {
        count += strpbrk(word.folded, "0123456789") == NULL;
    }
    return count;
}

bool search_address_is(struct assay_bytes text)
{
    text = trimmed(text);
    for (size_t i = 0; i < text.len; i++) {
        if (text.data[i] <= ' ') {
            return false;
        }
    }
    if (skip_scheme(&text) || skip(&text, "www.")) {
        return text.len > 0;
    }
    /* example.org/post, but not 2.5/10. */
    const struct assay_bytes host = cut(&text, '/');
    return text.len > 0 && host.len > 3 &&
           memchr(host.data, '.', host.len - 2) != NULL && host.data[0] > '9' &&
           host.data[host.len - 1] >= 'a';
}

void search_address_key(struct assay_bytes url,
                        char key_out[SEARCH_ADDRESS_KEY_SIZE])
{
    struct address parts = parse(url);
    struct assay_hasher hasher;
    uint8_t hash[ASSAY_HASH_SIZE];
    uint8_t sum[ASSAY_HASH_SIZE] = {0};

    reduce_to_post(&parts);
    assay_hasher_init(&hasher);
    /* The parameters are added up, so that their order makes no difference. */
    while (parts.query.len > 0) {
        const struct assay_bytes pair = cut(&parts.query, '&');

        if (!is_tracking(pair)) {
            hash_part(&hasher, pair, false);
            assay_hasher_end(&hasher, hash);
            sodium_add(sum, hash, sizeof(sum));
        }
    }
    hash_part(&hasher, parts.host, true);
    hash_part(&hasher, parts.path, false);
    hash_part(&hasher, parts.fragment, false);
    assay_hasher_add(&hasher, (struct assay_bytes){sum, sizeof(sum)});
    assay_hasher_end(&hasher, hash);
    key_out[0] = '_';
    (void)sodium_bin2hex(key_out + 1, SEARCH_ADDRESS_KEY_SIZE - 1, hash,
                         (SEARCH_ADDRESS_KEY_SIZE - 2) / 2);
}

bool search_address_title(struct assay_bytes url, struct assay_buffer *out)
{
    const size_t start = out->len;
    struct assay_bytes path = parse(url).path;
    struct assay_bytes best = ASSAY_BYTES_NONE;
    size_t best_count = 2;

    while (path.len > 0) {
        struct assay_bytes part = cut(&path, '/');
        const struct assay_bytes name = cut(&part, '.');

        add_decoded(name, out);
        const size_t count = count_words(from(assay_buffer_bytes(out), start));
        out->len = start;
        if (count >= best_count && !is(name, "fact-check")) {
            best = name;
            best_count = count;
        }
    }
    add_decoded(best, out);
    return best.len > 0;
}
