/* SPDX-License-Identifier: Apache-2.0 */
/*
 * container.h - what the structure of a picture's file says, without decoding.
 */
#ifndef ASSAY_FORMATS_IMAGE_CONTAINER_H
#define ASSAY_FORMATS_IMAGE_CONTAINER_H

#include "protocol/buffer.h"

struct fmt_container {
    /* As in EXIF, from 1 (upright) to 8. Always 1 for HEIC and AVIF, which
     * their decoder turns. */
    int orientation;
    uint64_t pixel_count; /* 0 for HEIC and AVIF, and if it is not stated. */
    bool is_cut;
};

/* type is the result of fmt_picture_type. */
struct fmt_container fmt_container_read(struct assay_bytes file,
                                        const char *type);

/* Whether a HEIF file has an HDR version beside the photo, as since iOS 18. */
bool fmt_container_has_gain_map(struct assay_bytes file);

/* Adds a copy of such a file to an empty buffer, without the references that
 * libheif before 1.18 refuses. The photo itself needs none of them. */
void fmt_container_drop_gain_map(struct assay_bytes file,
                                 struct assay_buffer *copy_out);

#endif
