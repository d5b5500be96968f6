/* SPDX-License-Identifier: Apache-2.0 */
/*
 * charset.h - turns bytes into UTF-8 as browsers do, by the WHATWG's Encoding
 * Standard. Not installed.
 */
#ifndef ASSAY_PROTOCOL_READING_CHARSET_H
#define ASSAY_PROTOCOL_READING_CHARSET_H

#include "../buffer.h"

/* A character set. All are static. */
struct assay_charset;

/* The character set with a label such as "Latin1"; NULL if there is none. */
const struct assay_charset *assay_charset_find(struct assay_bytes label);

/* The standard's name, in lower case: "windows-1252". */
const char *assay_charset_name(const struct assay_charset *charset);

bool assay_charset_is_utf8(struct assay_bytes bytes);

/*
 * Adds bytes to out as UTF-8, with U+FFFD for what can't be decoded: at most
 * three bytes for each. The character set is that of a byte-order mark, which
 * is dropped; else declared, unless that is NULL; else UTF-8 if the bytes are
 * valid; else windows-1252. Returns the one that was used.
 */
const struct assay_charset *
assay_charset_decode(const struct assay_charset *declared,
                     struct assay_bytes bytes, struct assay_buffer *out);

#endif
