/* SPDX-License-Identifier: Apache-2.0 */
#include "message.h"

#include "protocol/utf8.h"

#include <stdio.h>

void system_message_format(char *out, size_t size, const char *format,
                           va_list values)
{
    const int len = vsnprintf(out, size, format, values);

    if (len > 0 && (size_t)len >= size) {
        const struct assay_bytes kept = {(const uint8_t *)out, size - 1};

        /* The last character may be cut, so it goes. */
        out[assay_utf8_prefix(kept, kept.len - 1).len] = '\0';
    }
}
