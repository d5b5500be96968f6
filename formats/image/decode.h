/* SPDX-License-Identifier: Apache-2.0 */
/*
 * decode.h - makes the fingerprint of a stranger's picture, with libgd, in a
 * confined process.
 */
#ifndef ASSAY_FORMATS_IMAGE_DECODE_H
#define ASSAY_FORMATS_IMAGE_DECODE_H

#include "fingerprint.h"
#include "protocol/bytes.h"
#include "protocol/err.h"

/* Bytes that tell whether a file is a picture. */
#define FMT_IMAGE_HEAD_SIZE 12

struct cli_gd_image;

/* The functions of libgd. */
struct fmt_gd {
    struct cli_gd_image *(*read[4])(int len, const void *data); /* By format. */
    void (*get_clip)(struct cli_gd_image *image, int *left, int *top,
                     int *right, int *bottom);
    int (*get_pixel)(struct cli_gd_image *image, int x, int y);
};

/* False: the reason was said. */
bool fmt_image_load(struct fmt_gd *gd_out);

/* Whether a file begins like a JPEG, PNG, GIF or WebP picture. */
bool fmt_image_is_known(struct assay_bytes file);

/* ASSAY_E_MALFORMED or ASSAY_E_LIMIT if the file is not a picture, is damaged
 * or takes too much time or memory; else the errors of system_sandbox_call. */
ASSAY_MUST_CHECK
enum assay_err fmt_image_fingerprint(const struct fmt_gd *gd,
                                     struct assay_bytes file,
                                     struct fmt_fingerprint *fingerprint_out);

/* Copies a fingerprint from bytes; false if they are none. */
bool fmt_fingerprint_read(struct assay_bytes bytes,
                          struct fmt_fingerprint *fingerprint_out);

#endif
