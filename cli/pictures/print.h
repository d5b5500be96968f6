/* SPDX-License-Identifier: Apache-2.0 */
/*
 * print.h - the fingerprint of a picture.
 *
 * One perceptual hash of a whole picture is lost with a small crop. So a print
 * has a hash for each of many spots: the light and dark blobs that a difference
 * of Gaussians finds again at any scale (Lowe, 2004).
 */
#ifndef ASSAY_CLI_PICTURES_PRINT_H
#define ASSAY_CLI_PICTURES_PRINT_H

#include "plane.h"

#include <stdbool.h>
#include <stdint.h>

/* Pixels to which a picture is scaled first. */
#define CLI_PRINT_AREA (320 * 320)

/* A quarter of the picture still has dozens. */
#define CLI_SPOTS_MAX 256

/* Spots that two copies of a picture share at least. */
#define CLI_SPOTS_MIN 6

struct cli_spot {
    /* Bit 8v + u is the sign of the cosine with u half waves across and v down
     * the spot's surroundings. Bit 0 says whether the spot is dark. */
    uint64_t hash;
    float x;
    float y;
    float size;
    float strength;
};

struct cli_print {
    float width;
    float height;
    uint64_t count;
    struct cli_spot spots[CLI_SPOTS_MAX]; /* The strongest first. */
};

/* False if memory ran out. */
bool cli_print_make(const struct cli_plane *picture,
                    struct cli_print *print_out);

/* 0 for different pictures. If one is a copy of the other, maybe cropped,
 * scaled, mirrored or turned by right angles: the share of their overlap in
 * which spots agree, up to 1. */
float cli_print_likeness(const struct cli_print *asked,
                         const struct cli_print *saved);

#endif
