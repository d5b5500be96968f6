/* SPDX-License-Identifier: Apache-2.0 */
/* How a finding looks: as a band at a picture's foot, and on a card.
 *
 * The band along the foot has the finding's sign and words and the desks'
 * names, in the page's language. The words are repeated faintly over the rest,
 * so that a piece which is cut out still has them. A picture that is too small
 * or narrow for the band is enlarged or gets a margin.
 */
#include "painter.h"

/* From web/assets/room.css. */
#define PAPER 0xfbfaf6
#define INK 0x1b1a17
#define SOFT 0x5e5a52

#define TILT (-0.14) /* Radians. */
#define BAND_OPACITY 0.86

/* A sign's side and the gap behind it, in sizes of its words. */
#define SIGN_SIDE 0.98
#define SIGN_GAP 0.3

#define CARD_MARGIN 84.0
#define CARD_BAR 22.0
#define CARD_RULE 196.0
#define LOGO_HEIGHT 96.0
#define LOGO_WIDTH_MAX 360.0

/* Signs are strokes, since few fonts have them all. In a square from -50 to 50,
 * each line begins at a point and goes on straight (L) or in a curve (C). */
static const struct stroke {
    char kind;
    signed char at[6];
} strokes[][12] = {
    [FMT_SIGN_OPEN] = {{'M', {-14, -13}},
                       {'C', {-14, -31, 15, -31, 15, -13}},
                       {'C', {15, -2, 0, -3, 0, 9}},
                       {'M', {0, 26}},
                       {'L', {0, 27}}},
    [FMT_SIGN_TRUE] = {{'M', {-22, 2}}, {'L', {-7, 18}}, {'L', {22, -17}}},
    [FMT_SIGN_MIXED] = {{'M', {-23, -9}},
                        {'C', {-8, -29, 8, 5, 23, -15}},
                        {'M', {-23, 15}},
                        {'C', {-8, -5, 8, 29, 23, 9}}},
    [FMT_SIGN_DIFFER] = {{'M', {-22, -15}},
                         {'L', {24, -15}},
                         {'M', {13, -27}},
                         {'L', {25, -15}},
                         {'L', {13, -3}},
                         {'M', {22, 15}},
                         {'L', {-24, 15}},
                         {'M', {-13, 27}},
                         {'L', {-25, 15}},
                         {'L', {-13, 3}}},
    [FMT_SIGN_FALSE] = {{'M', {-18, -18}},
                        {'L', {18, 18}},
                        {'M', {18, -18}},
                        {'L', {-18, 18}}},
    [FMT_SIGN_MISLEADING] = {
        {'M', {0, -26}}, {'L', {0, 7}}, {'M', {0, 26}}, {'L', {0, 27}}}};

struct colours {
    uint32_t front;
    uint32_t back;
};

static void trace_stroke(const struct fmt_painter *painter,
                         const struct stroke *stroke)
{
    const signed char *at = stroke->at;

    if (stroke->kind == 'C') {
        painter->lib.cairo_curve_to(painter->canvas, at[0], at[1], at[2], at[3],
                                    at[4], at[5]);
    } else if (stroke->kind == 'L') {
        painter->lib.cairo_line_to(painter->canvas, at[0], at[1]);
    } else {
        painter->lib.cairo_move_to(painter->canvas, at[0], at[1]);
    }
}

/* A disc, or for "misleading" a rounded square, with the sign in it. */
static void draw_sign(const struct fmt_painter *painter, struct fmt_box box,
                      struct colours colours)
{
    const enum fmt_sign sign = painter->order.sign;
    const double radius = sign == FMT_SIGN_MISLEADING ? 18 : 50;
    cairo_t *canvas = painter->canvas;

    painter->lib.cairo_save(canvas);
    painter->lib.cairo_translate(canvas, box.x + box.width / 2,
                                 box.y + box.height / 2);
    painter->lib.cairo_scale(canvas, box.width / 100, box.width / 100);
    painter->lib.cairo_new_path(canvas);
    for (int corner = 0; corner < 4; corner++) {
        painter->lib.cairo_arc(canvas, 50 - radius, 50 - radius, radius, 0,
                               G_PI_2);
        painter->lib.cairo_rotate(canvas, G_PI_2);
    }
    fmt_painter_colour(painter, colours.front, 1);
    painter->lib.cairo_fill(canvas);
    for (const struct stroke *at = strokes[sign]; at->kind != '\0'; at++) {
        trace_stroke(painter, at);
    }
    fmt_painter_colour(painter, colours.back, 1);
    painter->lib.cairo_set_line_cap(canvas, CAIRO_LINE_CAP_ROUND);
    painter->lib.cairo_set_line_join(canvas, CAIRO_LINE_JOIN_ROUND);
    painter->lib.cairo_set_line_width(canvas, sign == FMT_SIGN_DIFFER ? 8 : 11);
    painter->lib.cairo_stroke(canvas);
    painter->lib.cairo_restore(canvas);
}

