/* SPDX-License-Identifier: Apache-2.0 */
/*
 * plane.h - a picture in shades of grey, from 0 to 255.
 */
#ifndef ASSAY_CLI_PICTURES_PLANE_H
#define ASSAY_CLI_PICTURES_PLANE_H

#include <stddef.h>

struct cli_plane {
    int width;
    int height;
    float *pixels; /* Row by row; borrowed. */
};

static inline size_t cli_plane_area(const struct cli_plane *plane)
{
    return (size_t)plane->width * (size_t)plane->height;
}

/* The shade between pixels. Outside the plane, that at its edge. */
float cli_plane_sample(const struct cli_plane *plane, float x, float y);

/* Blurs a plane by a Gaussian whose sigma is below 4 pixels. spare has room for
 * a copy of the plane. */
void cli_plane_blur(const struct cli_plane *plane, float sigma, float *spare);

/* Copies every second row and column. half has pixels, and gets its size. */
void cli_plane_halve(const struct cli_plane *plane, struct cli_plane *half);

#endif
