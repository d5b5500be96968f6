/* SPDX-License-Identifier: Apache-2.0 */
/*
 * decode.h - makes the fingerprint of a stranger's picture, with libgd, in a
 * confined process.
 */
#ifndef ASSAY_FORMATS_IMAGE_DECODE_H
#define ASSAY_FORMATS_IMAGE_DECODE_H

#include "fingerprint.h"
#include "protocol/buffer.h"

/* Reads the formats of fmt_picture_redraw and has its errors, but takes the
 * part of a cut JPEG or GIF that is there. Adds the pixels for overlap.h to
 * greys_out. */
ASSAY_MUST_CHECK
enum assay_err fmt_image_fingerprint(struct assay_bytes file,
                                     struct fmt_fingerprint *fingerprint_out,
                                     struct assay_buffer *greys_out);

/* Copies a fingerprint from bytes; false if they are none. */
bool fmt_fingerprint_read(struct assay_bytes bytes,
                          struct fmt_fingerprint *fingerprint_out);

#endif
