/* SPDX-License-Identifier: Apache-2.0 */
/*
 * painter.h - the libraries and the parts of the child that draws. The child
 * draws one picture and ends, so it frees little.
 */
#ifndef ASSAY_FORMATS_IMAGE_PAINTER_H
#define ASSAY_FORMATS_IMAGE_PAINTER_H

#include "order.h"
#include "system/library.h"

#include <gd.h>
#include <pango/pangocairo.h>

#define FMT_WHITE 0xffffff

/* clang-format off */
#define FMT_GD_MAP(X)                                                          \
    X(gdImageCreateFromGifPtr) X(gdImageCreateFromJpegPtr)                     \
    X(gdImageCreateFromPngPtr) X(gdImageCreateFromWebpPtr)                     \
    X(gdImageCreateTrueColor) X(gdImageGetTrueColorPixel) X(gdImageInterlace)  \
    X(gdImageJpegPtr) X(gdImagePngPtrEx) X(gdImageTrueColorToPalette)

/* libpangocairo brings cairo and GLib with it. */
#define FMT_PANGO_MAP(X)                                                       \
    X(cairo_arc) X(cairo_close_path) X(cairo_create) X(cairo_curve_to)         \
    X(cairo_fill) X(cairo_fill_preserve) X(cairo_font_options_create)          \
    X(cairo_font_options_set_hint_metrics)                                     \
    X(cairo_font_options_set_hint_style) X(cairo_get_source)                   \
    X(cairo_get_target) X(cairo_image_surface_create)                          \
    X(cairo_image_surface_get_data) X(cairo_line_to) X(cairo_move_to)          \
    X(cairo_new_path) X(cairo_paint) X(cairo_pattern_set_extend)               \
    X(cairo_rectangle) X(cairo_restore) X(cairo_rotate) X(cairo_save)          \
    X(cairo_scale) X(cairo_set_line_cap) X(cairo_set_line_join)                \
    X(cairo_set_line_width) X(cairo_set_source_rgba)                           \
    X(cairo_set_source_surface) X(cairo_stroke) X(cairo_stroke_preserve)       \
    X(cairo_surface_flush) X(cairo_surface_mark_dirty) X(cairo_transform)      \
    X(cairo_translate) X(g_utf8_make_valid)                                    \
    X(pango_cairo_context_set_font_options)                                    \
    X(pango_cairo_font_map_get_default) X(pango_cairo_layout_path)             \
    X(pango_context_set_round_glyph_positions)                                 \
    X(pango_font_description_from_string)                                      \
    X(pango_font_description_set_absolute_size)                                \
    X(pango_font_map_create_context) X(pango_font_map_list_families)           \
    X(pango_layout_get_extents) X(pango_layout_get_line_count)                 \
    X(pango_layout_get_line_readonly) X(pango_layout_is_ellipsized)            \
    X(pango_layout_new) X(pango_layout_set_alignment)                          \
    X(pango_layout_set_ellipsize) X(pango_layout_set_font_description)         \
    X(pango_layout_set_height) X(pango_layout_set_line_spacing)                \
    X(pango_layout_set_text) X(pango_layout_set_width) X(pango_layout_set_wrap)
/* clang-format on */

struct fmt_painter {
    struct {
        FMT_GD_MAP(SYSTEM_LIBRARY_MEMBER)
    } gd;
    struct {
        FMT_PANGO_MAP(SYSTEM_LIBRARY_MEMBER)
    } lib;
    struct fmt_order order;
    char reason[FMT_ORDER_REASON_SIZE];
    PangoContext *fonts;
    cairo_t *canvas;
    int width; /* Of the canvas. */
    int height;
};

struct fmt_box {
    double x;
    double y;
    double width;
    double height;
};

/* A decoded picture. */
struct fmt_raster {
    cairo_surface_t *surface; /* As it is stored, and perhaps reduced. */
    int columns;
    int rows;
    int orientation;
    double width; /* Upright, before it was reduced. */
    double height;
};

/* Decodes the order's file, to less than twice side_max. The errors are those
 * of fmt_picture_redraw. */
ASSAY_MUST_CHECK enum assay_err fmt_raster_read(struct fmt_painter *painter,
                                                int side_max,
                                                struct fmt_raster *raster_out);

/* Fills a box with the upright picture. */
void fmt_raster_draw(const struct fmt_painter *painter,
                     const struct fmt_raster *raster, struct fmt_box box);

enum fmt_face { FMT_FACE_SANS, FMT_FACE_SANS_BOLD, FMT_FACE_SERIF_BOLD };

struct fmt_style {
    enum fmt_face face;
    double size; /* Pixels. It may shrink to size_min before lines break. */
    double size_min;
    double width_max;
    int lines_max;
    bool is_centred;
};

/* A text that is shaped and broken into lines. */
struct fmt_lettering {
    PangoLayout *layout;
    struct fmt_box box; /* Within the layout. No text has no height. */
    double size;
    bool is_rtl;
};

/* False if there is no font at all. */
bool fmt_lettering_open(struct fmt_painter *painter);

struct fmt_lettering fmt_lettering_set(const struct fmt_painter *painter,
                                       enum fmt_order_part part,
                                       struct fmt_style style);

/* Makes its outline the path, with the top left corner at x and y. */
void fmt_lettering_trace(const struct fmt_painter *painter,
                         const struct fmt_lettering *text, double x, double y);

void fmt_painter_colour(const struct fmt_painter *painter, uint32_t colour,
                        double opacity);

/* Draws the order's finding across the canvas. */
void fmt_finding_draw_band(const struct fmt_painter *painter);

/* Draws the card on the canvas. logo may be NULL. */
void fmt_finding_draw_card(const struct fmt_painter *painter,
                           const struct fmt_raster *logo);

#endif
