/* SPDX-License-Identifier: Apache-2.0 */
#include "order.h"

#include "assay_features.h"
#include "picture.h"
#include "system/files.h"
#include "system/sandbox.h"

#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#if ASSAY_HAS_GD && ASSAY_HAS_PANGO
#include "painter.h"

#define JPEG_QUALITY 84
#define PNG_LEVEL 9
#define PNG_COLOURS 256

/* What a legible band needs, in pixels. */
#define BAND_SIDE_MIN 640
#define BAND_WIDTH_MIN 400
#define BAND_HEIGHT_MIN 300

#define MARGIN_COLOUR 0xf2efe6

static bool read_order(struct fmt_order *order_out)
{
    const off_t len = lseek(STDIN_FILENO, 0, SEEK_END);
    const uint8_t *input =
        len < (off_t)sizeof(*order_out)
            ? MAP_FAILED
            : mmap(NULL, (size_t)len, PROT_READ, MAP_PRIVATE, STDIN_FILENO, 0);
    size_t pos = sizeof(*order_out);

    if (input == MAP_FAILED) {
        return false;
    }
    memcpy(order_out, input, pos);
    for (size_t i = 0; i < FMT_ORDER_PARTS; i++) {
        if (order_out->parts[i].len > (size_t)len - pos) {
            return false;
        }
        order_out->parts[i].data = input + pos;
        pos += order_out->parts[i].len;
    }
    return true;
}

static enum assay_err prepare(struct fmt_painter *painter)
{
    static const char *const gd[] = {FMT_GD_MAP(SYSTEM_LIBRARY_NAME) NULL};
    static const char *const pango[] = {FMT_PANGO_MAP(SYSTEM_LIBRARY_NAME)
                                            NULL};
    const bool has_text = painter->order.side_max == 0 ||
                          painter->order.parts[FMT_ORDER_WORDS].len > 0;

    if (!system_library_load(SYSTEM_LIBRARY_GD, gd, &painter->gd) ||
        !system_library_load(SYSTEM_LIBRARY_PANGO, pango, &painter->lib)) {
        return ASSAY_E_LIBRARY;
    }
    const enum assay_err err =
        system_sandbox_enter((struct system_sandbox_limits){
            .output_max = SYSTEM_SANDBOX_OWN_OUTPUT_MAX});
    if (err != ASSAY_OK) {
        return err;
    }
    if (has_text && !fmt_lettering_open(painter)) {
        return system_library_fail(SYSTEM_LIBRARY_FONTS);
    }
    return ASSAY_OK;
}

static void open_canvas(struct fmt_painter *painter, int width, int height)
{
    painter->width = width;
    painter->height = height;
    painter->canvas =
        painter->lib.cairo_create(painter->lib.cairo_image_surface_create(
            CAIRO_FORMAT_RGB24, width, height));
    fmt_painter_colour(painter, MARGIN_COLOUR, 1);
    painter->lib.cairo_paint(painter->canvas);
}

static int scaled(double side, double scale)
{
    return MAX(1, (int)(side * scale + 0.5));
}

static enum assay_err draw_picture(struct fmt_painter *painter)
{
    const int side_max = painter->order.side_max;
    const bool has_band = painter->order.parts[FMT_ORDER_WORDS].len > 0;
    struct fmt_raster raster;
    const enum assay_err err = fmt_raster_read(painter, side_max, &raster);

    if (err != ASSAY_OK) {
        return err;
    }
    const double longest = MAX(raster.width, raster.height);
    const double side = MAX(longest, has_band ? BAND_SIDE_MIN : 1);
    const int width = scaled(raster.width, MIN(side, side_max) / longest);
    const int height = scaled(raster.height, MIN(side, side_max) / longest);

    open_canvas(painter,
                MAX(width, has_band ? MIN(BAND_WIDTH_MIN, side_max) : 1),
                MAX(height, has_band ? MIN(BAND_HEIGHT_MIN, side_max) : 1));
    const int x = (painter->width - width) / 2;
    const int y = (painter->height - height) / 2;
    fmt_painter_colour(painter, FMT_WHITE, 1);
    painter->lib.cairo_rectangle(painter->canvas, x, y, width, height);
    painter->lib.cairo_fill(painter->canvas);
    fmt_raster_draw(painter, &raster, (struct fmt_box){x, y, width, height});
    if (has_band) {
        fmt_finding_draw_band(painter);
    }
    return ASSAY_OK;
}

