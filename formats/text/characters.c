/* SPDX-License-Identifier: Apache-2.0 */
#include "characters.h"

#include "protocol/reading/ascii.h"
#include "protocol/text.h"

#include <unictype.h>

#define ASCII_END 0x80
#define ZERO_WIDTH_SPACE 0x200b
#define BYTE_ORDER_MARK 0xfeff

/* The fullwidth forms of "!" to "~". */
#define BLANK_LEN_MAX 3
#define FULLWIDTH_FIRST 0xff01
#define FULLWIDTH_LAST 0xff5e

static bool is_blank(uint32_t code_point)
{
    return uc_is_property_white_space(code_point) ||
           code_point == ZERO_WIDTH_SPACE || code_point == BYTE_ORDER_MARK;
}

static uint32_t narrow(uint32_t code_point)
{
    int digit = uc_decimal_value(code_point);

    if (digit >= 0) {
        return (uint32_t)('0' + digit);
    }
    if (code_point >= FULLWIDTH_FIRST && code_point <= FULLWIDTH_LAST) {
        return code_point - FULLWIDTH_FIRST + '!';
    }
    if (uc_is_property_dash(code_point)) {
        return '-';
    }
    return uc_is_property_white_space(code_point) ? ' ' : code_point;
}

/* The length of a blank at the end of a text; 0 if there is none. */
static size_t last_blank_len(struct assay_bytes text)
{
    for (size_t len = 1; len <= BLANK_LEN_MAX && len <= text.len; len++) {
        size_t pos = text.len - len;

        if (is_blank(assay_text_next(text, &pos)) && pos == text.len) {
            return len;
        }
    }
    return 0;
}

struct assay_bytes fmt_chars_trimmed(struct assay_bytes text)
{
    for (size_t len; (len = last_blank_len(text)) > 0;) {
        text.len -= len;
    }
    for (size_t len = 0; text.len > 0 && is_blank(assay_text_next(text, &len));
         len = 0) {
        text = (struct assay_bytes){text.data + len, text.len - len};
    }
    return text;
}

void fmt_chars_trim(char *text)
{
    struct assay_bytes kept = fmt_chars_trimmed(assay_bytes_of(text));

    memmove(text, kept.data, kept.len);
    text[kept.len] = '\0';
}

void fmt_chars_unify_lines(char *text)
{
    char *to = text;

    for (const char *from = text; *from != '\0'; from++) {
        if (from[0] != '\r' || from[1] != '\n') {
            *to++ = *from;
        }
    }
    *to = '\0';
    /* Word processors break a line with VT, and a page with FF. */
    fmt_chars_replace(text, "\r\v\f", '\n');
}

void fmt_chars_narrow(char *text)
{
    const struct assay_bytes typed = assay_bytes_of(text);
    size_t len = 0;

    for (size_t pos = 0; pos < typed.len;) {
        size_t start = pos;
        uint32_t code_point = narrow(assay_text_next(typed, &pos));

        if (code_point < ASCII_END) {
            text[len++] = (char)code_point;
        } else if (!assay_text_is_hidden(code_point)) {
            memmove(text + len, text + start, pos - start);
            len += pos - start;
        }
    }
    text[len] = '\0';
    fmt_chars_trim(text);
}

void fmt_chars_lower(char *text)
{
    for (; *text != '\0'; text++) {
        *text = (char)assay_ascii_lower(*text);
    }
}

void fmt_chars_replace(char *text, const char *from, char to)
{
    for (char *at = strpbrk(text, from); at != NULL;
         at = strpbrk(at + 1, from)) {
        *at = to;
    }
}

bool fmt_chars_number(struct assay_bytes text, size_t digits_max,
                      uint64_t *number_out)
{
    uint64_t number = 0;

    if (text.len == 0 || text.len > digits_max) {
        return false;
    }
    for (size_t i = 0; i < text.len; i++) {
        if (text.data[i] < '0' || text.data[i] > '9') {
            return false;
        }
        number = number * 10 + (uint64_t)(text.data[i] - '0');
    }
    *number_out = number;
    return true;
}

uint32_t fmt_chars_take_last(struct assay_bytes *text)
{
    const struct assay_bytes whole = *text;

    while (text->len > 0 && (text->data[--text->len] & 0xc0U) == 0x80) {
    }
    size_t pos = text->len;

    return whole.len > 0 ? assay_text_next(whole, &pos) : 0;
}

int32_t fmt_chars_hex(struct assay_bytes text, size_t pos, size_t count)
{
    const int64_t code_point_last = 0x10ffff;
    int64_t number = 0;

    for (size_t i = 0; number >= 0 && i < count; i++) {
        const int digit = assay_ascii_hex(assay_ascii_at(text, pos + i));

        number = digit < 0 ? -1 : number * 16 + digit;
    }
    return number <= code_point_last ? (int32_t)number : -1;
}
