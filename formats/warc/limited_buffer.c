/* SPDX-License-Identifier: Apache-2.0 */
#include "limited_buffer.h"

enum assay_err fmt_buffer_add(struct assay_buffer *buffer,
                              struct assay_bytes bytes, size_t max)
{
    if (bytes.len > max || buffer->len > max - bytes.len) {
        return ASSAY_E_LIMIT;
    }
    assay_buffer_add(buffer, bytes);
    return assay_buffer_err(buffer);
}