static void draw_text(const struct fmt_painter *painter,
                      const struct fmt_lettering *text, struct fmt_box at,
                      uint32_t colour)
{
    fmt_lettering_trace(painter, text, at.x, at.y);
    fmt_painter_colour(painter, colour, 1);
    painter->lib.cairo_fill(painter->canvas);
}

/* The size of the words together with their sign. */
static struct fmt_box measure(const struct fmt_lettering *words)
{
    return (struct fmt_box){
        .width = words->size * (SIGN_SIDE + SIGN_GAP) + words->box.width,
        .height = MAX(words->size * SIGN_SIDE, words->box.height)};
}

static void draw_finding(const struct fmt_painter *painter,
                         const struct fmt_lettering *words, struct fmt_box box,
                         struct colours colours)
{
    struct fmt_box sign = {box.x, box.y, words->size * SIGN_SIDE, box.height};
    struct fmt_box text = {.x = box.x,
                           .y = box.y + (box.height - words->box.height) / 2};

    if (words->is_rtl) {
        sign.x += box.width - sign.width;
    } else {
        text.x += box.width - words->box.width;
    }
    draw_sign(painter, sign, colours);
    draw_text(painter, words, text, colours.front);
}

/* Repeats the words faintly over the picture, so that it still has them when
 * the band is cut off. */
static void draw_echoes(const struct fmt_painter *painter, double size)
{
    const struct fmt_lettering words =
        fmt_lettering_set(painter, FMT_ORDER_WORDS,
                          (struct fmt_style){FMT_FACE_SANS_BOLD, size, size / 2,
                                             20 * size, 1, false});
    const double step_x = words.box.width + 4 * size;
    const double step_y = 6 * size;
    const int columns = (int)(painter->width / step_x / 2) + 2;
    const int rows =
        (int)((painter->height + painter->width / 6.0) / step_y / 2);

    painter->lib.cairo_save(painter->canvas);
    painter->lib.cairo_translate(painter->canvas, painter->width / 2.0,
                                 painter->height / 2.0);
    painter->lib.cairo_rotate(painter->canvas, TILT);
    painter->lib.cairo_set_line_join(painter->canvas, CAIRO_LINE_JOIN_ROUND);
    painter->lib.cairo_set_line_width(painter->canvas, size / 8);
    for (int row = -rows - 1; row <= rows; row++) {
        const double y = (row + 0.5) * step_y;

        for (int column = -columns; column <= columns; column++) {
            fmt_lettering_trace(painter, &words,
                                (column + (row & 1) / 2.0) * step_x -
                                    words.box.width / 2,
                                y - words.box.height / 2);
            fmt_painter_colour(painter, FMT_WHITE, 0.4);
            painter->lib.cairo_stroke_preserve(painter->canvas);
            fmt_painter_colour(painter, painter->order.colour, 0.5);
            painter->lib.cairo_fill(painter->canvas);
        }
    }
    painter->lib.cairo_restore(painter->canvas);
}

void fmt_finding_draw_band(const struct fmt_painter *painter)
{
    const double width = painter->width;
    const double size = MIN(width / 16, painter->height / 13.0);
    const double by_size = MAX(size * 0.48, MIN(size * 0.65, 15));
    const struct fmt_lettering words = fmt_lettering_set(
        painter, FMT_ORDER_WORDS,
        (struct fmt_style){FMT_FACE_SANS_BOLD, size, size * 0.55,
                           0.9 * width - size * 1.2, 2, false});
    const struct fmt_lettering by = fmt_lettering_set(
        painter, FMT_ORDER_BY,
        (struct fmt_style){FMT_FACE_SANS, by_size, by_size * 0.85, 0.86 * width,
                           2, true});
    struct fmt_box box = measure(&words);
    const double padding = size * 0.26;
    const double height = box.height + 2 * padding +
                          (by.box.height > 0 ? by.box.height + size * 0.18 : 0);
    cairo_t *canvas = painter->canvas;

    draw_echoes(painter, MAX(size * 0.6, by_size));
    painter->lib.cairo_translate(canvas, width / 2,
                                 painter->height - height / 2);
    painter->lib.cairo_rectangle(canvas, -width, -height / 2, 2 * width,
                                 height);
    fmt_painter_colour(painter, painter->order.colour, BAND_OPACITY);
    painter->lib.cairo_fill_preserve(canvas);
    fmt_painter_colour(painter, FMT_WHITE, 0.9);
    painter->lib.cairo_set_line_width(canvas, size / 28);
    painter->lib.cairo_stroke(canvas);
    box.x = -box.width / 2;
    box.y = padding - height / 2;
    draw_finding(painter, &words, box,
                 (struct colours){FMT_WHITE, painter->order.colour});
    draw_text(painter, &by,
              (struct fmt_box){.x = -by.box.width / 2,
                               .y = height / 2 - padding - by.box.height},
              FMT_WHITE);
}

