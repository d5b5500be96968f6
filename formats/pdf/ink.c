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

/* Both in a number, where one digit matters. */
#define DIGIT_MIN 0.5F

/* In pixels. A narrower word, or an accent by itself, can't be judged. */
#define LENGTH_MIN 8

/* A stroke is thinner than this. */
#define THICKNESS_MAX 0.12F

/* Where no letters are drawn, a line may be as short as an "i", and thicker. */
#define LINE_MIN 0.2F
#define LINE_THICKNESS_MAX 0.2F

/* Even small letters reach above and below this row. */
#define CORE 0.55F

/* How far a stroke must go beyond a word that has a line of its own. */
#define OVERHANG 0.15F

/* Two pixels beside a stroke, so much of a row is paper, in percent. Letters
 * that run into each other have no such straight edge, nor has a photo. */
#define PAPER_MIN 30

/* Letters go on below a stroke, but not below their own feet. */
#define PAPER_BELOW_MAX 92

/* A word's box in a picture, turned so that the word runs along x. */
struct box {
    struct assay_bytes pixels;
    long picture_width;
    long left;
    long top;
    long length;
    long height;
    bool is_sideways;
    /* The same box without its letters. A scan's letters stay in that picture,
     * so it has none, and its paper is the grey that most of it has. */
    const struct box *ground;
    int paper;
};

/* Pixels in a row of a box that all have ink, or the same grey. */
struct stroke {
    long begin;
    long end;
    long y;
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
    const int paper =
        box->ground != nullptr ? grey_at(box->ground, x, y) : box->paper;

