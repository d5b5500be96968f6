/* SPDX-License-Identifier: Apache-2.0 */
/*
 * encoding.h - text files as editors, Windows and spreadsheets save them.
 */
#ifndef ASSAY_FORMATS_TEXT_ENCODING_H
#define ASSAY_FORMATS_TEXT_ENCODING_H

#include "remark.h"

#include "protocol/reading/charset.h"

/* UTF-16, by a byte-order mark or by where the zero bytes are; else NULL. */
const struct assay_charset *fmt_encoding_utf16(struct assay_bytes bytes);

/* Whether bytes that are not UTF-8 make plausible words in windows-1252. Other
 * alphabets don't; other Latin code pages may. */
bool fmt_encoding_is_western(struct assay_bytes bytes);

/*
 * The text of a file in UTF-8; the caller frees it. declared may be NULL, and a
 * byte-order mark overrides it. If windows-1252 is assumed, remark says so.
 * ASSAY_E_MALFORMED, with the reason in remark, for damaged text, a zero
 * character or a code page that can't be told; ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err fmt_encoding_decode(struct assay_bytes bytes,
                                   const struct assay_charset *declared,
                                   char **text_out, struct fmt_remark *remark);

#endif
