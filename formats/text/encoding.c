/* SPDX-License-Identifier: Apache-2.0 */
#include "encoding.h"

#include "protocol/reading/ascii.h"

#include <unistr.h>

#define ASCII_END 0x80
#define LONG_LEAD 0xe0
#define SAMPLE_LEN 200

/* In no code page do as many letters look like UTF-8 for each that doesn't. */
#define WHOLE_PER_DAMAGED 3

/* DOS programs end a file with Ctrl-Z. */
#define END_OF_FILE 0x1a

static const struct assay_charset *utf8()
{
    return assay_charset_find(assay_bytes_of("utf-8"));
}

static bool is_mostly_utf8(struct assay_bytes bytes)
{
    size_t whole = 0;
    size_t damaged = 0;

    for (size_t pos = 0; pos < bytes.len;) {
        const int len = u8_mblen(bytes.data + pos, bytes.len - pos);

        whole += len > 1;
        damaged += len < 0;
        pos += len > 0 ? (size_t)len : 1;
    }
    return whole > WHOLE_PER_DAMAGED * damaged;
}

static size_t variety_of(struct assay_bytes bytes)
{
    bool is_seen[UINT8_MAX + 1] = {};
    size_t count = 0;

    for (size_t i = 0; i < bytes.len; i++) {
        count += bytes.data[i] >= ASCII_END && !is_seen[bytes.data[i]];
        is_seen[bytes.data[i]] = true;
    }
    return count;
}

/* Whether the bytes are also whole characters of several bytes in the encoding.
 * A few words in GBK can be UTF-8 by chance, but hardly with a character of
 * three bytes, which Chinese, Japanese and Korean have in UTF-8. */
static bool may_be_in(const struct assay_charset *named,
                      struct assay_bytes bytes)
{
    struct assay_buffer decoded = {};
    bool has_long = false;

    for (size_t i = 0; i < bytes.len; i++) {
        has_long |= bytes.data[i] >= LONG_LEAD;
    }
    if (named == utf8() || variety_of(bytes) == 0 ||
        (has_long && assay_charset_is_utf8(bytes))) {
        return false;
    }
    (void)assay_charset_decode(named, bytes, &decoded);
    const struct assay_bytes text = assay_buffer_bytes(&decoded);
    const bool may = !assay_ascii_contains(text, "\ufffd") &&
                     u8_mbsnlen(text.data, text.len) < bytes.len;

    assay_buffer_clear(&decoded);
    return may;
}

static size_t line_at(struct assay_bytes text, size_t pos)
{
    size_t line = 1;

    for (size_t i = 0; i < pos; i++) {
        line += text.data[i] == '\n' ? 1U : 0U;
    }
    return line;
}

/* Whether nothing was lost when bytes became text. */
static bool is_whole(struct assay_bytes bytes, struct assay_bytes text,
                     const struct assay_charset *used,
                     struct fmt_remark *remark)
{
    if (memchr(text.data, 0, text.len) != nullptr) {
        return fmt_remark_set(remark, "has a zero byte, so it is not plain "
                                      "text, or it is UTF-16 without a "
                                      "byte-order mark. Save it as UTF-8.");
    }
    if (used == utf8() && assay_charset_is_utf8(bytes)) {
        return true;
    }
    const size_t lost = assay_ascii_find(text, 0, "\xef\xbf\xbd");

    return lost == text.len ||
           fmt_remark_set(remark,
                          "is not valid %s in line %zu. Save it as UTF-8.",
                          used == utf8() ? "UTF-8" : assay_charset_name(used),
                          line_at(text, lost));
}

bool fmt_encoding_has_mark(struct assay_bytes bytes)
{
    return assay_ascii_has(bytes, 0, "\xef\xbb\xbf") ||
           assay_ascii_has(bytes, 0, "\xff\xfe") ||
           assay_ascii_has(bytes, 0, "\xfe\xff");
}

bool fmt_encoding_needs_name(struct assay_bytes bytes)
{
    if (bytes.len == 0 || fmt_encoding_has_mark(bytes)) {
        return false;
    }
    /* UTF-16 and ISO-2022-JP can be valid UTF-8, too. */
    return memchr(bytes.data, 0, bytes.len) != nullptr ||
           assay_ascii_contains(bytes, "\x1b$") ||
           (!assay_charset_is_utf8(bytes) && !is_mostly_utf8(bytes));
}

enum assay_err fmt_encoding_decode(struct assay_bytes bytes,
                                   const struct assay_charset *named,
                                   char **text_out, struct fmt_remark *remark)
{
    const bool needs_name = named != nullptr && fmt_encoding_needs_name(bytes);
    const bool fits_name = named != nullptr && !needs_name &&
                           !fmt_encoding_has_mark(bytes) &&
                           may_be_in(named, bytes);
    struct assay_buffer buffer = {0};

    if (fits_name && assay_charset_is_utf8(bytes)) {
        (void)fmt_remark_set(
            remark,
            "may be %s or UTF-8. Save it as UTF-8 with a byte-order mark, "
            "which Excel calls \"CSV UTF-8\".",
            assay_charset_name(named));
        return ASSAY_E_MALFORMED;
    }
    const struct assay_charset *used = assay_charset_decode(
        needs_name || fits_name ? named : utf8(), bytes, &buffer);

    if (buffer.len > 0 && buffer.data[buffer.len - 1] == END_OF_FILE) {
        buffer.len--;
    }
    const bool is_text =
        is_whole(bytes, assay_buffer_bytes(&buffer), used, remark);
    assay_buffer_add_byte(&buffer, 0);
    enum assay_err err = assay_buffer_err(&buffer);
    if (err != ASSAY_OK || !is_text) {
        assay_buffer_clear(&buffer);
        return err != ASSAY_OK ? err : ASSAY_E_MALFORMED;
    }
    *text_out = (char *)buffer.data;
    return ASSAY_OK;
}

struct assay_bytes fmt_encoding_sample(struct assay_bytes bytes)
{
    struct assay_bytes best = ASSAY_BYTES_NONE;
    size_t most = 0;

    while (bytes.len > 0) {
        const size_t end = assay_ascii_until(bytes, SAMPLE_LEN, " ,\"\t\r\n");
        const struct assay_bytes part = assay_ascii_slice(bytes, 0, end);
        const struct assay_bytes line =
            assay_ascii_slice(part, 0, assay_ascii_until(part, 0, "\r\n"));
        const size_t variety = variety_of(line);

        if (variety > most) {
            best = assay_ascii_slice(line, 0, (size_t)2 * SAMPLE_LEN);
            most = variety;
        }
        bytes = assay_ascii_slice(bytes, line.len + 1, bytes.len);
    }
    return best;
}
