/* SPDX-License-Identifier: Apache-2.0 */
#include "mime_encodings.h"

#include "ascii.h"
#include "charset.h"

static void decode_base64(struct assay_bytes text, struct assay_buffer *out)
{
    static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                 "abcdefghijklmnopqrstuvwxyz0123456789+/";
    uint32_t bits = 0;
    unsigned bit_count = 0;

    for (size_t pos = 0; pos < text.len && text.data[pos] != '='; pos++) {
        const char *digit = memchr(digits, text.data[pos], sizeof(digits) - 1);

        if (digit != NULL) {
            bits = bits << 6 | (uint32_t)(digit - digits);
            bit_count += 6;
        }
        if (bit_count >= 8) {
            bit_count -= 8;
            assay_buffer_add_byte(out, (uint8_t)(bits >> bit_count));
        }
    }
}

/* Decodes what follows an "=" at pos, and returns the position behind it. */
static size_t decode_escape(struct assay_bytes text, size_t pos,
                            struct assay_buffer *out)
{
    int high = assay_ascii_hex(assay_ascii_at(text, pos));
    int low = assay_ascii_hex(assay_ascii_at(text, pos + 1));
    size_t end = pos;

    if (high >= 0 && low >= 0) {
        assay_buffer_add_byte(out, (uint8_t)(high * 16 + low));
        return pos + 2;
    }
    while (assay_ascii_has(text, end, " ") ||
           assay_ascii_has(text, end, "\t")) {
        end++;
    }
    if (end == text.len || text.data[end] == '\r' || text.data[end] == '\n') {
        return end + (assay_ascii_has(text, end, "\r\n") ? 2 : 1);
    }
    assay_buffer_add_byte(out, '=');
    return pos;
}

static void decode_quoted(struct assay_bytes text, bool is_word,
                          struct assay_buffer *out)
{
    for (size_t pos = 0; pos < text.len;) {
        uint8_t byte = text.data[pos++];

        if (byte == '=') {
            pos = decode_escape(text, pos, out);
        } else {
            assay_buffer_add_byte(out, is_word && byte == '_' ? ' ' : byte);
        }
    }
}

/* Adds the bytes of an encoded word and returns their character set; NULL for
 * any other word. */
static const struct assay_charset *decode_word(struct assay_bytes word,
                                               struct assay_buffer *out)
{
    size_t mark = assay_ascii_until(word, 2, "?");
    size_t end = assay_ascii_until(word, mark + 3, "?");
    struct assay_bytes text = assay_ascii_slice(word, mark + 3, end);

    if (!assay_ascii_has(word, 0, "=?") || end + 2 != word.len ||
        !assay_ascii_has(word, end, "?=")) {
        return NULL;
    }
    if (assay_ascii_has(word, mark, "?b?")) {
        decode_base64(text, out);
    } else if (assay_ascii_has(word, mark, "?q?")) {
        decode_quoted(text, true, out);
    } else {
        return NULL;
    }
    return assay_charset_find(assay_ascii_slice(word, 2, mark));
}

void assay_mime_decode_body(struct assay_bytes encoding,
                            struct assay_bytes body, struct assay_buffer *out)
{
    if (assay_ascii_is(encoding, "base64")) {
        decode_base64(body, out);
    } else if (assay_ascii_is(encoding, "quoted-printable")) {
        decode_quoted(body, false, out);
    } else {
        assay_buffer_add(out, body);
    }
}

void assay_mime_decode_field(struct assay_bytes value, struct assay_buffer *out)
{
    struct assay_buffer bytes = {0};
    bool was_encoded = false;

    for (size_t pos = 0; pos < value.len;) {
        size_t end = assay_ascii_until(value, pos, " \t\n\f\r");
        struct assay_bytes word = assay_ascii_slice(value, pos, end);
        const struct assay_charset *charset = decode_word(word, &bytes);

        if (charset == NULL || !was_encoded) {
            assay_buffer_add_byte(out, ' ');
        }
        was_encoded = charset != NULL;
        (void)assay_charset_decode(
            charset, was_encoded ? assay_buffer_bytes(&bytes) : word, out);
        bytes.len = 0;
        pos = assay_ascii_skip_space(value, end);
    }
    assay_buffer_clear_for(&bytes, out);
}