static void fill(const struct fmt_painter *painter, struct fmt_box box,
                 uint32_t colour)
{
    painter->lib.cairo_rectangle(painter->canvas, box.x, box.y, box.width,
                                 box.height);
    fmt_painter_colour(painter, colour, 1);
    painter->lib.cairo_fill(painter->canvas);
}

/* The left edge of something that begins indent from the card's margin. */
static double left_of(const struct fmt_painter *painter, double indent,
                      double width, bool is_rtl)
{
    return is_rtl ? painter->width - CARD_MARGIN - indent - width
                  : CARD_MARGIN + indent;
}

/* The logo and the site's name, around the height of middle. */
static void draw_masthead(const struct fmt_painter *painter,
                          const struct fmt_raster *logo, double middle,
                          double scale, bool is_rtl)
{
    struct fmt_box box = {0};

    if (logo != NULL) {
        const double zoom = MIN(scale * LOGO_HEIGHT / logo->height,
                                LOGO_WIDTH_MAX / logo->width);

        box.width = logo->width * zoom;
        box.height = logo->height * zoom;
    }
    const double indent = logo != NULL ? box.width + 28 * scale : 0;
    const struct fmt_lettering name = fmt_lettering_set(
        painter, FMT_ORDER_SITE_NAME,
        (struct fmt_style){FMT_FACE_SERIF_BOLD, 58 * scale, 36 * scale,
                           painter->width - 2 * CARD_MARGIN - indent, 2,
                           false});
    is_rtl = scale > 1 ? name.is_rtl : is_rtl;
    if (logo != NULL) {
        box.x = left_of(painter, 0, box.width, is_rtl);
        box.y = middle - box.height / 2;
        fmt_raster_draw(painter, logo, box);
    }
    box.x = left_of(painter, indent, name.box.width, is_rtl);
    box.y = middle - name.box.height / 2;
    draw_text(painter, &name, box, INK);
}

void fmt_finding_draw_card(const struct fmt_painter *painter,
                           const struct fmt_raster *logo)
{
    const double width = painter->width;
    const double height = painter->height;
    const double room = width - 2 * CARD_MARGIN;

    fill(painter, (struct fmt_box){0, 0, width, height}, PAPER);
    fill(painter, (struct fmt_box){0, 0, width, CARD_BAR},
         painter->order.site_colour);
    if (painter->order.parts[FMT_ORDER_WORDS].len == 0) {
        draw_masthead(painter, logo, (height + CARD_BAR) / 2, 1.8, false);
        return;
    }
    const struct fmt_lettering words = fmt_lettering_set(
        painter, FMT_ORDER_WORDS,
        (struct fmt_style){FMT_FACE_SANS_BOLD, 140, 44, room - 150, 2, false});
    const struct fmt_lettering by = fmt_lettering_set(
        painter, FMT_ORDER_BY,
        (struct fmt_style){FMT_FACE_SANS, 44, 36, room, 2, false});
    const double gap = by.box.height > 0 ? 44 : 0;
    struct fmt_box box = measure(&words);

    draw_masthead(painter, logo, (CARD_BAR + CARD_RULE) / 2, 1, words.is_rtl);
    fill(painter, (struct fmt_box){CARD_MARGIN, CARD_RULE, room, 2}, INK);
    fill(painter, (struct fmt_box){CARD_MARGIN, CARD_RULE + 6, room, 2}, INK);
    box.x = left_of(painter, 0, box.width, words.is_rtl);
    box.y = (height + CARD_RULE - box.height - gap - by.box.height) / 2;
    draw_finding(painter, &words, box,
                 (struct colours){painter->order.colour, PAPER});
    box.x = left_of(painter, 0, by.box.width, words.is_rtl);
    box.y += box.height + gap;
    draw_text(painter, &by, box, SOFT);
}
