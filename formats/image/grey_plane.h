/* SPDX-License-Identifier: Apache-2.0 */
/*
 * grey_plane.h - a picture in shades of grey, from 0 to 255.
 */
#ifndef ASSAY_FORMATS_IMAGE_GREY_PLANE_H
#define ASSAY_FORMATS_IMAGE_GREY_PLANE_H

#include <stddef.h>

struct fmt_plane {
    int width;
    int height;
    float *pixels; /* Row by row; borrowed. */
};

static inline size_t fmt_plane_area(const struct fmt_plane *plane)
{
    return (size_t)plane->width * (size_t)plane->height;
}

/* The shade between pixels. Outside the plane, that at its edge. */
float fmt_plane_sample(const struct fmt_plane *plane, float x, float y);

/* Blurs a plane by a Gaussian whose sigma is below 4 pixels. spare has room for
 * a copy of the plane. */
void fmt_plane_blur(const struct fmt_plane *plane, float sigma, float *spare);

/* Copies every second row and column. half has pixels, and gets its size. */
void fmt_plane_halve(const struct fmt_plane *plane, struct fmt_plane *half);

#endif
