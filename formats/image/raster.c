/* SPDX-License-Identifier: Apache-2.0 */
#include "painter.h"

#include "../input/sniff.h"
#include "assay_features.h"
#include "container.h"
#include "picture.h"

#include <stdio.h>

/* What a decoder gave: an image of libgd, or else rows of RGB or RGBA. */
struct source {
    gdImagePtr image;
    const uint8_t *rows;
    int stride;
    int pixel_len;
    int width;
    int height;
    struct assay_buffer simplified; /* Lives as long as the child. */
};

/* For each EXIF orientation: from the stored picture to the upright one, with
 * both as a square of side 1. */
static const cairo_matrix_t turns[] = {
    {1, 0, 0, 1, 0, 0},   {-1, 0, 0, 1, 1, 0}, {-1, 0, 0, -1, 1, 1},
    {1, 0, 0, -1, 0, 1},  {0, 1, 1, 0, 0, 0},  {0, 1, -1, 0, 1, 0},
    {0, -1, -1, 0, 1, 1}, {0, -1, 1, 0, 0, 1}};

static enum assay_err decode_gd(const struct fmt_painter *painter,
                                const char *type, struct source *source)
{
    const struct assay_bytes *file = &painter->order.parts[FMT_ORDER_FILE];
    gdImagePtr (*decode)(int len, void *data) =
        strcmp(type, "image/jpeg") == 0  ? painter->gd.gdImageCreateFromJpegPtr
        : strcmp(type, "image/png") == 0 ? painter->gd.gdImageCreateFromPngPtr
        : strcmp(type, "image/gif") == 0 ? painter->gd.gdImageCreateFromGifPtr
                                         : painter->gd.gdImageCreateFromWebpPtr;
    void *data = NULL;

    /* libgd does not change the bytes, though its type allows it. */
    memcpy(&data, &file->data, sizeof(data));
    source->image = decode((int)file->len, data);
    if (source->image == NULL) {
        return ASSAY_E_MALFORMED;
    }
    source->width = gdImageSX(source->image);
    source->height = gdImageSY(source->image);
    return ASSAY_OK;
}

#if ASSAY_HAS_HEIF
#include <libheif/heif.h>

/* libgd reads these formats too, but doesn't turn the picture upright. */
/* clang-format off */
#define HEIF_MAP(X)                                                            \
    X(heif_context_alloc) X(heif_context_get_primary_image_handle)             \
    X(heif_context_read_from_memory_without_copy) X(heif_decode_image)         \
    X(heif_image_get_height) X(heif_image_get_plane_readonly)                  \
    X(heif_image_get_width) X(heif_image_handle_get_height)                    \
    X(heif_image_handle_get_width) X(heif_image_handle_has_alpha_channel)      \
    X(heif_get_version_number) X(heif_init)
/* clang-format on */

/* The first version that knows the HDR photos of iOS 18. */
#define HEIF_WITH_TMAP 0x01120000

/* heif_error_Plugin_loading_error, which older headers lack. */
#define HEIF_NO_PLUGIN 11

/* Tells what this machine lacks from what is wrong with the file. */
static enum assay_err explain_heif(struct fmt_painter *painter,
                                   struct heif_error error, bool is_too_new)
{
    const char *type = fmt_picture_type(painter->order.parts[FMT_ORDER_FILE]);

    (void)snprintf(painter->reason, sizeof(painter->reason),
                   " libheif says: %s.", error.message);
    if (error.code == heif_error_Memory_allocation_error) {
        return ASSAY_E_LIMIT;
    }
    if ((int)error.code == HEIF_NO_PLUGIN ||
        error.subcode == heif_suberror_Unsupported_codec) {
        return system_library_fail(strcmp(type, "image/avif") == 0
                                       ? SYSTEM_LIBRARY_AV1
                                       : SYSTEM_LIBRARY_HEVC);
    }
    return is_too_new ? system_library_fail(SYSTEM_LIBRARY_NEWER_HEIF)
                      : ASSAY_E_MALFORMED;
}

