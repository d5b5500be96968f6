/* SPDX-License-Identifier: Apache-2.0 */
#include "http_exchange.h"

#include "../text/characters.h"
#include "../url/clean.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/headers.h"
#include "store/url/senders.h"

#include <ctype.h>
#include <stdlib.h>

/* Sums of such numbers still fit into 64 bits. */
#define DIGITS_MAX 18

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define IPV4_DOTS 3
#define IPV6_COLONS 7

/* Fields that are not kept. The transfer coding is taken off the body. */
static const char *const dropped[] = {
    "authorization", "cookie",      "cookie2",           "proxy-authorization",
    "set-cookie",    "set-cookie2", "transfer-encoding",
};

/* Fields that stay whatever numbers they have, as in "Chrome/120.0.0.0". */
static const char *const needed[] = {
    "content-type", "etag", "host", "location", "server", "user-agent",
};

void fmt_exchange_clear(struct fmt_exchange *exchange)
{
    assay_buffer_clear(&exchange->url);
    assay_buffer_clear(&exchange->sender);
    assay_buffer_clear(&exchange->request);
    assay_buffer_clear(&exchange->head);
    assay_buffer_clear(&exchange->body);
    memset(exchange, 0, sizeof(*exchange));
}

enum assay_err fmt_exchange_set_url(struct fmt_exchange *exchange,
                                    struct assay_bytes text,
                                    bool keeps_fragment)
{
    struct assay_buffer *url = &exchange->url;
    const enum assay_err err = fmt_url_encode(text, keeps_fragment, url);

    exchange->sender.len = 0;
    if (err != ASSAY_OK) {
        return err;
    }
    url->len = store_sender_drop(assay_buffer_bytes(url), (char *)url->data,
                                 &exchange->sender)
                   .len;
    return assay_buffer_err(&exchange->sender);
}

/* The line at *pos with its end; moves *pos behind it. */
static struct assay_bytes next_line(struct assay_bytes head, size_t *pos)
{
    const uint8_t *from = head.data + *pos;
    const uint8_t *end = memchr(from, '\n', head.len - *pos);
    size_t len = end == NULL ? head.len - *pos : (size_t)(end - from) + 1;

    *pos += len;
    return (struct assay_bytes){from, len};
}

/* Whether a line is the field of that name. */
static bool is_field(struct assay_bytes line, const char *name)
{
    size_t len = strlen(name);

    if (!assay_ascii_has(line, 0, name)) {
        return false;
    }
    /* Some servers put a blank before the colon. */
    while (len < line.len && assay_ascii_is_space(line.data[len])) {
        len++;
    }
    return len < line.len && line.data[len] == ':';
}

bool fmt_http_is(struct assay_bytes value, const char *word)
{
    return assay_ascii_is(assay_header_essence(value), word);
}

bool fmt_http_is_html(struct assay_bytes type)
{
    return fmt_http_is(type, "text/html") ||
           fmt_http_is(type, "application/xhtml+xml");
}

static bool is_line_end(struct assay_bytes line)
{
    return assay_ascii_has(line, 0, "\r\n") || assay_ascii_has(line, 0, "\n");
}

size_t fmt_http_head_len(struct assay_bytes message)
{
    size_t pos = 0;

    if (message.len > FMT_HTTP_HEAD_MAX) {
        message.len = FMT_HTTP_HEAD_MAX;
    }
    while (pos < message.len) {
        if (is_line_end(next_line(message, &pos))) {
            return pos;
        }
    }
    return 0;
}

static bool read_chunk_size(struct assay_bytes line, uint64_t *size_out)
{
    char digits[17] = "";
    size_t len = 0;

    for (;
         len < line.len && len + 1 < sizeof(digits) && isxdigit(line.data[len]);
         len++) {
        digits[len] = (char)line.data[len];
    }
    struct assay_bytes rest =
        assay_ascii_trim((struct assay_bytes){line.data + len, line.len - len});
    *size_out = strtoull(digits, NULL, 16);
    return len > 0 && len < line.len && (rest.len == 0 || rest.data[0] == ';');
}

enum assay_err fmt_http_unchunk(struct assay_bytes body,
                                struct assay_buffer *out)
{
    enum assay_err broken = ASSAY_E_MALFORMED;
    uint64_t size = 0;
    size_t pos = 0;

