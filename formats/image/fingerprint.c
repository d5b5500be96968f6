/* SPDX-License-Identifier: Apache-2.0 */
#include "fingerprint.h"

#include <stdlib.h>
#include <string.h>

/* The blur doubles in three levels; comparing them takes three more. */
enum { STEPS = 3, LEVELS = STEPS + 3 };

/* A spot's surroundings are SAMPLES squared, hashed by WAVES squared cosines.
 */
enum { SAMPLES = 16, WAVES = 8 };

#define SAMPLE_STEP 0.7F /* In sigmas. */
#define SIDE_MIN 12
#define BORDER 3
#define CONTRAST_MIN 0.3F /* Below it, compression makes its own blobs. */
#define EDGE_RATIO_MAX 12.0F

static const float sigmas[LEVELS] = {1.6F, 2.016F, 2.54F, 3.2F, 4.032F, 5.08F};

/* The blur that leads to each level; a sharp picture has a sigma of 0.5. */
static const float blurs[LEVELS] = {1.52F,  1.226F, 1.545F,
                                    1.947F, 2.453F, 3.09F};

struct octave {
    struct fmt_plane levels[LEVELS];
    float scale;                /* Pixels of the picture in one of these. */
    float cosines[4 * SAMPLES]; /* Once round the circle. */
};

struct point {
    int level;
    int x;
    int y;
};

static float blob_at(const struct octave *octave, struct point at)
{
    const struct fmt_plane *level = &octave->levels[at.level];
    const int index = at.y * level->width + at.x;

    return level[1].pixels[index] - level[0].pixels[index];
}

static float blob_beside(const struct octave *octave, struct point at,
                         struct point step)
{
    return blob_at(octave, (struct point){at.level + step.level, at.x + step.x,
                                          at.y + step.y});
}

static bool is_peak(const struct octave *octave, struct point at)
{
    const float blob = blob_at(octave, at);

    if (blob * blob < CONTRAST_MIN * CONTRAST_MIN) {
        return false;
    }
    /* The 26 neighbours, those of the same level first. */
    for (int i = 1; i < 27; i++) {
        static const int steps[] = {0, 1, -1};
        const struct point step = {steps[i / 9], steps[i % 3],
                                   steps[i / 3 % 3]};

        if (blob * (blob_beside(octave, at, step) - blob) >= 0) {
            return false;
        }
    }
    return true;
}

/* The parabola through a peak and its two neighbours along an axis. */
struct parabola {
    float curvature;
    float offset; /* Of its top. */
};

static struct parabola fit(const struct octave *octave, struct point at,
                           struct point axis)
{
    const float blob = blob_at(octave, at);
    const float ahead = blob_beside(octave, at, axis) - blob;
    const float behind =
        blob_beside(octave, at, (struct point){-axis.level, -axis.x, -axis.y}) -
        blob;

    return (struct parabola){ahead + behind,
                             (behind - ahead) / (2 * (ahead + behind))};
}

/* Turns the samples of a line into the strengths of its waves. */
static void transform(const struct octave *octave, const float *line,
                      float *waves_out)
{
    for (int wave = 0; wave < WAVES; wave++) {
        waves_out[wave] = 0;
        for (int i = 0; i < SAMPLES; i++) {
            waves_out[wave] +=
                line[i] * octave->cosines[(2 * i + 1) * wave % (4 * SAMPLES)];
        }
    }
}

static uint64_t hash_of(const struct octave *octave,
                        const struct fmt_plane *level,
                        const struct fmt_spot *spot)
{
    const float step = spot->size * SAMPLE_STEP;
    const float reach = step * (SAMPLES - 1) / 2;
    float rows[SAMPLES][WAVES];
    float line[SAMPLES];
    float waves[WAVES];
    uint64_t hash = 0;

    for (int y = 0; y < SAMPLES; y++) {
        for (int x = 0; x < SAMPLES; x++) {
            line[x] = fmt_plane_sample(level, spot->x - reach + step * (float)x,
                                       spot->y - reach + step * (float)y);
        }
        transform(octave, line, rows[y]);
    }
    for (int u = 0; u < WAVES; u++) {
        for (int y = 0; y < SAMPLES; y++) {
            line[y] = rows[y][u];
        }
        transform(octave, line, waves);
        for (int v = 0; v < WAVES; v++) {
            hash |= (uint64_t)(waves[v] > 0) << (WAVES * v + u);
        }
    }
    return hash & ~UINT64_C(1);
}

