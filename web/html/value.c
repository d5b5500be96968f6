/* SPDX-License-Identifier: Apache-2.0 */
#include "value.h"

#include "formats/text/display.h"
#include "formats/url/clean.h"
#include "protocol/text.h"
#include "protocol/utf8.h"

#include <inttypes.h>
#include <stdio.h>

/* An excerpt ends at a space if one is this near to its limit. */
#define WORD_LEN_MAX 30

static void add(struct web_html *html, const char *text)
{
    assay_buffer_add(html->out, assay_bytes_of(text));
}

static struct assay_bytes part(struct assay_bytes text, size_t from, size_t to)
{
    return (struct assay_bytes){text.data + from, to - from};
}

static const char *const entities[0x7f] = {['&'] = "&amp;",
                                           ['<'] = "&lt;",
                                           ['>'] = "&gt;",
                                           ['"'] = "&quot;",
                                           ['\''] = "&#39;"};

/* What XML forbids, and what could make a text read as another. Joiners and
 * direction marks stay: Persian, Hindi and Hebrew need them. */
bool web_char_is_spelled_out(uint32_t c)
{
    return (c < ' ' && c != '\n' && c != '\t' && c != '\r') ||
           (c >= 0x7f && c <= 0x9f) || (c >= 0x2029 && c <= 0x202e) ||
           (c >= 0x2066 && c <= 0x2069) || c == 0xfffe || c == 0xffff;
}

static void write_char(struct web_html *html, uint32_t c)
{
    const char *entity = html->is_unescaped || c >= 0x7f ? NULL : entities[c];
    if (entity != NULL) {
        add(html, entity);
    } else if (web_char_is_spelled_out(c)) {
        char code[16];
        (void)snprintf(code, sizeof(code), "[U+%04" PRIX32 "]", c);
        add(html, code);
    } else {
        assay_buffer_add_char(html->out, c);
    }
}

/* Whether a byte is printable ASCII without an entity. */
static bool is_plain(uint8_t byte)
{
    return byte >= ' ' && byte < 0x7f && entities[byte] == NULL;
}

static void write_text(struct web_html *html, struct assay_bytes text)
{
    size_t at = 0;
    while (at < text.len) {
        size_t from = at;
        while (at < text.len && is_plain(text.data[at])) {
            at++;
        }
        assay_buffer_add(html->out, part(text, from, at));
        if (at < text.len) {
            write_char(html, assay_text_next(text, &at));
        }
    }
}

static void write_excerpt(struct web_html *html, struct assay_bytes text,
                          size_t len_max)
{
    if (text.len <= len_max) {
        write_text(html, text);
        return;
    }
    size_t end = len_max;
    while (end > 0 && text.data[end] != ' ' &&
           (len_max - end < WORD_LEN_MAX || assay_utf8_is_inside(text, end))) {
        end--;
    }
    write_text(html, part(text, 0, end));
    add(html, " …");
}

static struct assay_bytes message(const struct web_html *html, const char *key)
{
    return web_message_find(&html->language, assay_bytes_of(key));
}

static void write_number(struct web_html *html, const struct web_value *value)
{
    char digits[FMT_NUMBER_MAX];
    fmt_number(value->number, digits);
    for (const char *c = digits; *c != '\0'; c++) {
        if (*c != ',') {
            assay_buffer_add_byte(html->out, (uint8_t)*c);
        } else if (value->type == WEB_VALUE_COUNT) {
            write_text(html, message(html, "number.thousands"));
        }
    }
}

/* date is YYYY-MM or longer. */
static void write_month_or_day(struct web_html *html, struct assay_bytes date)
{
    char month[] = "month.00";
    memcpy(month + 6, date.data + 5, 2);
    struct assay_bytes pattern =
        message(html, date.len > 7 ? "date.day" : "date.month");
    while (pattern.len > 0) {
        struct assay_bytes name;
        write_text(html, web_pattern_next(&pattern, &name));
        if (assay_bytes_equal(name, assay_bytes_of("year"))) {
            write_text(html, part(date, 0, 4));
        } else if (assay_bytes_equal(name, assay_bytes_of("month"))) {
            write_text(html, message(html, month));
        } else if (name.len > 0 && date.len > 7) {
            write_text(html, part(date, date.data[8] == '0' ? 9 : 8, 10));
        }
    }
}

static void write_date(struct web_html *html, const struct web_value *value)
{
    char time[FMT_TIME_MAX];
    struct assay_bytes date = value->bytes;
    if (date.data == NULL) {
        date =
            assay_bytes_of(fmt_time_rfc3339(value->number, time) ? time : "?");
    }
    if (date.len > 4 && assay_text_is_date(date)) {
        write_month_or_day(html, date);
    } else {
        write_text(html, date);
    }
}

static void write_name(struct web_html *html, struct assay_bytes name)
{
    bool is_bare = html->is_in_tag || html->is_text_only || html->is_unescaped;
    add(html, is_bare ? "" : "<bdi>");
    write_text(html, name);
    add(html, is_bare ? "" : "</bdi>");
}

void web_value_write(struct web_html *html, const struct web_value *value)
{
    char id[ASSAY_ID_TEXT_MAX];
    switch (value->type) {
    case WEB_VALUE_TEXT:
        write_excerpt(html, value->bytes, (size_t)value->number);
        break;
    case WEB_VALUE_NAME:
        write_name(html, value->bytes);
        break;
    case WEB_VALUE_URL:
        write_text(html, assay_text_is_url(value->bytes) ? value->bytes
                                                         : assay_bytes_of("#"));
        break;
    case WEB_VALUE_QUERY:
        fmt_url_escape(value->bytes, "-.", html->out);
        break;
    case WEB_VALUE_COUNT:
    case WEB_VALUE_DIGITS:
        write_number(html, value);
        break;
    case WEB_VALUE_DATE:
        write_date(html, value);
        break;
    case WEB_VALUE_ID:
        assay_id_format((enum assay_id_type)value->number, value->bytes.data,
                        id);
        add(html, id);
        break;
    case WEB_VALUE_MESSAGE:
    case WEB_VALUE_END:
        break;
    }
}

struct assay_bytes web_pattern_next(struct assay_bytes *pattern,
                                    struct assay_bytes *name_out)
{
    struct assay_bytes all = *pattern;
    const uint8_t *end = all.data + all.len;
    const uint8_t *open = memchr(all.data, '{', all.len);
    const uint8_t *close =
        open == NULL ? NULL : memchr(open, '}', (size_t)(end - open));
    if (close == NULL) {
        *name_out = ASSAY_BYTES_NONE;
        pattern->len = 0;
        return all;
    }
    *name_out = (struct assay_bytes){open + 1, (size_t)(close - open - 1)};
    *pattern = part(all, (size_t)(close + 1 - all.data), all.len);
    return part(all, 0, (size_t)(open - all.data));
}
