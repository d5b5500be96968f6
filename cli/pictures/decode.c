/* SPDX-License-Identifier: Apache-2.0 */
#include "decode.h"

#include "../library.h"
#include "../quote/confined.h"
#include "protocol/limits.h"
#include "store/files.h"

#include <stdlib.h>
#include <unistd.h>

/* Ten times what the largest photo takes. */
#define TIME_MAX_S 30

enum format { FORMAT_JPEG, FORMAT_PNG, FORMAT_GIF, FORMAT_WEBP, FORMAT_NONE };

struct job {
    const struct cli_gd *gd;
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

    for (int i = 0; i < FORMAT_NONE && file.len >= CLI_DECODE_HEAD_SIZE; i++) {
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
static void scale(const struct job *job, const struct cli_plane *plane)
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

/* The length of a side, in a picture of CLI_PRINT_AREA with the same shape. */
static int scaled_side(double ratio)
{
    int side = 1;

    while (side < CLI_PRINT_AREA &&
           (double)side * side < ratio * CLI_PRINT_AREA) {
        side++;
    }
    return side;
}

/* Runs in the confined process, whose end frees the image. */
static bool write_print(void *context)
{
    struct job *job = context;
    struct cli_print print;
    int origin = 0;

    job->image =
        job->gd->read[format_of(job->file)]((int)job->file.len, job->file.data);
    if (job->image == NULL) {
        return false;
    }
    job->gd->get_clip(job->image, &origin, &origin, &job->width, &job->height);
    job->width++;
    job->height++;

    struct cli_plane plane = {scaled_side((double)job->width / job->height),
                              scaled_side((double)job->height / job->width),
                              NULL};
    plane.pixels = calloc(cli_plane_area(&plane), sizeof(float));
    if (plane.pixels == NULL) {
        return false;
    }
    scale(job, &plane);
    const bool is_made = cli_print_make(&plane, &print);
    free(plane.pixels);
    return is_made &&
           store_files_write(STDOUT_FILENO,
                             (struct assay_bytes){(const uint8_t *)&print,
                                                  sizeof(print)}) == ASSAY_OK;
}

bool cli_decode_load(struct cli_gd *gd_out)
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

bool cli_decode_knows(struct assay_bytes file)
{
    return format_of(file) != FORMAT_NONE;
}

enum assay_err cli_decode_print(const struct cli_gd *gd,
                                struct assay_bytes file,
                                struct cli_print *print_out)
{
    struct job job = {.gd = gd, .file = file};
    struct cli_confined_result result = {0};

    if (file.len > ASSAY_CAPTURE_MAX || !cli_decode_knows(file)) {
        return ASSAY_E_MALFORMED;
    }
    enum assay_err err =
        cli_confined_call(write_print, &job, TIME_MAX_S, &result);
    if (err == ASSAY_OK &&
        !cli_decode_take(assay_buffer_bytes(&result.output), print_out)) {
        err = ASSAY_E_MALFORMED;
    }
    assay_buffer_clear(&result.output);
    assay_buffer_clear(&result.errors);
    return err;
}

bool cli_decode_take(struct assay_bytes bytes, struct cli_print *print_out)
{
    struct cli_print print;

    if (bytes.len != sizeof(print)) {
        return false;
    }
    memcpy(&print, bytes.data, sizeof(print));
    if (print.count > CLI_SPOTS_MAX) {
        return false;
    }
    *print_out = print;
    return true;
}
