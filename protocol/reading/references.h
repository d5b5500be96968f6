/* SPDX-License-Identifier: Apache-2.0 */
/*
 * references.h - character references of HTML, such as "&amp;" and "&#8217;".
 * Not installed.
 */
#ifndef ASSAY_PROTOCOL_READING_REFERENCES_H
#define ASSAY_PROTOCOL_READING_REFERENCES_H

#include "../buffer.h"

/* Reads the reference whose "&" is at pos, adds its characters to out, and
 * returns the position behind it. An "&" that begins none stands for itself. */
size_t assay_reference_read(struct assay_bytes text, size_t pos,
                            bool is_in_attribute, struct assay_buffer *out);

#endif
