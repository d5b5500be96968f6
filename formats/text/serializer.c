/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A number is written with seven bits in each byte. A text is written as its
 * length plus one, then its bytes, then a zero byte. A missing text is written
 * as the number 0.
 */
#include "serializer.h"

#include "protocol/reading/ascii.h"
#include "protocol/reading/charset.h"

static void write_number(struct assay_buffer *out, uint64_t number)
{
    for (; number >= 0x80; number >>= 7) {
        assay_buffer_add_byte(out, (uint8_t)(number | 0x80U));
    }
    assay_buffer_add_byte(out, (uint8_t)number);
}

static uint64_t read_number(struct fmt_serializer *serializer)
{
    uint64_t number = 0;

    for (unsigned shift = 0; shift < 64 && serializer->rest.len > 0;
         shift += 7) {
        const uint8_t byte = *serializer->rest.data++;

        serializer->rest.len--;
        number |= (uint64_t)(byte & 0x7fU) << shift;
        if (byte < 0x80) {
            return number;
        }
    }
    serializer->has_failed = true;
    return 0;
}

static struct assay_bytes read_text(struct fmt_serializer *serializer)
{
    const uint64_t size = read_number(serializer);
    const struct assay_bytes text = {serializer->rest.data, size - 1};

    if (size == 0) {
        return ASSAY_BYTES_NONE;
    }
    if (size > serializer->rest.len || text.data[text.len] != '\0' ||
        !assay_charset_is_utf8(text)) {
        serializer->has_failed = true;
        return ASSAY_BYTES_NONE;
    }
    serializer->rest =
        assay_ascii_slice(serializer->rest, size, serializer->rest.len);
    return text;
}

uint64_t fmt_serializer_number(struct fmt_serializer *serializer,
                               uint64_t number)
{
    if (serializer->out == NULL) {
        return read_number(serializer);
    }
    write_number(serializer->out, number);
    return number;
}

struct assay_bytes fmt_serializer_text(struct fmt_serializer *serializer,
                                       struct assay_bytes text)
{
    if (serializer->out == NULL) {
        return read_text(serializer);
    }
    write_number(serializer->out, text.data == NULL ? 0 : text.len + 1);
    if (text.data != NULL) {
        assay_buffer_add(serializer->out, text);
        assay_buffer_add_byte(serializer->out, 0);
    }
    return text;
}

const char *fmt_serializer_string(struct fmt_serializer *serializer,
                                  const char *string)
{
    return (const char *)fmt_serializer_text(serializer, assay_bytes_of(string))
        .data;
}

bool fmt_serializer_flag(struct fmt_serializer *serializer, bool flag)
{
    return fmt_serializer_number(serializer, flag) != 0;
}