/* Puts a spot in its place; a full fingerprint loses its weakest. */
static void insert(struct fmt_fingerprint *fingerprint,
                   const struct fmt_spot *spot)
{
    fingerprint->count += fingerprint->count < FMT_SPOTS_MAX;
    size_t at = (size_t)fingerprint->count - 1;
    for (; at > 0 && fingerprint->spots[at - 1].strength < spot->strength;
         at--) {
        fingerprint->spots[at] = fingerprint->spots[at - 1];
    }
    fingerprint->spots[at] = *spot;
}

static void take_peak(const struct octave *octave, struct point at,
                      struct fmt_fingerprint *fingerprint)
{
    const struct parabola x = fit(octave, at, (struct point){0, 1, 0});
    const struct parabola y = fit(octave, at, (struct point){0, 0, 1});
    const float twist = (fit(octave, at, (struct point){0, 1, 1}).curvature -
                         fit(octave, at, (struct point){0, 1, -1}).curvature) /
                        4;
    const float trace = x.curvature + y.curvature;
    const float blob = blob_at(octave, at);
    const float growth = (sigmas[at.level + 1] - sigmas[at.level - 1]) / 2;
    struct fmt_spot spot = {
        .x = (float)at.x + x.offset,
        .y = (float)at.y + y.offset,
        .size = sigmas[at.level] +
                growth * fit(octave, at, (struct point){1, 0, 0}).offset};

    /* Large spots survive more. A peak on an edge slides along it. */
    spot.strength = (blob < 0 ? -blob : blob) * spot.size * octave->scale;
    if (spot.strength <= fingerprint->spots[FMT_SPOTS_MAX - 1].strength ||
        trace * trace >
            EDGE_RATIO_MAX * (x.curvature * y.curvature - twist * twist)) {
        return;
    }
    spot.hash = hash_of(octave, &octave->levels[at.level - 1], &spot) |
                (uint64_t)(blob > 0);
    spot.x *= octave->scale;
    spot.y *= octave->scale;
    spot.size *= octave->scale;
    insert(fingerprint, &spot);
}

static void scan_level(const struct octave *octave, int level,
                       struct fmt_fingerprint *fingerprint)
{
    struct point at = {.level = level};

    for (at.y = BORDER; at.y < octave->levels[0].height - BORDER; at.y++) {
        for (at.x = BORDER; at.x < octave->levels[0].width - BORDER; at.x++) {
            if (is_peak(octave, at)) {
                take_peak(octave, at, fingerprint);
            }
        }
    }
}

/* Makes the other levels from the first; they follow it in memory. */
static void fill_levels(struct octave *octave, float *spare)
{
    const size_t area = fmt_plane_area(&octave->levels[0]);

    for (int i = 1; i < LEVELS; i++) {
        struct fmt_plane *level = &octave->levels[i];

        *level = octave->levels[i - 1];
        level->pixels =
            memcpy(level->pixels + area, level->pixels, area * sizeof(float));
        fmt_plane_blur(level, blurs[i], spare);
    }
}

static void fill_cosines(float *cosines)
{
    const double first = 0.9951847266721969; /* cos(pi / 32) */
    double before = first;
    double now = 1;

    for (int i = 0; i < 4 * SAMPLES; i++) {
        const double next = 2 * first * now - before;

        cosines[i] = (float)now;
        before = now;
        now = next;
    }
}

bool fmt_fingerprint_make(const struct fmt_plane *picture,
                          struct fmt_fingerprint *fingerprint_out)
{
    const size_t area = fmt_plane_area(picture);
    float *spare = calloc((LEVELS + 1) * area, sizeof(float));
    struct octave octave = {.levels = {*picture}, .scale = 1};
    struct fmt_plane *first = &octave.levels[0];

    if (spare == NULL) {
        return false;
    }
    *fingerprint_out = (struct fmt_fingerprint){
        .width = (float)picture->width, .height = (float)picture->height};
    fill_cosines(octave.cosines);
    first->pixels = memcpy(spare + area, picture->pixels, area * sizeof(float));
    fmt_plane_blur(first, blurs[0], spare);
    while (first->width >= SIDE_MIN && first->height >= SIDE_MIN) {
        fill_levels(&octave, spare);
        for (int level = 1; level <= STEPS; level++) {
            scan_level(&octave, level, fingerprint_out);
        }
        fmt_plane_halve(&octave.levels[STEPS], first);
        octave.scale *= 2;
    }
    free(spare);
    return true;
}
