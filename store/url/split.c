/* SPDX-License-Identifier: Apache-2.0 */
#include "split.h"

#include "protocol/reading/ascii.h"

struct store_url store_url_split(struct assay_bytes text)
{
    text = text.data != NULL ? text : assay_bytes_of("");
    const size_t user =
        store_url_begins(text, 0) ? assay_ascii_until(text, 0, "/") + 2 : 0;
    const size_t end = assay_ascii_until(text, user, "/?#");
    size_t host = end;

    while (host > user && text.data[host - 1] != '@') {
        host--;
    }
    struct store_url url = {.scheme = assay_ascii_slice(text, 0, user),
                            .user = assay_ascii_slice(text, user, host),
                            .host = assay_ascii_slice(text, host, end),
                            .rest = assay_ascii_slice(text, end, text.len)};
    url.fragment = url.rest;
    url.query = store_url_cut(&url.fragment, "#");
    url.path = store_url_cut(&url.query, "?");
    (void)store_url_skip(&url.path, "/");
    return url;
}

bool store_url_begins(struct assay_bytes text, size_t pos)
{
    return assay_ascii_has(text, pos, "http://") ||
           assay_ascii_has(text, pos, "https://");
}

struct assay_bytes store_url_host(struct assay_bytes text)
{
    const struct store_url url = store_url_split(text);

    return url.scheme.len > 0 && url.user.len == 0 ? url.host
                                                   : ASSAY_BYTES_NONE;
}

struct assay_bytes store_url_site(struct assay_bytes text)
{
    struct assay_bytes host = store_url_split(text).host;

    (void)store_url_skip(&host, "www.");
    return host;
}

struct assay_bytes store_url_cut(struct assay_bytes *part, const char *marks)
{
    const struct assay_bytes head = {part->data,
                                     assay_ascii_until(*part, 0, marks)};

    *part = assay_ascii_slice(*part, head.len + 1, part->len);
    return head;
}

bool store_url_skip(struct assay_bytes *part, const char *start)
{
    const bool has_start = assay_ascii_has(*part, 0, start);

    *part = assay_ascii_slice(*part, has_start ? strlen(start) : 0, part->len);
    return has_start;
}

uint8_t store_url_next_byte(struct assay_bytes part, size_t *pos)
{
    const uint8_t byte = part.data[(*pos)++];
    const int high =
        byte == '%' ? assay_ascii_hex(assay_ascii_at(part, *pos)) : -1;
    const int low =
        high >= 0 ? assay_ascii_hex(assay_ascii_at(part, *pos + 1)) : -1;

    *pos += low >= 0 ? 2 : 0;
    return low >= 0 ? (uint8_t)(high * 16 + low) : byte;
}