    return abs(grey_at(box, x, y) - paper) > INK_MIN;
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
                         struct assay_bytes pgm,
                         const struct fmt_pdf_word *word)
{
    const struct fmt_pdf_box at = word->box;
    const long across = (long)((at.right - at.left) * picture->scale + 0.5F);
    const long down = (long)((at.bottom - at.top) * picture->scale + 0.5F);
    struct box box = {
        .pixels = pgm,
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

static size_t count_edges(const struct box *box)
{
    size_t count = 0;

    for (long x = 2; x < box->length; x++) {
        count += has_edge(box, x);
    }
    return count;
}

static bool has_blank(const struct box *box, long length_min)
{
    long begin = 0;

    for (long x = 2; x < box->length && x - begin < length_min; x++) {
        begin = has_edge(box, x) ? x : begin;
    }
    return box->length - begin >= length_min;
}

/* How much of a row along a stroke is paper, in percent. */
static long paper_in(const struct box *box, struct stroke stroke, long y)
{
    long count = 0;

    for (long x = stroke.begin; x < stroke.end; x++) {
        count += !has_ink(box, x, y);
    }
    return count * 100 / (stroke.end - stroke.begin);
}

/* How often a stroke is alone, as it is between two letters. */
static size_t count_gaps(const struct box *box, struct stroke stroke)
{
    const long reach = heights(box, THICKNESS_MAX);
    bool was_alone = false;
    size_t count = 0;

    for (long x = stroke.begin; x < stroke.end; x++) {
        bool is_alone = true;

        for (long y = heights(box, LETTERS_TOP);
             is_alone && y < heights(box, LETTERS_BOTTOM); y++) {
            is_alone = labs(y - stroke.y) <= reach || !has_ink(box, x, y);
        }
        count += is_alone && !was_alone;
        was_alone = is_alone;
    }
    return count;
}

/* It goes through all of the word, or through several of its letters. */
static bool strikes(const struct box *box, const struct fmt_pdf_word *word,
                    struct stroke stroke)
{
    const long length = stroke.end - stroke.begin;
    const long whole =
        box->length - 1 + (word->is_joined ? heights(box, OVERHANG) : 0);
    const bool may_be_part =
        !word->is_joined && !word->has_dash &&
        length >= heights(box, word->is_number ? DIGIT_MIN : STROKE_MIN);

    return (length >= whole || (may_be_part && count_gaps(box, stroke) > 1)) &&
           (paper_in(box, stroke, stroke.y - 2) >= PAPER_MIN ||
            paper_in(box, stroke, stroke.y + 2) >= PAPER_MIN) &&
           paper_in(box, stroke, stroke.y + heights(box, THICKNESS_MAX)) <=
               PAPER_BELOW_MAX;
}

static bool has_stroke(const struct box *box, const struct fmt_pdf_word *word)
{
    const long margin = word->is_joined ? heights(box, OVERHANG) : 0;
    const long end = box->length + margin;

    for (long y = heights(box, MIDDLE_TOP); y <= heights(box, MIDDLE_BOTTOM);
         y++) {
        for (long begin = -margin, x = begin; x <= end; x++) {
            if (x < end && has_ink(box, x, y)) {
                continue;
            }
            if (x > begin && strikes(box, word, (struct stroke){begin, x, y})) {
                return true;
            }
            begin = x + 1;
        }
    }
    return false;
}

static bool has_grey(const struct box *box, long x, long y, int grey)
{
    return y >= 0 && y < box->height &&
           abs(grey_at(box, x, y) - grey) <= INK_MIN;
}

/* Whether a stretch of the ground is a part of a thin line, or of a bar that
 * hides the letters. Paper and markers are thick, and letters show on them. The
 * rim of a marker is thin, but has another grey on each side. The lines of
 * seals and signatures are thin, but not level. */
static bool is_line_or_bar(const struct box *box, struct stroke stroke)
{
    const struct box *ground = box->ground;
    const int grey = grey_at(ground, stroke.begin, stroke.y);
    long level = -1;
    bool is_line = true;
    bool is_bar = stroke.y == heights(box, CORE);

    for (long x = stroke.begin; x < stroke.end && (is_line || is_bar); x++) {
        long top = stroke.y;

        while (has_grey(ground, x, top - 1, grey)) {
            top--;
        }
        long end = top;

        for (; has_grey(ground, x, end, grey); end++) {
            is_bar &=
                abs(grey_at(box, x, end) - grey_at(ground, x, end)) <= EDGE_MIN;
        }
        level = x == stroke.begin + 1 ? top : level;
        is_line &= (level < 0 || top == level || x + 1 == stroke.end) &&
                   end - top <= heights(box, LINE_THICKNESS_MAX) &&
                   abs(grey_at(ground, x, top - 2) -
                       grey_at(ground, x, end + 1)) <= EDGE_MIN;
    }
    return is_line || is_bar;
}

static bool has_line_or_bar(const struct box *box)
{
    for (long y = heights(box, MIDDLE_TOP); y <= heights(box, MIDDLE_BOTTOM);
         y++) {
        for (long begin = 0, x = 1; x <= box->length; x++) {
            if (x < box->length &&
                has_grey(box->ground, x, y, grey_at(box->ground, begin, y))) {
                continue;
            }
            if (x - begin >= heights(box, LINE_MIN) &&
                is_line_or_bar(box, (struct stroke){begin, x, y})) {
                return true;
            }
            begin = x;
        }
    }
    return false;
}

enum fmt_pdf_ink fmt_pdf_ink_of(const struct fmt_pdf_picture *picture,
                                const struct fmt_pdf_word *word)
{
    const struct box ground = box_of(picture, picture->ground, word);
    struct box box = box_of(picture, picture->pgm, word);
    const long whole = box.length * 9 / 10;
    const long part = heights(&box, word->is_number ? DIGIT_MIN : BLANK_MIN);

    if (box.length < LENGTH_MIN || box.length < box.height / 5) {
        return FMT_PDF_STANDS;
    }
    if (has_blank(&box, word->is_joined || word->has_dash || whole < part
                            ? whole
                            : part)) {
        return FMT_PDF_BLANK;
    }
    if (2 * count_edges(&ground) < count_edges(&box)) {
        box.ground = &ground;
    } else {
        box.paper = find_paper(&box);
    }
    return has_stroke(&box, word) ||
                   (box.ground != nullptr && has_line_or_bar(&box))
               ? FMT_PDF_STRUCK
               : FMT_PDF_STANDS;
}

/* The part of the shorter one of two stretches that the other has, too. */
static float overlap(float begin, float end, const float other[2])
{
    const float shared = (end < other[1] ? end : other[1]) -
                         (begin > other[0] ? begin : other[0]);
    const float own = end - begin;
    const float its = other[1] - other[0];

    return shared > 0 ? shared / (own < its ? own : its) : 0;
}

/* A watermark is much larger, and logos tuck a small letter into a large one.
 * Some programs draw a word twice, perhaps in pieces, to make it bold. */
bool fmt_pdf_is_overwritten(const struct fmt_pdf_word *word,
                            const struct fmt_pdf_word *later)
{
    const struct fmt_pdf_box own = word->box;
    const struct fmt_pdf_box over = later->box;
    const float height = own.bottom - own.top;

    const bool is_small_letter = (later->letters & (later->letters - 1)) == 0 &&
                                 over.bottom - over.top < 0.9F * height;

    return later->page == word->page && !is_small_letter &&
           (later->letters & ~word->letters) != 0 &&
           (word->letters & ~later->letters) != 0 &&
           over.bottom - over.top < 1.5F * height &&
           overlap(own.top, own.bottom, (float[]){over.top, over.bottom}) >
               0.7F &&
           overlap(own.left, own.right, (float[]){over.left, over.right}) >
               0.6F;
}
