/* SPDX-License-Identifier: Apache-2.0 */
#include "buffer.h"

#include <stdlib.h>

#define CAP_MIN 256

static bool reserve(struct assay_buffer *buffer, size_t more)
{
    if (buffer->has_failed || more > SIZE_MAX / 4 - buffer->len) {
        buffer->has_failed = true;
        return false;
    }
    if (buffer->len + more <= buffer->cap) {
        return true;
    }
    size_t cap = buffer->len + buffer->len / 2 + more + CAP_MIN;
    uint8_t *data = realloc(buffer->data, cap);
    if (data == NULL) {
        buffer->has_failed = true;
        return false;
    }
    buffer->data = data;
    buffer->cap = cap;
    return true;
}

void assay_buffer_add(struct assay_buffer *buffer, struct assay_bytes bytes)
{
    if (bytes.len > 0 && reserve(buffer, bytes.len)) {
        memcpy(buffer->data + buffer->len, bytes.data, bytes.len);
        buffer->len += bytes.len;
    }
}

void assay_buffer_add_byte(struct assay_buffer *buffer, uint8_t byte)
{
    if (reserve(buffer, 1)) {
        buffer->data[buffer->len++] = byte;
    }
}

void assay_buffer_add_char(struct assay_buffer *buffer, uint32_t code_point)
{
    static const uint8_t leads[] = {0x00, 0xc0, 0xe0, 0xf0};
    int more =
        (code_point >= 0x80) + (code_point >= 0x800) + (code_point >= 0x10000);

    assay_buffer_add_byte(buffer,
                          (uint8_t)(leads[more] | code_point >> (6 * more)));
    while (more-- > 0) {
        assay_buffer_add_byte(
            buffer, (uint8_t)(0x80 | (code_point >> (6 * more) & 0x3f)));
    }
}

struct assay_bytes assay_buffer_bytes(const struct assay_buffer *buffer)
{
    if (buffer->data == NULL) {
        return assay_bytes_of("");
    }
    return (struct assay_bytes){buffer->data, buffer->len};
}

enum assay_err assay_buffer_err(const struct assay_buffer *buffer)
{
    return buffer->has_failed ? ASSAY_E_NOMEM : ASSAY_OK;
}

void assay_buffer_clear(struct assay_buffer *buffer)
{
    free(buffer->data);
    *buffer = (struct assay_buffer){0};
}

void assay_buffer_clear_for(struct assay_buffer *buffer,
                            struct assay_buffer *result)
{
    result->has_failed = result->has_failed || buffer->has_failed;
    assay_buffer_clear(buffer);
}
