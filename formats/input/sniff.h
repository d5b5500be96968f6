/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sniff.h - what the first bytes of a file say about its media type. Results
 * are static and have no parameters.
 */
#ifndef ASSAY_FORMATS_INPUT_SNIFF_H
#define ASSAY_FORMATS_INPUT_SNIFF_H

#include "protocol/bytes.h"

/* The type of a binary format with a signature; else NULL. */
const char *fmt_sniff_binary(struct assay_bytes bytes);

/* The type of a text that begins with head, in UTF-8 without a byte-order mark:
 * a page, mail, MHTML, subtitles or XML; else "text/plain". */
const char *fmt_sniff_text(struct assay_bytes head);

/* The same for JPEG, PNG, GIF and WebP alone. Every browser shows these, and
 * none of them can hold a script. */
const char *fmt_sniff_picture(struct assay_bytes bytes);

#endif
