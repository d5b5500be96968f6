/* SPDX-License-Identifier: Apache-2.0 */
/*
 * utf8.h - cuts text between its characters. Not installed.
 */
#ifndef ASSAY_PROTOCOL_UTF8_H
#define ASSAY_PROTOCOL_UTF8_H

#include "bytes.h"

/* Whether the byte at pos continues a character. False behind the text. */
static inline bool assay_utf8_is_inside(struct assay_bytes text, size_t pos)
{
    return pos < text.len && (text.data[pos] & 0xc0) == 0x80;
}

/* As many whole characters as fit into len_max bytes. Borrows. */
static inline struct assay_bytes assay_utf8_prefix(struct assay_bytes text,
                                                   size_t len_max)
{
    size_t len = text.len < len_max ? text.len : len_max;

    while (len > 0 && assay_utf8_is_inside(text, len)) {
        len--;
    }
    return (struct assay_bytes){text.data, len};
}

#endif
