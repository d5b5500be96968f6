/* SPDX-License-Identifier: Apache-2.0 */
/*
 * mime_encodings.h - the ways in which MIME writes bytes as ASCII (RECORDS
 * 11.6). No input is an error. Not installed.
 */
#ifndef ASSAY_PROTOCOL_READING_MIME_ENCODINGS_H
#define ASSAY_PROTOCOL_READING_MIME_ENCODINGS_H

#include "../buffer.h"

/* Adds the bytes of a body with that Content-Transfer-Encoding. */
void assay_mime_decode_body(struct assay_bytes encoding,
                            struct assay_bytes body, struct assay_buffer *out);

/* Adds a field's value as UTF-8, with its encoded words decoded. */
void assay_mime_decode_field(struct assay_bytes value,
                             struct assay_buffer *out);

#endif
