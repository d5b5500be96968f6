/* SPDX-License-Identifier: Apache-2.0 */
#include "url_terms.h"

#include "protocol/hash.h"
#include "protocol/reading/ascii.h"
#include "store/inputs.h"
#include "store/url/compare.h"
#include "store/url/doi.h"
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
        assay_buffer_add_byte(out, store_url_next_byte(part, &pos));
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
    if (store_url_begins(text, 0)) {
        return text.len > store_url_split(text).scheme.len;
    }
    if (store_url_skip(&text, "www.")) {
        return text.len > 0;
    }
    /* example.org/post, but not 2.5/10. */
    const struct assay_bytes host = store_url_cut(&text, "/");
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
    write_key(store_url_post_key(trimmed(url)), key_out);
}

bool search_address_thread_key(struct assay_bytes url,
                               char key_out[SEARCH_ADDRESS_KEY_SIZE])
{
    struct assay_id key;

    if (!store_url_thread_key(trimmed(url), &key)) {
        return false;
    }
    write_key(key, key_out);
    return true;
}

/* A DOI has a slash and a site has none, so the two never share a key. */
void search_address_site_key(struct assay_bytes site,
                             char key_out[SEARCH_ADDRESS_KEY_SIZE])
{
    struct assay_hasher hasher;
    struct assay_id key;

    assay_hasher_init(&hasher);
    for (size_t i = 0; i < site.len; i++) {
        const uint8_t byte = (uint8_t)assay_ascii_lower(site.data[i]);

        assay_hasher_add(&hasher, (struct assay_bytes){&byte, 1});
    }
    assay_hasher_end(&hasher, key.hash);
    write_key(key, key_out);
}

bool search_address_doi_key(struct assay_bytes text,
                            char key_out[SEARCH_ADDRESS_KEY_SIZE])
{
    struct assay_id key;

    if (!store_url_doi_key(trimmed(text), &key)) {
        return false;
    }
    write_key(key, key_out);
    return true;
}

static void add_word(struct assay_buffer *out, const char *key)
{
    assay_buffer_add_byte(out, ' ');
    assay_buffer_add(out, assay_bytes_of(key));
}

void search_address_add_wider(struct assay_bytes url, struct assay_buffer *out)
{
    struct assay_bytes site = store_url_plain_site(url);
    char key[SEARCH_ADDRESS_KEY_SIZE];

    if (search_address_doi_key(url, key)) {
        add_word(out, key);
    }
    do {
        search_address_site_key(site, key);
        add_word(out, key);
        (void)store_url_cut(&site, ".");
    } while (assay_ascii_until(site, 0, ".") < site.len);
}

uint32_t search_address_input(const char key[SEARCH_ADDRESS_KEY_SIZE])
{
    return store_input_of_key('_', assay_bytes_of(key));
}

bool search_address_title(struct assay_bytes url, struct assay_buffer *out)
{
    const size_t start = out->len;
    struct assay_bytes copy;
    struct assay_bytes path = store_url_original(trimmed(url), &copy).path;
    struct assay_bytes best = ASSAY_BYTES_NONE;
    size_t best_count = 2;

    while (path.len > 0) {
        struct assay_bytes part = store_url_cut(&path, "/");
        const struct assay_bytes name = store_url_cut(&part, ".");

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
