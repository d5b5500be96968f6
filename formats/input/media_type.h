/* SPDX-License-Identifier: Apache-2.0 */
/*
 * media_type.h - what kind of file captured bytes are, where nobody said.
 */
#ifndef ASSAY_FORMATS_INPUT_MEDIA_TYPE_H
#define ASSAY_FORMATS_INPUT_MEDIA_TYPE_H

#include "protocol/bytes.h"

/*
 * The media type (RFC 6838) of a file: by the extension of its name where that
 * is a common one and the bytes don't contradict it, else by the first bytes.
 * Static. Textual types say that they are UTF-8 or UTF-16 where the bytes are.
 */
const char *fmt_media_type(const char *name, struct assay_bytes bytes);

/* Whether a file of that type is text in a code page that nothing names. The
 * rules for reading signed quotes take it for windows-1252, so its letters
 * beyond ASCII may be wrong, and must not be signed anew. */
bool fmt_media_is_encoding_unclear(struct assay_bytes type,
                                   struct assay_bytes bytes);

#endif