    while (pos < body.len && read_chunk_size(next_line(body, &pos), &size)) {
        if (size == 0) {
            return ASSAY_OK;
        }
        broken = ASSAY_E_TRUNCATED;
        if (size >= body.len - pos) {
            break;
        }
        enum assay_err err = fmt_buffer_add(
            out, (struct assay_bytes){body.data + pos, (size_t)size}, SIZE_MAX);
        if (err != ASSAY_OK) {
            return err;
        }
        pos += (size_t)size;
        if (!is_line_end(next_line(body, &pos))) {
            break;
        }
    }
    return broken;
}

bool fmt_http_number(struct assay_bytes value, uint64_t *number_out)
{
    return fmt_chars_number(value, DIGITS_MAX, number_out);
}

bool fmt_http_is_whole(unsigned status)
{
    /* 204 and 205 have no document, and 206 has only a part. */
    return status >= 200 && status <= 203;
}

unsigned fmt_http_status(struct assay_bytes head)
{
    const uint8_t *blank =
        head.len < 5 || memcmp(head.data, "HTTP/", 5) != 0
            ? NULL
            : memchr(head.data, ' ', head.len < 16 ? head.len : 16);
    unsigned status = 0;

    if (blank == NULL || (size_t)(head.data + head.len - blank) < 4) {
        return 0;
    }
    for (size_t index = 1; index <= 3; index++) {
        if (blank[index] < '0' || blank[index] > '9') {
            return 0;
        }
        status = status * 10 + (unsigned)(blank[index] - '0');
    }
    return status;
}

struct assay_bytes fmt_http_field(struct assay_bytes head, const char *name)
{
    size_t pos = 0;

    while (pos < head.len) {
        struct assay_bytes line = next_line(head, &pos);

        if (is_field(line, name)) {
            const uint8_t *colon = memchr(line.data, ':', line.len);
            size_t skipped = (size_t)(colon - line.data) + 1;

            return assay_ascii_trim(
                (struct assay_bytes){line.data + skipped, line.len - skipped});
        }
    }
    return ASSAY_BYTES_NONE;
}

static bool is_among(struct assay_bytes field, const char *const *names,
                     size_t count)
{
    for (size_t index = 0; index < count; index++) {
        if (is_field(field, names[index])) {
            return true;
        }
    }
    return false;
}

/* Goes by the look of it: three dots between digits, seven colons, or two
 * colons in a row. The host of a link is a server's, and doesn't count. */
static bool has_ip_address(struct assay_bytes value)
{
    size_t dots = 0;
    size_t colons = 0;

    for (size_t pos = 0; pos < value.len; pos++) {
        const int byte = value.data[pos];
        const int next = assay_ascii_at(value, pos + 1);

        if (assay_ascii_has(value, pos, "://")) {
            pos = assay_ascii_until(value, pos + strlen("://"), "/?;, \r\n");
            dots = colons = 0;
        } else if (byte == '.' && isdigit(next)) {
            dots++;
        } else if (byte == ':') {
            colons += next == ':' ? IPV6_COLONS : 1;
        } else if (!isxdigit(byte)) {
            dots = colons = 0;
        }
        if (dots >= IPV4_DOTS || colons >= IPV6_COLONS) {
            return true;
        }
    }
    return false;
}

/* A line that begins with a blank goes on with the field before. */
static struct assay_bytes next_field(struct assay_bytes head, size_t *pos)
{
    const size_t begin = *pos;

    do {
        (void)next_line(head, pos);
    } while (assay_ascii_at(head, *pos) == ' ' ||
             assay_ascii_at(head, *pos) == '\t');
    return assay_ascii_slice(head, begin, *pos);
}

void fmt_http_clean(struct assay_buffer *head)
{
    const struct assay_bytes lines = assay_buffer_bytes(head);
    size_t pos = 0;
    size_t kept = 0;

    while (pos < lines.len) {
        const bool is_first = pos == 0;
        const struct assay_bytes field = next_field(lines, &pos);

        if (!is_among(field, dropped, COUNT(dropped)) &&
            (is_first || is_among(field, needed, COUNT(needed)) ||
             !has_ip_address(field))) {
            memmove(head->data + kept, field.data, field.len);
            kept += field.len;
        }
    }
    head->len = kept;
}
