/* SPDX-License-Identifier: Apache-2.0 */
#include "overlap.h"

#include <stdlib.h>

/* Detail is what lies between these blurs: strokes, but not noise or light. */
#define SIGMA_FINE 0.7F
#define SIGMA_COARSE 1.6F
#define SIGMA_MAX 3.9F

/* The overlap is compared in cells of a few letters. A placing may be off by
 * SHIFT pixels. */
enum { CELL = 16, SHIFT = 1, BORDER = 4 };

/* A cell conflicts if both pictures have about as much detail in it, measured
 * as the mean square, on the same ground, and the two correlate less than this.
 */
#define DETAIL_MIN 12.0F
#define DETAIL_RATIO_MAX 3.0F
#define CORRELATION_MIN 0.7F
#define GROUND_DIFFERENCE_MAX 20.0F

/* Of all detail. Another clock, or a bar over some text, stays below it. */
#define CONFLICT_MAX 0.12F

/* Planes of the overlap's size, one after the other in memory. */
enum { ASKED, SAVED, ASKED_GROUND, SAVED_GROUND, SPARE, PLANES };

/* The points of the overlap, in the pixels of a placed picture. */
struct grid {
    float x;
    float y;
    float step;
};

/* The shade at a point of the picture as it is after mirroring and turning. */
static float sample_moved(const struct fmt_plane *plane,
                          const struct fmt_placing *placing, float x, float y)
{
    for (int turn = placing->turn_count; turn > 0; turn--) {
        const int width = turn % 2 == 1 ? plane->height : plane->width;
        const float before = y;

        y = (float)width - 1 - x;
        x = before;
    }
    return fmt_plane_sample(
        plane, placing->is_mirrored ? (float)plane->width - 1 - x : x, y);
}

/* Fills part, which has its size, from a picture. */
static bool cut_out(struct fmt_greys greys, const struct fmt_placing *placing,
                    struct grid grid, const struct fmt_plane *part)
{
    const size_t area = greys.pixels.len;
    const struct fmt_plane whole = {(int)greys.fingerprint->width,
                                    (int)greys.fingerprint->height,
                                    calloc(2 * area, sizeof(float))};
    const float sigma = SIGMA_FINE * grid.step;

    if (whole.pixels == NULL) {
        return false;
    }
    for (size_t i = 0; i < area; i++) {
        whole.pixels[i] = greys.pixels.data[i];
    }
    fmt_plane_blur(&whole, sigma < SIGMA_MAX ? sigma : SIGMA_MAX,
                   whole.pixels + area);
    for (int y = 0; y < part->height; y++) {
        for (int x = 0; x < part->width; x++) {
            part->pixels[y * part->width + x] =
                sample_moved(&whole, placing, grid.x + (float)x * grid.step,
                             grid.y + (float)y * grid.step);
        }
    }
    free(whole.pixels);
    return true;
}

/* Leaves the detail in the plane, and puts the rest into ground. spare has room
 * for a copy. */
static void split(const struct fmt_plane *plane, float *ground, float *spare)
{
    const size_t area = fmt_plane_area(plane);

    memcpy(ground, plane->pixels, area * sizeof(float));
    fmt_plane_blur(&(struct fmt_plane){plane->width, plane->height, ground},
                   SIGMA_COARSE, spare);
    for (size_t i = 0; i < area; i++) {
        plane->pixels[i] -= ground[i];
    }
}

/* A caption's bar covers what was there with another shade. */
static bool has_same_ground(const float *a, const float *b, int width)
{
    float sum = 0;

    for (int y = 0; y < CELL; y++) {
        for (int x = 0; x < CELL; x++) {
            sum += a[y * width + x] - b[y * width + x];
        }
    }
    return (sum < 0 ? -sum : sum) <
           GROUND_DIFFERENCE_MAX * (float)(CELL * CELL);
}

/* The mean product of two cells, whose rows are width apart. */
static float product(const float *a, const float *b, int width)
{
    float sum = 0;

    for (int y = 0; y < CELL; y++) {
        for (int x = 0; x < CELL; x++) {
            sum += a[y * width + x] * b[y * width + x];
        }
    }
    return sum / (CELL * CELL);
}

static bool correlates(const float *a, const float *b, int width)
{
    const float needed =
        CORRELATION_MIN * CORRELATION_MIN * product(a, a, width);

    for (int y = -SHIFT; y <= SHIFT; y++) {
        for (int x = -SHIFT; x <= SHIFT; x++) {
            const float *shifted = &b[y * width + x];
            const float both = product(a, shifted, width);

            if (both > 0 &&
                both * both > needed * product(shifted, shifted, width)) {
                return true;
            }
        }
    }
    return false;
}

static bool conflicts(const struct fmt_plane *asked)
{
    const size_t area = fmt_plane_area(asked);
    const int width = asked->width;
    float conflict = 0;
    float all = 0;

    for (int y = BORDER; y + CELL + BORDER <= asked->height; y += CELL / 2) {
        for (int x = BORDER; x + CELL + BORDER <= width; x += CELL / 2) {
            const float *a = &asked->pixels[y * width + x];
            const float *b = a + SAVED * area;
            const float in_a = product(a, a, width);
            const float in_b = product(b, b, width);
            const float least = in_a < in_b ? in_a : in_b;

            all += least;
            if (least > DETAIL_MIN &&
                in_a + in_b - least < DETAIL_RATIO_MAX * least &&
                has_same_ground(a + ASKED_GROUND * area,
                                a + SAVED_GROUND * area, width) &&
                !correlates(a, b, width)) {
                conflict += least;
            }
        }
    }
    return conflict > CONFLICT_MAX * all;
}

/* Fingerprints come from a child that has read a stranger's file. */
static bool is_side(float side)
{
    return side >= 1 && side <= FMT_FINGERPRINT_AREA;
}

static bool is_whole(struct fmt_greys greys)
{
    const struct fmt_fingerprint *size = greys.fingerprint;

    return is_side(size->width) && is_side(size->height) &&
           greys.pixels.len == (size_t)size->width * (size_t)size->height;
}

bool fmt_overlap_differs(struct fmt_greys asked,
                         const struct fmt_placing *placing,
                         struct fmt_greys saved)
{
    const struct fmt_overlap *overlap = &placing->overlap;
    const float scale = placing->scale;
    const float step = scale > 1 ? scale : 1; /* The coarser picture's. */
    const struct grid in_saved = {overlap->x, overlap->y, step};
    const struct grid in_asked = {(overlap->x - placing->x) / scale,
                                  (overlap->y - placing->y) / scale,
                                  step / scale};

    if (!is_whole(asked) || !is_whole(saved) ||
        !is_side(overlap->width / step) || !is_side(overlap->height / step)) {
        return false;
    }
    struct fmt_plane first = {(int)(overlap->width / step),
                              (int)(overlap->height / step), NULL};
    const size_t area = fmt_plane_area(&first);
    first.pixels = calloc(PLANES * area, sizeof(float));
    if (first.pixels == NULL) {
        return false;
    }
    const struct fmt_plane second = {first.width, first.height,
                                     first.pixels + SAVED * area};
    bool differs = cut_out(asked, placing, in_asked, &first) &&
                   cut_out(saved, &(struct fmt_placing){0}, in_saved, &second);
    if (differs) {
        float *spare = first.pixels + SPARE * area;

        split(&first, first.pixels + ASKED_GROUND * area, spare);
        split(&second, first.pixels + SAVED_GROUND * area, spare);
        differs = conflicts(&first);
    }
    free(first.pixels);
    return differs;
}
