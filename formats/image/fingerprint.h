/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fingerprint.h - the fingerprint of a picture.
 *
 * One perceptual hash of a whole picture is lost with a small crop. So a
 * fingerprint has a hash for each of many spots: the light and dark blobs that
 * a difference of Gaussians finds again at any scale (Lowe, 2004).
 */
#ifndef ASSAY_FORMATS_IMAGE_FINGERPRINT_H
#define ASSAY_FORMATS_IMAGE_FINGERPRINT_H

#include "grey_plane.h"

#include <stdbool.h>
#include <stdint.h>

/* Pixels to which a picture is scaled first. */
#define FMT_FINGERPRINT_AREA (320 * 320)

/* A quarter of the picture still has dozens. */
#define FMT_SPOTS_MAX 256

/* Spots that two copies of a picture share at least. */
#define FMT_SPOTS_MIN 6

struct fmt_spot {
    /* Bit 8v + u is the sign of the cosine with u half waves across and v down
     * the spot's surroundings. Bit 0 says whether the spot is dark. */
    uint64_t hash;
    float x;
    float y;
    float size;
    float strength;
};

struct fmt_fingerprint {
    float width;
    float height;
    uint64_t count;
    struct fmt_spot spots[FMT_SPOTS_MAX]; /* The strongest first. */
};

/* What two pictures both show, in the pixels of the saved one. */
struct fmt_overlap {
    float x;
    float y;
    float width;
    float height;
};

/* Where the asked picture lies in the saved one: it is mirrored, turned
 * clockwise, scaled and shifted, in this order. */
struct fmt_placing {
    float scale;
    float x;
    float y;
    bool is_mirrored;
    int turn_count;
    struct fmt_overlap overlap;
};

/* False if memory ran out. */
bool fmt_fingerprint_make(const struct fmt_plane *picture,
                          struct fmt_fingerprint *fingerprint_out);

/* 0 for different pictures. If one is a copy of the other, maybe cropped,
 * scaled, mirrored and turned by right angles: the share of their overlap in
 * which spots agree, up to 1, and the placing. */
float fmt_fingerprint_likeness(const struct fmt_fingerprint *asked,
                               const struct fmt_fingerprint *saved,
                               struct fmt_placing *placing_out);

#endif
