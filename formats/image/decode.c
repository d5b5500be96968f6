/* SPDX-License-Identifier: Apache-2.0 */
#include "decode.h"

#include "../input/sniff.h"
#include "assay_features.h"
#include "container.h"
#include "picture.h"
#include "protocol/limits.h"
#include "system/files.h"
#include "system/library.h"
#include "system/sandbox.h"

#include <stdlib.h>
#include <unistd.h>

/* Four times what a fingerprint looks at. */
#define REDRAWN_SIDE 1280

#if ASSAY_HAS_GD
#include <gd.h>

/* Ten times what the largest photo takes. */
#define TIME_MAX_S 30

#define GD_MAP(X)                                                              \
    X(gdImageCreateFromGifPtr)                                                 \
    X(gdImageCreateFromJpegPtr)                                                \
    X(gdImageCreateFromPngPtr)                                                 \
    X(gdImageCreateFromWebpPtr) X(gdImageGetTrueColorPixel)

struct job {
    struct {
        GD_MAP(SYSTEM_LIBRARY_MEMBER)
    } gd;
    struct assay_bytes file;
    gdImagePtr image;
    int width;
    int height;
};

static gdImagePtr decode(const struct job *job)
{
    const char *type = fmt_sniff_picture(job->file);
    const int len = (int)job->file.len;
    void *data = NULL;

    /* libgd does not change the bytes, though its type allows it. */
    memcpy(&data, &job->file.data, sizeof(data));
    if (strcmp(type, "image/jpeg") == 0) {
        return job->gd.gdImageCreateFromJpegPtr(len, data);
    }
    if (strcmp(type, "image/png") == 0) {
        return job->gd.gdImageCreateFromPngPtr(len, data);
    }
    return strcmp(type, "image/gif") == 0
               ? job->gd.gdImageCreateFromGifPtr(len, data)
               : job->gd.gdImageCreateFromWebpPtr(len, data);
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
            int pixel = job->gd.gdImageGetTrueColorPixel(
                job->image, (int)((x + 0.5) * step_x),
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

static bool write_answer(const struct fmt_fingerprint *fingerprint,
                         const struct fmt_plane *plane)
{
    struct assay_buffer answer = {0};

    assay_buffer_add(&answer, (struct assay_bytes){(const uint8_t *)fingerprint,
                                                   sizeof(*fingerprint)});
    for (size_t i = 0; i < fmt_plane_area(plane); i++) {
        assay_buffer_add_byte(&answer, (uint8_t)plane->pixels[i]);
    }
    const bool is_written =
        !answer.has_failed &&
        system_files_write(STDOUT_FILENO, assay_buffer_bytes(&answer)) ==
            ASSAY_OK;
    assay_buffer_clear(&answer);
    return is_written;
}

/* Runs in the confined process, whose end frees the image. */
static bool write_fingerprint(void *context)
{
    struct job *job = context;
    struct fmt_fingerprint fingerprint;

    job->image = decode(job);
    if (job->image == NULL) {
        return false;
    }
    job->width = gdImageSX(job->image);
    job->height = gdImageSY(job->image);

    struct fmt_plane plane = {scaled_side((double)job->width / job->height),
                              scaled_side((double)job->height / job->width),
                              NULL};
    plane.pixels = calloc(fmt_plane_area(&plane), sizeof(float));
    if (plane.pixels == NULL) {
        return false;
    }
    scale(job, &plane);
    const bool is_written = fmt_fingerprint_make(&plane, &fingerprint) &&
                            write_answer(&fingerprint, &plane);
    free(plane.pixels);
    return is_written;
}

static enum assay_err read_with_gd(struct assay_bytes file,
                                   struct fmt_fingerprint *fingerprint_out,
                                   struct assay_buffer *greys_out)
{
    static const char *const names[] = {GD_MAP(SYSTEM_LIBRARY_NAME) NULL};
    struct job job = {.file = file};
    struct system_output result = {0};

    if (!system_library_load(SYSTEM_LIBRARY_GD, names, &job.gd)) {
        return ASSAY_E_LIBRARY;
    }
    enum assay_err err =
        system_sandbox_call(write_fingerprint, &job, TIME_MAX_S, &result);
    const struct assay_bytes head = {result.output.data,
                                     sizeof(*fingerprint_out)};
    if (err == ASSAY_OK && (result.output.len < head.len ||
                            !fmt_fingerprint_read(head, fingerprint_out))) {
        err = ASSAY_E_MALFORMED;
    }
    if (err == ASSAY_OK) {
        assay_buffer_add(greys_out,
                         (struct assay_bytes){head.data + head.len,
                                              result.output.len - head.len});
        err = assay_buffer_err(greys_out);
    }
    system_output_clear(&result);
    return err;
}

#else

static enum assay_err read_with_gd(struct assay_bytes file,
                                   struct fmt_fingerprint *fingerprint_out,
                                   struct assay_buffer *greys_out)
{
    (void)file;
    (void)fingerprint_out;
    (void)greys_out;
    return system_library_fail(SYSTEM_LIBRARY_GD);
}

#endif

enum assay_err fmt_image_fingerprint(struct assay_bytes file,
                                     struct fmt_fingerprint *fingerprint_out,
                                     struct assay_buffer *greys_out)
{
    const struct fmt_picture_options options = {.side_max = REDRAWN_SIDE};
    const char *type = fmt_picture_type(file);
    struct assay_buffer jpeg = {0};
    enum assay_err err = ASSAY_OK;

    if (file.len > ASSAY_CAPTURE_MAX || type == NULL) {
        return ASSAY_E_MALFORMED;
    }
    if (fmt_sniff_picture(file) == NULL) {
        err = fmt_picture_redraw(file, &options, &jpeg);
    }
    if (err == ASSAY_OK) {
        err = read_with_gd(jpeg.len > 0 ? assay_buffer_bytes(&jpeg) : file,
                           fingerprint_out, greys_out);
    }
    assay_buffer_clear(&jpeg);
    return err == ASSAY_E_MALFORMED && fmt_container_read(file, type).is_cut
               ? ASSAY_E_TRUNCATED
               : err;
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