static enum assay_err decode_heif(struct fmt_painter *painter,
                                  struct source *source)
{
    static const char *const names[] = {HEIF_MAP(SYSTEM_LIBRARY_NAME) NULL};
    const enum heif_channel channel = heif_channel_interleaved;
    struct assay_bytes file = painter->order.parts[FMT_ORDER_FILE];
    struct {
        HEIF_MAP(SYSTEM_LIBRARY_MEMBER)
    } lib;
    struct heif_image_handle *handle = NULL;
    struct heif_image *image = NULL;

    if (!system_library_load(SYSTEM_LIBRARY_HEIF, names, &lib)) {
        return ASSAY_E_LIBRARY;
    }
    const bool is_too_new = lib.heif_get_version_number() < HEIF_WITH_TMAP &&
                            fmt_container_has_gain_map(file);

    if (is_too_new) {
        fmt_container_drop_gain_map(file, &source->simplified);
        file = assay_buffer_bytes(&source->simplified);
    }
    (void)lib.heif_init(NULL);
    struct heif_context *context = lib.heif_context_alloc();
    struct heif_error error = lib.heif_context_read_from_memory_without_copy(
        context, file.data, file.len, NULL);
    if (error.code == heif_error_Ok) {
        error = lib.heif_context_get_primary_image_handle(context, &handle);
    }
    if (error.code != heif_error_Ok) {
        return explain_heif(painter, error, is_too_new);
    }
    if ((int64_t)lib.heif_image_handle_get_width(handle) *
            lib.heif_image_handle_get_height(handle) >
        (int64_t)FMT_PICTURE_PIXELS_MAX) {
        return ASSAY_E_LIMIT;
    }
    source->pixel_len = lib.heif_image_handle_has_alpha_channel(handle) ? 4 : 3;
    error = lib.heif_decode_image(handle, &image, heif_colorspace_RGB,
                                  source->pixel_len == 4
                                      ? heif_chroma_interleaved_RGBA
                                      : heif_chroma_interleaved_RGB,
                                  NULL);
    if (error.code != heif_error_Ok) {
        return explain_heif(painter, error, is_too_new);
    }
    source->width = lib.heif_image_get_width(image, channel);
    source->height = lib.heif_image_get_height(image, channel);
    source->rows =
        lib.heif_image_get_plane_readonly(image, channel, &source->stride);
    return source->rows == NULL ? ASSAY_E_MALFORMED : ASSAY_OK;
}

#else

static enum assay_err decode_heif(struct fmt_painter *painter,
                                  struct source *source)
{
    (void)painter;
    (void)source;
    return system_library_fail(SYSTEM_LIBRARY_HEIF);
}

#endif

/* As 0xAARRGGBB. In libgd, an alpha of 127 is transparent. */
static uint32_t pixel_at(const struct fmt_painter *painter,
                         const struct source *source, int x, int y)
{
    if (source->image != NULL) {
        const uint32_t pixel =
            (uint32_t)painter->gd.gdImageGetTrueColorPixel(source->image, x, y);

        return (255 - (pixel >> 24 & 127) * 255 / 127) << 24 |
               (pixel & FMT_WHITE);
    }
    const uint8_t *at = source->rows + (ptrdiff_t)y * source->stride +
                        (ptrdiff_t)x * source->pixel_len;
    return (source->pixel_len == 4 ? at[3] : 255U) << 24 |
           (uint32_t)at[0] << 16 | (uint32_t)at[1] << 8 | at[2];
}

