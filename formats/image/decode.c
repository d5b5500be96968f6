/* SPDX-License-Identifier: Apache-2.0 */
#include "decode.h"

#include "cli/library.h"
#include "protocol/limits.h"
#include "system/files.h"
#include "system/sandbox.h"

#include <stdlib.h>
#include <unistd.h>

/* Ten times what the largest photo takes. */
#define TIME_MAX_S 30

enum format { FORMAT_JPEG, FORMAT_PNG, FORMAT_GIF, FORMAT_WEBP, FORMAT_NONE };

struct job {
    const struct fmt_gd *gd;
    struct assay_bytes file;
    struct cli_gd_image *image;
    int width;
    int height;
};

static enum format format_of(struct assay_bytes file)
{
    static const struct {
        size_t at;
        const char *mark;
    } marks[] = {{0, "\xff\xd8\xff"}, {0, "\x89PNG"}, {0, "GIF8"}, {8, "WEBP"}};

    for (int i = 0; i < FORMAT_NONE && file.len >= FMT_IMAGE_HEAD_SIZE; i++) {
        if (memcmp(file.data + marks[i].at, marks[i].mark,
                   strlen(marks[i].mark)) == 0) {
            return (enum format)i;
        }
    }
    return FORMAT_NONE;
}

/* A pixel on white paper. In libgd, an alpha of 127 is transparent. */
static float shade_of(int pixel)
{
    const float shade = 0.299F * (float)(pixel >> 16 & 255) +
                        0.587F * (float)(pixel >> 8 & 255) +
                        0.114F * (float)(pixel & 255);

    return shade + (255 - shade) * (float)(pixel >> 24 & 127) / 127;
}

/* Makes each pixel of the plane the mean of a grid of samples. */
static void scale(const struct job *job, const struct fmt_plane *plane)
{
    const int grid = job->width > 3 * plane->width ? 6 : 3;
    const int columns = plane->width * grid;
    const int rows = plane->height * grid;
    const double step_x = (double)job->width / columns;
    const double step_y = (double)job->height / rows;

    for (int y = 0; y < rows; y++) {
        float *row = plane->pixels + (ptrdiff_t)(y / grid) * plane->width;

        for (int x = 0; x < columns; x++) {
            int pixel =
                job->gd->get_pixel(job->image, (int)((x + 0.5) * step_x),
                                   (int)((y + 0.5) * step_y));

            row[x / grid] += shade_of(pixel) / (float)(grid * grid);
        }
    }
}

/* The length of a side, in a picture of FMT_FINGERPRINT_AREA with the same
 * shape. */
static int scaled_side(double ratio)
{
    int side = 1;

    while (side < FMT_FINGERPRINT_AREA &&
           (double)side * side < ratio * FMT_FINGERPRINT_AREA) {
        side++;
    }
    return side;
}

/* Runs in the confined process, whose end frees the image. */
static bool write_fingerprint(void *context)
{
    struct job *job = context;
    struct fmt_fingerprint fingerprint;
    int origin = 0;

    job->image =
        job->gd->read[format_of(job->file)]((int)job->file.len, job->file.data);
    if (job->image == NULL) {
        return false;
    }
    job->gd->get_clip(job->image, &origin, &origin, &job->width, &job->height);
    job->width++;
    job->height++;

    struct fmt_plane plane = {scaled_side((double)job->width / job->height),
                              scaled_side((double)job->height / job->width),
                              NULL};
    plane.pixels = calloc(fmt_plane_area(&plane), sizeof(float));
    if (plane.pixels == NULL) {
        return false;
    }
    scale(job, &plane);
    const bool is_made = fmt_fingerprint_make(&plane, &fingerprint);
    free(plane.pixels);
    return is_made && system_files_write(STDOUT_FILENO,
                                         (struct assay_bytes){
                                             (const uint8_t *)&fingerprint,
                                             sizeof(fingerprint)}) == ASSAY_OK;
}

bool fmt_image_load(struct fmt_gd *gd_out)
{
    static const char *const names[] = {"gdImageCreateFromJpegPtr",
                                        "gdImageCreateFromPngPtr",
                                        "gdImageCreateFromGifPtr",
                                        "gdImageCreateFromWebpPtr",
                                        "gdImageGetClip",
                                        "gdImageGetTrueColorPixel",
                                        NULL};

    return cli_library_load("libgd.so.3", names, gd_out);
}

bool fmt_image_is_known(struct assay_bytes file)
{
    return format_of(file) != FORMAT_NONE;
}

enum assay_err fmt_image_fingerprint(const struct fmt_gd *gd,
                                     struct assay_bytes file,
                                     struct fmt_fingerprint *fingerprint_out)
{
    struct job job = {.gd = gd, .file = file};
    struct system_sandbox_result result = {0};

    if (file.len > ASSAY_CAPTURE_MAX || !fmt_image_is_known(file)) {
        return ASSAY_E_MALFORMED;
    }
    enum assay_err err =
        system_sandbox_call(write_fingerprint, &job, TIME_MAX_S, &result);
    if (err == ASSAY_OK &&
        !fmt_fingerprint_read(assay_buffer_bytes(&result.output),
                              fingerprint_out)) {
        err = ASSAY_E_MALFORMED;
    }
    assay_buffer_clear(&result.output);
    assay_buffer_clear(&result.errors);
    return err;
}

bool fmt_fingerprint_read(struct assay_bytes bytes,
                          struct fmt_fingerprint *fingerprint_out)
{
    struct fmt_fingerprint fingerprint;

    if (bytes.len != sizeof(fingerprint)) {
        return false;
    }
    memcpy(&fingerprint, bytes.data, sizeof(fingerprint));
    if (fingerprint.count > FMT_SPOTS_MAX) {
        return false;
    }
    *fingerprint_out = fingerprint;
    return true;
}
