/* SPDX-License-Identifier: Apache-2.0 */
#include "painter.h"

/* A text that doesn't fit is tried again at this part of its size. */
#define SHRINK 0.92

/* Without these names, DejaVu would be chosen for Arabic and Hebrew. */
#define FALLBACKS "Noto Sans Arabic,Noto Sans Hebrew,"

static const char *const faces[] = {
    [FMT_FACE_SANS] = "Noto Sans," FALLBACKS "sans-serif",
    [FMT_FACE_SANS_BOLD] = "Noto Sans," FALLBACKS "sans-serif Bold",
    [FMT_FACE_SERIF_BOLD] = "Noto Serif," FALLBACKS "serif Bold"};

/* Valid UTF-8 in one paragraph. */
static char *cleaned(const struct fmt_painter *painter, struct assay_bytes text)
{
    char *clean = painter->lib.g_utf8_make_valid((const char *)text.data,
                                                 (gssize)text.len);

    for (char *at = clean; *at != '\0'; at++) {
        if ((uint8_t)*at < ' ') {
            *at = ' ';
        }
    }
    return clean;
}

/* Returns whether the whole text fits. */
static bool try_size(const struct fmt_painter *painter,
                     const struct fmt_lettering *text, enum fmt_face face,
                     int lines_max)
{
    PangoFontDescription *font =
        painter->lib.pango_font_description_from_string(faces[face]);

    painter->lib.pango_font_description_set_absolute_size(
        font, text->size * PANGO_SCALE);
    painter->lib.pango_layout_set_font_description(text->layout, font);
    painter->lib.pango_layout_set_height(text->layout, -lines_max);
    return !painter->lib.pango_layout_is_ellipsized(text->layout);
}

/* One line is best, even if it is a quarter smaller. A word is broken only at
 * the smallest size. */
static void fit(const struct fmt_painter *painter, struct fmt_lettering *text,
                const struct fmt_style *style)
{
    PangoRectangle extent;

    while (true) {
        const bool is_last = text->size <= style->size_min;
        const bool may_break = is_last || text->size < 0.75 * style->size;

        painter->lib.pango_layout_set_wrap(
            text->layout, is_last ? PANGO_WRAP_WORD_CHAR : PANGO_WRAP_WORD);
        const bool is_whole = try_size(painter, text, style->face,
                                       may_break ? style->lines_max : 1);
        painter->lib.pango_layout_get_extents(text->layout, NULL, &extent);
        if (is_last ||
            (is_whole && extent.width <= style->width_max * PANGO_SCALE)) {
            return;
        }
        text->size = MAX(text->size * SHRINK, style->size_min);
    }
}

/* Pango would draw a box with a number for a character that no font has. */
static void hide_unknown(const struct fmt_painter *painter, PangoLayout *layout)
{
    for (int i = 0; i < painter->lib.pango_layout_get_line_count(layout); i++) {
        const GSList *run =
            painter->lib.pango_layout_get_line_readonly(layout, i)->runs;

        for (; run != NULL; run = run->next) {
            PangoGlyphString *glyphs = ((PangoGlyphItem *)run->data)->glyphs;

            for (int at = 0; at < glyphs->num_glyphs; at++) {
                PangoGlyph *glyph = &glyphs->glyphs[at].glyph;

                *glyph = *glyph & PANGO_GLYPH_UNKNOWN_FLAG ? PANGO_GLYPH_EMPTY
                                                           : *glyph;
            }
        }
    }
}

bool fmt_lettering_open(struct fmt_painter *painter)
{
    PangoFontMap *map = painter->lib.pango_cairo_font_map_get_default();
    cairo_font_options_t *options = painter->lib.cairo_font_options_create();
    PangoFontFamily **families = NULL;
    int count = 0;

    painter->lib.pango_font_map_list_families(map, &families, &count);
    painter->fonts = painter->lib.pango_font_map_create_context(map);
    painter->lib.cairo_font_options_set_hint_style(options,
                                                   CAIRO_HINT_STYLE_NONE);
    painter->lib.cairo_font_options_set_hint_metrics(options,
                                                     CAIRO_HINT_METRICS_OFF);
    painter->lib.pango_cairo_context_set_font_options(painter->fonts, options);
    painter->lib.pango_context_set_round_glyph_positions(painter->fonts, FALSE);
    /* Pango lists Sans, Serif, Monospace and System-ui even without a font. */
    return count > 4;
}

struct fmt_lettering fmt_lettering_set(const struct fmt_painter *painter,
                                       enum fmt_order_part part,
                                       struct fmt_style style)
{
    const struct assay_bytes words = painter->order.parts[part];
    PangoLayout *layout = painter->lib.pango_layout_new(painter->fonts);
    struct fmt_lettering text = {.layout = layout, .size = style.size};
    PangoRectangle ink;

    painter->lib.pango_layout_set_text(layout, cleaned(painter, words), -1);
    painter->lib.pango_layout_set_width(layout,
                                        (int)(style.width_max * PANGO_SCALE));
    painter->lib.pango_layout_set_ellipsize(layout, PANGO_ELLIPSIZE_END);
    painter->lib.pango_layout_set_line_spacing(layout, 0.9F);
    painter->lib.pango_layout_set_alignment(
        layout, style.is_centred ? PANGO_ALIGN_CENTER : PANGO_ALIGN_LEFT);
    fit(painter, &text, &style);
    hide_unknown(painter, layout);
    painter->lib.pango_layout_get_extents(layout, &ink, NULL);
    text.box = (struct fmt_box){
        (double)ink.x / PANGO_SCALE, (double)ink.y / PANGO_SCALE,
        (double)ink.width / PANGO_SCALE, (double)ink.height / PANGO_SCALE};
    text.is_rtl =
        painter->lib.pango_layout_get_line_readonly(layout, 0)->resolved_dir ==
        PANGO_DIRECTION_RTL;
    return text;
}

void fmt_lettering_trace(const struct fmt_painter *painter,
                         const struct fmt_lettering *text, double x, double y)
{
    painter->lib.cairo_new_path(painter->canvas);
    painter->lib.cairo_move_to(painter->canvas, x - text->box.x,
                               y - text->box.y);
    painter->lib.pango_cairo_layout_path(painter->canvas, text->layout);
}
