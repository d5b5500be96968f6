/* SPDX-License-Identifier: Apache-2.0 */
/*
 * encoding.h - text files as editors, Windows and spreadsheets save them. Text
 * is UTF-8, or has a byte-order mark, or somebody names its encoding. Nothing
 * is guessed.
 */
#ifndef ASSAY_FORMATS_TEXT_ENCODING_H
#define ASSAY_FORMATS_TEXT_ENCODING_H

#include "remark.h"

#include "protocol/reading/charset.h"

bool fmt_encoding_has_mark(struct assay_bytes bytes);

/* Whether bytes need a named encoding. UTF-8 with a few damaged bytes doesn't:
 * a code page would garble all its other letters. */
bool fmt_encoding_needs_name(struct assay_bytes bytes);

/*
 * The text of a file in UTF-8; the caller frees it. named may be NULL, and only
 * counts for bytes that need it, so it can't garble a file that was converted.
 * ASSAY_E_MALFORMED, with the reason in remark, for text that is not valid, has
 * a zero character, or may be in either encoding; ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err fmt_encoding_decode(struct assay_bytes bytes,
                                   const struct assay_charset *named,
                                   char **text_out, struct fmt_remark *remark);

/* The line, or the part of a long one, that has the most different bytes beyond
 * ASCII. A person can judge an encoding by it. */
struct assay_bytes fmt_encoding_sample(struct assay_bytes bytes);

#endif
