/* SPDX-License-Identifier: Apache-2.0 */
/*
 * decode.h - makes the print of a stranger's picture, with libgd, in a confined
 * process.
 */
#ifndef ASSAY_CLI_PICTURES_DECODE_H
#define ASSAY_CLI_PICTURES_DECODE_H

#include "print.h"
#include "protocol/bytes.h"
#include "protocol/err.h"

/* Bytes that tell whether a file is a picture. */
#define CLI_DECODE_HEAD_SIZE 12

struct cli_gd_image;

/* The functions of libgd. */
struct cli_gd {
    struct cli_gd_image *(*read[4])(int len, const void *data); /* By format. */
    void (*get_clip)(struct cli_gd_image *image, int *left, int *top,
                     int *right, int *bottom);
    int (*get_pixel)(struct cli_gd_image *image, int x, int y);
};

/* False: the reason was said. */
bool cli_decode_load(struct cli_gd *gd_out);

/* Whether a file begins like a JPEG, PNG, GIF or WebP picture. */
bool cli_decode_knows(struct assay_bytes file);

/* ASSAY_E_MALFORMED or ASSAY_E_LIMIT if the file is not a picture, is damaged
 * or takes too much time or memory; else the errors of cli_confined_call. */
ASSAY_MUST_CHECK
enum assay_err cli_decode_print(const struct cli_gd *gd,
                                struct assay_bytes file,
                                struct cli_print *print_out);

/* Copies a print from bytes; false if they are none. */
bool cli_decode_take(struct assay_bytes bytes, struct cli_print *print_out);

#endif
