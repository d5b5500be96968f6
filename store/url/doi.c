/* SPDX-License-Identifier: Apache-2.0 */
#include "doi.h"

#include "posts.h"
#include "protocol/hash.h"
#include "protocol/limits.h"
#include "protocol/reading/ascii.h"
#include "split.h"

#include <ctype.h>

/* Of the number that names the publisher. */
static constexpr size_t REGISTRANT_MIN = 4;

static bool follows(struct assay_bytes text, size_t pos, const char *words)
{
    return pos >= strlen(words) &&
           assay_ascii_has(text, pos - strlen(words), words);
}

/* A search for a DOI, as in "?q=10.1000/x", is not the study. */
static bool begins_at(struct assay_bytes text, size_t pos)
{
    size_t end = pos + strlen("10.");

    if (!assay_ascii_has(text, pos, "10.") ||
        (pos > 0 && strchr("/=: ", text.data[pos - 1]) == nullptr) ||
        follows(text, pos, "q=") || follows(text, pos, "query=") ||
        follows(text, pos, "term=")) {
        return false;
    }
    while (end < text.len && text.data[end] >= '0' && text.data[end] <= '9') {
        end++;
    }
    return end >= pos + strlen("10.") + REGISTRANT_MIN &&
           assay_ascii_at(text, end) == '/' && end + 1 < text.len;
}

static struct assay_bytes without_view(struct assay_bytes doi)
{
    static const char *const views[] = {
        "/",     ".pdf",      "/pdf",      "/epdf", "/full",
        ".full", "/fulltext", "/abstract", "/meta", "/html"};

    for (size_t i = 0; i < sizeof(views) / sizeof(*views); i++) {
        const size_t len = strlen(views[i]);

        if (doi.len > len && assay_ascii_has(doi, doi.len - len, views[i])) {
            doi.len -= len;
        }
    }
    return doi;
}

/* bioRxiv and medRxiv put a version behind the DOI, as in "927871v2.full". */
static struct assay_bytes without_version(struct assay_bytes doi)
{
    if (assay_ascii_has(doi, 0, "10.1101/") ||
        assay_ascii_has(doi, 0, "10.64898/")) {
        for (size_t pos = 1; pos + 1 < doi.len; pos++) {
            if (doi.data[pos] == 'v' && isdigit(doi.data[pos - 1]) &&
                isdigit(doi.data[pos + 1])) {
                return assay_ascii_slice(doi, 0, pos);
            }
        }
    }
    return doi;
}

static struct assay_bytes find_doi(struct assay_bytes text,
                                   uint8_t copy[ASSAY_URL_MAX])
{
    struct assay_bytes plain = {copy, 0};

    for (size_t pos = 0; pos < text.len && plain.len < ASSAY_URL_MAX;) {
        copy[plain.len++] =
            (uint8_t)assay_ascii_lower(store_url_next_byte(text, &pos));
    }
    for (size_t pos = 0; pos < plain.len; pos++) {
        if (copy[pos] == '1' && begins_at(plain, pos)) {
            return without_view(without_version(assay_ascii_slice(
                plain, pos, assay_ascii_until(plain, pos, "?&#"))));
        }
    }
    return ASSAY_BYTES_NONE;
}

bool store_url_doi_key(struct assay_bytes text, struct assay_id *key_out)
{
    uint8_t copy[ASSAY_URL_MAX];
    const struct assay_bytes doi = find_doi(text, copy);
    struct assay_hasher hasher;

    if (doi.len > 0) {
        assay_hasher_init(&hasher);
        assay_hasher_add(&hasher, doi);
        assay_hasher_end(&hasher, key_out->hash);
    }
    return doi.len > 0;
}

struct assay_id store_url_page_key(struct assay_bytes text)
{
    struct assay_id key;

    return store_url_doi_key(text, &key) ? key : store_url_post_key(text);
}
