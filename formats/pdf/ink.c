/* SPDX-License-Identifier: Apache-2.0 */
#include "ink.h"

#include "protocol/reading/ascii.h"

#include <stdlib.h>

/* Differences of grey, out of 255. */
#define EDGE_MIN 24
#define INK_MIN 48

/* The rest is in heights of a word's box. Between these, counted from its top,
 * lie parts of all letters, and any line that strikes them out. */
#define LETTERS_TOP 0.25F
#define LETTERS_BOTTOM 0.85F
#define MIDDLE_TOP 0.33F
#define MIDDLE_BOTTOM 0.67F

/* No letter has a stroke, and no word has a gap, that is so long. */
#define STROKE_MIN 1.2F
#define BLANK_MIN 1.6F

/* A line is thinner than this. */
#define THICKNESS_MAX 0.15F

/* A word's box in a picture, turned so that the word runs along x. */
struct box {
    struct assay_bytes pixels;
    long picture_width;
    long left;
    long top;
    long length;
    long height;
    bool is_sideways;
    int paper; /* The grey that most of it has. */
};

/* What is outside of the page has no edges. */
static int grey_at(const struct box *box, long x, long y)
{
    const long column = box->left + (box->is_sideways ? y : x);
    const long row = box->top + (box->is_sideways ? x : y);
    const int grey =
        column < 0 || column >= box->picture_width || row < 0
            ? -1
            : assay_ascii_at(box->pixels,
                             (size_t)(row * box->picture_width + column));

    return grey < 0 ? UINT8_MAX : grey;
}

static long heights(const struct box *box, float count)
{
    return (long)((float)box->height * count + 0.5F);
}

static bool has_ink(const struct box *box, long x, long y)
{
    return abs(grey_at(box, x, y) - box->paper) > INK_MIN;
}

static int find_paper(const struct box *box)
{
    size_t counts[UINT8_MAX + 1] = {};
    int most = 0;

    for (long y = 0; y < box->height; y++) {
        for (long x = 0; x < box->length; x++) {
            const int grey = grey_at(box, x, y) | 15;

            most = ++counts[grey] > counts[most] ? grey : most;
        }
    }
    return most;
}

/* The header is "P5", the width and height, and "255", in three lines. */
static struct box box_of(const struct fmt_pdf_picture *picture,
                         const struct fmt_pdf_word *word)
{
    const struct fmt_pdf_box at = word->box;
    const long across = (long)((at.right - at.left) * picture->scale + 0.5F);
    const long down = (long)((at.bottom - at.top) * picture->scale + 0.5F);
    struct box box = {
        .pixels = picture->pgm,
        .left = (long)(at.left * picture->scale + 0.5F) - picture->left,
        .top = (long)(at.top * picture->scale + 0.5F) - picture->top,
        .length = word->is_sideways ? down : across,
        .height = word->is_sideways ? across : down,
        .is_sideways = word->is_sideways};

    (void)assay_ascii_line(&box.pixels);
    const struct assay_bytes size = assay_ascii_line(&box.pixels);

    (void)assay_ascii_line(&box.pixels);
    for (size_t i = 0; i < size.len && i < 6 && size.data[i] != ' '; i++) {
        box.picture_width = box.picture_width * 10 + (size.data[i] - '0');
    }
    box.paper = find_paper(&box);
    return box;
}

static bool has_edge(const struct box *box, long x)
{
    for (long y = heights(box, LETTERS_TOP); y < heights(box, LETTERS_BOTTOM);
         y++) {
        if (abs(grey_at(box, x, y) - grey_at(box, x - 2, y)) > EDGE_MIN) {
            return true;
        }
    }
    return false;
}

static bool has_blank(const struct box *box, long length_min)
{
    long begin = 0;

    for (long x = 2; x < box->length && x - begin < length_min; x++) {
        begin = has_edge(box, x) ? x : begin;
    }
    return box->length - begin >= length_min;
}

/* Whether a row has paper here and there, unlike the inside of a photo. */
static bool has_paper(const struct box *box, long begin, long end, long y)
{
    long count = 0;

    for (long x = begin; x < end; x++) {
        count += !has_ink(box, x, y);
    }
    return count * 10 > end - begin;
}

/* Looks for a stroke in a row, from a margin before the box to one after it. */
static bool has_stroke_in(const struct box *box, long y, long length_min,
                          long margin)
{
    const long thickness = heights(box, THICKNESS_MAX);
    long begin = -margin;

    for (long x = begin; x < box->length + margin; x++) {
        if (!has_ink(box, x, y)) {
            begin = x + 1;
        } else if (x + 1 - begin == length_min &&
                   (has_paper(box, begin, x, y - thickness) ||
                    has_paper(box, begin, x, y + thickness))) {
            return true;
        }
    }
    return false;
}

/* A line that joins letters ends with its word, so a stroke must go beyond. */
static bool has_stroke(const struct box *box, const struct fmt_pdf_word *word)
{
    const long margin = word->is_joined ? heights(box, THICKNESS_MAX) : 0;
    const long whole = box->length + margin - 1;
    const long part = heights(box, STROKE_MIN);
    const long length_min =
        word->is_joined || word->has_dash || whole < part ? whole : part;

    for (long y = heights(box, MIDDLE_TOP); y <= heights(box, MIDDLE_BOTTOM);
         y++) {
        if (has_stroke_in(box, y, length_min, margin)) {
            return true;
        }
    }
    return false;
}

enum fmt_pdf_ink fmt_pdf_ink_of(const struct fmt_pdf_picture *picture,
                                const struct fmt_pdf_word *word)
{
    const struct box box = box_of(picture, word);
    const long whole = box.length * 9 / 10;
    const long part = heights(&box, BLANK_MIN);

    /* An accent that is drawn by itself has no width. */
    if (box.length < box.height / 5) {
        return FMT_PDF_STANDS;
    }
    if (has_blank(&box, word->is_joined || word->has_dash || whole < part
                            ? whole
                            : part)) {
        return FMT_PDF_BLANK;
    }
    return has_stroke(&box, word) ? FMT_PDF_STRUCK : FMT_PDF_STANDS;
}

static float overlap(float begin, float end, const float other[2])
{
    return (end < other[1] ? end : other[1]) -
           (begin > other[0] ? begin : other[0]);
}

/* A watermark is much larger, and some programs draw a word twice for bold. */
bool fmt_pdf_is_overwritten(const struct fmt_pdf_word *word,
                            const struct fmt_pdf_word *later)
{
    const struct fmt_pdf_box own = word->box;
    const struct fmt_pdf_box over = later->box;
    const float height = own.bottom - own.top;

    return later->page == word->page && later->hash != word->hash &&
           over.bottom - over.top < 1.5F * height &&
           overlap(own.top, own.bottom, (float[]){over.top, over.bottom}) >
               0.7F * height &&
           overlap(own.left, own.right, (float[]){over.left, over.right}) >
               0.6F * (own.right - own.left);
}
