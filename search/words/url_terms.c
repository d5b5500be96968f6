/* SPDX-License-Identifier: Apache-2.0 */
#include "url_terms.h"

#include "protocol/reading/ascii.h"
#include "store/url/compare.h"
#include "store/url/posts.h"
#include "words.h"

#include <sodium.h>

static struct assay_bytes trimmed(struct assay_bytes text)
{
    while (text.len > 0 && (text.data[0] <= ' ' || text.data[0] == '<')) {
        text = assay_ascii_slice(text, 1, text.len);
    }
    while (text.len > 0 &&
           (text.data[text.len - 1] <= ' ' || text.data[text.len - 1] == '>')) {
        text.len--;
    }
    return text;
}

static void add_decoded(struct assay_bytes part, struct assay_buffer *out)
{
    for (size_t pos = 0; pos < part.len;) {
        assay_buffer_add_byte(out, fmt_url_next_byte(part, &pos));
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
    if (fmt_url_begins(text, 0)) {
        return text.len > fmt_url_split(text).scheme.len;
    }
    if (fmt_url_skip(&text, "www.")) {
        return text.len > 0;
    }
    /* example.org/post, but not 2.5/10. */
    const struct assay_bytes host = fmt_url_cut(&text, "/");
    return text.len > 0 && host.len > 3 &&
           memchr(host.data, '.', host.len - 2) != NULL && host.data[0] > '9' &&
           host.data[host.len - 1] >= 'a';
}

static void write_key(struct assay_id key,
                      char key_out[SEARCH_ADDRESS_KEY_SIZE])
{
    key_out[0] = '_';
    (void)sodium_bin2hex(key_out + 1, SEARCH_ADDRESS_KEY_SIZE - 1, key.hash,
                         (SEARCH_ADDRESS_KEY_SIZE - 2) / 2);
}

void search_address_key(struct assay_bytes url,
                        char key_out[SEARCH_ADDRESS_KEY_SIZE])
{
    write_key(fmt_url_post_key(trimmed(url)), key_out);
}

bool search_address_thread_key(struct assay_bytes url,
                               char key_out[SEARCH_ADDRESS_KEY_SIZE])
{
    struct assay_id key;

    if (!fmt_url_thread_key(trimmed(url), &key)) {
        return false;
    }
    write_key(key, key_out);
    return true;
}

bool search_address_title(struct assay_bytes url, struct assay_buffer *out)
{
    const size_t start = out->len;
    struct assay_bytes copy;
    struct assay_bytes path = fmt_url_original(trimmed(url), &copy).path;
    struct assay_bytes best = ASSAY_BYTES_NONE;
    size_t best_count = 2;

    while (path.len > 0) {
        struct assay_bytes part = fmt_url_cut(&path, "/");
        const struct assay_bytes name = fmt_url_cut(&part, ".");

        add_decoded(name, out);
        const size_t count = count_words(
            assay_ascii_slice(assay_buffer_bytes(out), start, out->len));
        out->len = start;
        if (count >= best_count && !assay_ascii_is(name, "fact-check")) {
            best = name;
            best_count = count;
        }
    }
    add_decoded(best, out);
    return best.len > 0;
}