/* The mean of a square of pixels, multiplied by its alpha as cairo wants it. */
static uint32_t mean_at(const struct fmt_painter *painter,
                        const struct source *source, int left, int top,
                        int side)
{
    uint64_t alpha = 0;
    uint64_t red = 0;
    uint64_t green = 0;
    uint64_t blue = 0;
    uint64_t count = 0;

    for (int y = top; y < top + side && y < source->height; y++) {
        for (int x = left; x < left + side && x < source->width; x++) {
            const uint64_t pixel = pixel_at(painter, source, x, y);

            alpha += pixel >> 24;
            red += (pixel >> 24) * (pixel >> 16 & 255);
            green += (pixel >> 24) * (pixel >> 8 & 255);
            blue += (pixel >> 24) * (pixel & 255);
            count++;
        }
    }
    count = MAX(count, 1);
    return (uint32_t)(alpha / count << 24 | red / (255 * count) << 16 |
                      green / (255 * count) << 8 | blue / (255 * count));
}

/* Reduces by a whole factor; cairo does the rest, for which it is slower. */
static enum assay_err reduce(const struct fmt_painter *painter,
                             const struct source *source, int side_max,
                             struct fmt_raster *raster)
{
    const int factor = MAX(1, MAX(source->width, source->height) / side_max);

    raster->columns = (source->width + factor - 1) / factor;
    raster->rows = (source->height + factor - 1) / factor;
    raster->surface = painter->lib.cairo_image_surface_create(
        CAIRO_FORMAT_ARGB32, raster->columns, raster->rows);
    uint32_t *pixel =
        (void *)painter->lib.cairo_image_surface_get_data(raster->surface);
    if (pixel == NULL) {
        return ASSAY_E_LIMIT;
    }
    for (int y = 0; y < source->height; y += factor) {
        for (int x = 0; x < source->width; x += factor) {
            *pixel++ = mean_at(painter, source, x, y, factor);
        }
    }
    painter->lib.cairo_surface_mark_dirty(raster->surface);
    return ASSAY_OK;
}

enum assay_err fmt_raster_read(struct fmt_painter *painter, int side_max,
                               struct fmt_raster *raster_out)
{
    const struct assay_bytes file = painter->order.parts[FMT_ORDER_FILE];
    const char *type = fmt_picture_type(file);
    struct source source = {.image = NULL};

    if (type == NULL) {
        return ASSAY_E_MALFORMED;
    }
    const struct fmt_container container = fmt_container_read(file, type);
    if (container.pixel_count > (uint64_t)FMT_PICTURE_PIXELS_MAX) {
        return ASSAY_E_LIMIT;
    }
    if (container.is_cut) {
        return ASSAY_E_TRUNCATED;
    }
    const enum assay_err err = fmt_sniff_picture(file) != NULL
                                   ? decode_gd(painter, type, &source)
                                   : decode_heif(painter, &source);
    if (err != ASSAY_OK) {
        return err;
    }
    const bool is_turned = container.orientation > 4;
    raster_out->orientation = container.orientation;
    raster_out->width = is_turned ? source.height : source.width;
    raster_out->height = is_turned ? source.width : source.height;
    return reduce(painter, &source, side_max, raster_out);
}

void fmt_raster_draw(const struct fmt_painter *painter,
                     const struct fmt_raster *raster, struct fmt_box box)
{
    cairo_t *canvas = painter->canvas;

    painter->lib.cairo_save(canvas);
    painter->lib.cairo_translate(canvas, box.x, box.y);
    painter->lib.cairo_scale(canvas, box.width, box.height);
    painter->lib.cairo_transform(canvas, &turns[raster->orientation - 1]);
    painter->lib.cairo_rectangle(canvas, 0, 0, 1, 1);
    painter->lib.cairo_scale(canvas, 1.0 / raster->columns, 1.0 / raster->rows);
    painter->lib.cairo_set_source_surface(canvas, raster->surface, 0, 0);
    painter->lib.cairo_pattern_set_extend(painter->lib.cairo_get_source(canvas),
                                          CAIRO_EXTEND_PAD);
    painter->lib.cairo_fill(canvas);
    painter->lib.cairo_restore(canvas);
}
