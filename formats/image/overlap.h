/* SPDX-License-Identifier: Apache-2.0 */
/*
 * overlap.h - tells a copy from a picture that only has the same frame or
 * template, by the pixels that both show.
 */
#ifndef ASSAY_FORMATS_IMAGE_OVERLAP_H
#define ASSAY_FORMATS_IMAGE_OVERLAP_H

#include "fingerprint.h"
#include "protocol/bytes.h"

/* A picture at the size of its fingerprint, with a byte for each pixel. */
struct fmt_greys {
    const struct fmt_fingerprint *fingerprint;
    struct assay_bytes pixels;
};

/* Whether each picture has its own writing, or other sharp detail, in the same
 * place. A caption that only one has doesn't count. False if they can't be
 * compared. */
bool fmt_overlap_differs(struct fmt_greys asked,
                         const struct fmt_placing *placing,
                         struct fmt_greys saved);

#endif
