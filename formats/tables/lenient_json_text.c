/* SPDX-License-Identifier: Apache-2.0 */
#include "lenient_json_text.h"

#include "../text/characters.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/references.h"

#define REPLACEMENT 0xfffd
#define UNIT_LEN 6 /* Of an escape with four digits. */

/* The first quotation mark after pos that is not escaped; else the end. */
static size_t next_mark(struct assay_bytes json, size_t pos)
{
    for (pos++; pos < json.len && json.data[pos] != '"'; pos++) {
        pos += json.data[pos] == '\\';
    }
    return pos < json.len ? pos : json.len;
}

static size_t next_token(struct assay_bytes json, size_t pos)
{
    return pos < json.len ? assay_ascii_skip_space(json, pos + 1) : json.len;
}

static bool begins_key(struct assay_bytes json, size_t pos)
{
    return assay_ascii_at(json, pos) == '"' &&
           assay_ascii_at(json, next_token(json, next_mark(json, pos))) == ':';
}

/* Whether the JSON can go on at pos, behind a value. */
static bool follows_value(struct assay_bytes json, size_t pos, bool is_in_list)
{
    if (assay_ascii_at(json, pos) == ',') {
        pos = next_token(json, pos);
        if (is_in_list ||
            fmt_chars_is_one_of(assay_ascii_at(json, pos), "{,")) {
            return true;
        }
    }
    return pos == json.len || fmt_chars_is_one_of(json.data[pos], "}]") ||
           assay_ascii_has(json, pos, "//") ||
           assay_ascii_has(json, pos, "/*") || begins_key(json, pos);
}

/* Finds the end of the string that opens at begin. */
static enum fmt_lenient_json_role
find_end(struct assay_bytes json, size_t begin, bool is_in_list, size_t *end)
{
    for (size_t last = begin;; last = *end) {
        *end = next_mark(json, last);
        const size_t next = next_token(json, *end);
        const bool has_colon = assay_ascii_at(json, next) == ':';

        if (has_colon && last == begin) {
            return FMT_LENIENT_JSON_KEY;
        }
        if (has_colon &&
            fmt_chars_is_one_of(assay_ascii_at(json, next_token(json, next)),
                                "\"{[")) {
            /* The string has run into the next key. */
            for (*end = last;
                 fmt_chars_is_one_of(json.data[*end - 1], "{}[], \t\r\n");) {
                --*end;
            }
            return FMT_LENIENT_JSON_UNCLOSED;
        }
        if (follows_value(json, next, is_in_list)) {
            return *end < json.len ? FMT_LENIENT_JSON_VALUE
                                   : FMT_LENIENT_JSON_UNCLOSED;
        }
    }
}

/* The number in an escape with four digits; -1 if there is no such escape. */
static int32_t unit_at(struct assay_bytes raw, size_t pos)
{
    return assay_ascii_has(raw, pos, "\\u")
               ? fmt_chars_hex(raw, pos + 2, UNIT_LEN - 2)
               : -1;
}

size_t fmt_json_escape_read(struct assay_bytes raw, size_t pos,
                            uint32_t *character_out)
{
    static const char letters[] = "\"'\\/bfnrt";
    static const char meanings[] = "\"'\\/\b\f\n\r\t";
    const int letter = assay_ascii_at(raw, pos + 1);

    if (fmt_chars_is_one_of(letter, letters)) {
        *character_out = (uint8_t)meanings[strchr(letters, letter) - letters];
        return 2;
    }
    const int32_t unit = unit_at(raw, pos);
    if (unit < 0xd800 || unit >= 0xe000) {
        *character_out = (uint32_t)unit;
        return unit < 0 ? 0 : UNIT_LEN;
    }
    const int32_t low = unit_at(raw, pos + UNIT_LEN);
    if (unit >= 0xdc00 || low < 0xdc00 || low >= 0xe000) {
        *character_out = REPLACEMENT;
        return UNIT_LEN;
    }
    *character_out =
        (uint32_t)(0x10000 + (unit - 0xd800) * 0x400 + low - 0xdc00);
    return 2 * UNIT_LEN;
}

size_t fmt_lenient_json_escape(struct assay_bytes raw, size_t pos,
                               struct assay_buffer *text)
{
    uint32_t character = 0;
    const size_t len = fmt_json_escape_read(raw, pos, &character);

    if (len == 0) {
        assay_buffer_add_byte(text, '\\');
        return pos + 1;
    }
    assay_buffer_add_char(text, character != 0 ? character : ' ');
    return pos + len;
}

/* Only a reference with its semicolon counts: "&reg_id=1" is in an address. */
static size_t add_reference(struct assay_bytes raw, size_t pos,
                            struct assay_buffer *text)
{
    const size_t len = text->len;
    const size_t end = assay_reference_read(raw, pos, true, text);

    if (raw.data[end - 1] == ';') {
        return end;
    }
    text->len = len;
    assay_buffer_add_byte(text, '&');
    return pos + 1;
}

static void decode(struct assay_bytes raw, struct assay_buffer *text)
{
    for (size_t pos = 0; pos < raw.len;) {
        size_t end = pos;

        while (end < raw.len && raw.data[end] != '\\' && raw.data[end] != '&') {
            end++;
        }
        assay_buffer_add(text, assay_ascii_slice(raw, pos, end));
        if (end == raw.len) {
            break;
        }
        pos = raw.data[end] == '&' ? add_reference(raw, end, text)
                                   : fmt_lenient_json_escape(raw, end, text);
    }
}

enum fmt_lenient_json_role fmt_lenient_json_text(struct assay_bytes json,
                                                 size_t *pos, bool is_in_list,
                                                 struct assay_buffer *text)
{
    size_t end = 0;
    const enum fmt_lenient_json_role role =
        find_end(json, *pos, is_in_list, &end);

    decode(assay_ascii_slice(json, *pos + 1, end), text);
    *pos = role == FMT_LENIENT_JSON_UNCLOSED ? end : end + 1;
    return role;
}