static enum assay_err draw_card(struct fmt_painter *painter)
{
    struct fmt_raster logo;
    const bool has_logo =
        fmt_raster_read(painter, FMT_PICTURE_CARD_WIDTH, &logo) == ASSAY_OK;

    open_canvas(painter, FMT_PICTURE_CARD_WIDTH, FMT_PICTURE_CARD_HEIGHT);
    fmt_finding_draw_card(painter, has_logo ? &logo : NULL);
    return ASSAY_OK;
}

static enum assay_err encode(const struct fmt_painter *painter,
                             struct assay_bytes *file_out)
{
    cairo_surface_t *surface = painter->lib.cairo_get_target(painter->canvas);
    gdImagePtr image =
        painter->gd.gdImageCreateTrueColor(painter->width, painter->height);
    int len = 0;

    painter->lib.cairo_surface_flush(surface);
    const uint32_t *pixel =
        (void *)painter->lib.cairo_image_surface_get_data(surface);
    if (image == NULL || pixel == NULL) {
        return ASSAY_E_LIMIT;
    }
    for (int y = 0; y < painter->height; y++) {
        for (int x = 0; x < painter->width; x++) {
            gdImageTrueColorPixel(image, x, y) = (int)(*pixel++ & FMT_WHITE);
        }
    }
    if (painter->order.side_max != 0) {
        painter->gd.gdImageInterlace(image, 1);
        file_out->data = painter->gd.gdImageJpegPtr(image, &len, JPEG_QUALITY);
    } else {
        (void)painter->gd.gdImageTrueColorToPalette(image, 0, PNG_COLOURS);
        file_out->data = painter->gd.gdImagePngPtrEx(image, &len, PNG_LEVEL);
    }
    file_out->len = (size_t)len;
    return file_out->data == NULL ? ASSAY_E_LIMIT : ASSAY_OK;
}

void fmt_painter_colour(const struct fmt_painter *painter, uint32_t colour,
                        double opacity)
{
    painter->lib.cairo_set_source_rgba(
        painter->canvas, (colour >> 16 & 255) / 255.0,
        (colour >> 8 & 255) / 255.0, (colour & 255) / 255.0, opacity);
}

int fmt_order_serve(void)
{
    struct fmt_painter painter = {.canvas = NULL};
    struct assay_bytes file = ASSAY_BYTES_NONE;
    enum assay_err err =
        read_order(&painter.order) ? prepare(&painter) : ASSAY_E_MALFORMED;

    if (err == ASSAY_OK) {
        err = painter.order.side_max == 0 ? draw_card(&painter)
                                          : draw_picture(&painter);
    }
    if (err == ASSAY_OK) {
        err = encode(&painter, &file);
    }
    struct fmt_order_answer answer = {.err = err,
                                      .missing = system_library_missing()};
    const struct assay_bytes head = {(const uint8_t *)&answer, sizeof(answer)};

    memcpy(answer.reason, painter.reason, sizeof(answer.reason));
    return system_files_write(STDOUT_FILENO, head) == ASSAY_OK &&
                   system_files_write(STDOUT_FILENO, file) == ASSAY_OK
               ? EXIT_SUCCESS
               : EXIT_FAILURE;
}

#else

int fmt_order_serve(void)
{
    const struct fmt_order_answer answer = {
        .err = ASSAY_E_LIBRARY,
        .missing = ASSAY_HAS_GD ? SYSTEM_LIBRARY_PANGO : SYSTEM_LIBRARY_GD};
    const struct assay_bytes head = {(const uint8_t *)&answer, sizeof(answer)};

    return system_files_write(STDOUT_FILENO, head) == ASSAY_OK ? EXIT_SUCCESS
                                                               : EXIT_FAILURE;
}

#endif
