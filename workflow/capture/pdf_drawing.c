/* SPDX-License-Identifier: Apache-2.0 */
#include "pdf_drawing.h"

#include "formats/pdf/ink.h"
#include "protocol/reading/ascii.h"
#include "system/array.h"
#include "system/sandbox.h"

#include <stdio.h>

#define TIME_MAX_S 10

/* Pixels for each point. Small letters must not run into each other. */
#define SCALE 4

/* In pixels. A larger part of a page is drawn smaller. */
#define SIDE_MAX 4096

/* In points: around the words, and the side of the largest page of a PDF. */
#define MARGIN 12
#define PAGE_MAX 14400

/* Boxes that cover their area so often lie on top of each other. */
#define OVERLAP_MAX 8

/* What pdftoppm has written, with letters and without. */
struct drawings {
    struct system_output whole;
    struct system_output ground;
};

struct passage {
    struct assay_bytes file;
    const struct fmt_pdf_word *words; /* All of its pages. */
    size_t word_count;
    size_t first_page;
    struct fmt_range quote;
};

static bool is_quoted(const struct passage *passage, size_t index, size_t page)
{
    const struct fmt_pdf_word *word = &passage->words[index];

    return word->page == page && word->in_text.begin < passage->quote.end &&
           word->in_text.end > passage->quote.begin;
}

static float area_of(struct fmt_pdf_box box)
{
    return (box.right - box.left + 1) * (box.bottom - box.top + 1);
}

/* Around the quoted words of a page. ASSAY_E_NOT_FOUND if it has none,
 * ASSAY_E_LIMIT if it would take too long to look at them. */
static enum assay_err find_area(const struct passage *passage, size_t page,
                                struct fmt_pdf_box *area)
{
    size_t count = 0;
    float covered = 0;

    for (size_t i = 0; i < passage->word_count; i++) {
        const struct fmt_pdf_box box = passage->words[i].box;

        if (is_quoted(passage, i, page)) {
            *area = count++ > 0 ? fmt_pdf_box_around(*area, box) : box;
            covered += area_of(box);
        }
    }
    if (covered > OVERLAP_MAX * area_of(*area) || area->left < -PAGE_MAX ||
        area->top < -PAGE_MAX || area->right > PAGE_MAX ||
        area->bottom > PAGE_MAX) {
        return ASSAY_E_LIMIT;
    }
    return count > 0 ? ASSAY_OK : ASSAY_E_NOT_FOUND;
}

static enum assay_err draw(const struct passage *passage, size_t page,
                           struct fmt_pdf_box area,
                           struct fmt_pdf_picture *picture,
                           struct drawings *drawings)
{
    const float width = area.right - area.left + 2 * MARGIN;
    const float height = area.bottom - area.top + 2 * MARGIN;
    const float side = width > height ? width : height;
    const int dpi =
        side * SCALE > SIDE_MAX ? (int)(72 * SIDE_MAX / side) : 72 * SCALE;
    char texts[6][sizeof("-2147483648")];
    const char *argv[] = {
        "pdftoppm", "-freetype", "yes",    "-gray", "-cropbox", "-r",
        texts[0],   "-f",        texts[1], "-l",    texts[1],   "-x",
        texts[2],   "-y",        texts[3], "-W",    texts[4],   "-H",
        texts[5],   "-",         NULL};

    picture->scale = (float)dpi / 72;
    picture->left =
        area.left > MARGIN ? (int)((area.left - MARGIN) * picture->scale) : 0;
    picture->top =
        area.top > MARGIN ? (int)((area.top - MARGIN) * picture->scale) : 0;
    const int numbers[] = {dpi,
                           (int)(passage->first_page + page - 1),
                           picture->left,
                           picture->top,
                           (int)(width * picture->scale),
                           (int)(height * picture->scale)};

    for (size_t i = 0; i < sizeof(numbers) / sizeof(*numbers); i++) {
        (void)snprintf(texts[i], sizeof(texts[i]), "%d", numbers[i]);
    }
    enum assay_err err =
        system_sandbox_run(argv, passage->file, TIME_MAX_S, &drawings->whole);

    /* Without FreeType, poppler draws everything but the letters of fonts. */
    argv[2] = "no";
    if (err == ASSAY_OK) {
        err = system_sandbox_run(argv, passage->file, TIME_MAX_S,
                                 &drawings->ground);
    }
    picture->pgm = assay_buffer_bytes(&drawings->whole.output);
    picture->ground = assay_buffer_bytes(&drawings->ground.output);
    return err;
}

static bool is_overwritten(const struct passage *passage, size_t index)
{
    for (size_t i = index + 1; i < passage->word_count; i++) {
        if (fmt_pdf_is_overwritten(&passage->words[index],
                                   &passage->words[i])) {
            return true;
        }
    }
    return false;
}

/* Without a font for them, poppler leaves out words that readers do see. */
static bool lacks_font(const struct system_output *result)
{
    const struct assay_bytes errors = assay_buffer_bytes(&result->errors);

    return assay_ascii_contains(errors, "couldn't find a font") ||
           assay_ascii_contains(errors, "couldn't create a font");
}

static enum assay_err look_at_page(const struct passage *passage, size_t page,
                                   bool *stands)
{
    struct fmt_pdf_picture picture = {};
    struct drawings drawings = {};
    struct fmt_pdf_box area = {};
    enum assay_err err = find_area(passage, page, &area);

    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    err = draw(passage, page, area, &picture, &drawings);
    for (size_t i = 0; err == ASSAY_OK && *stands && i < passage->word_count;
         i++) {
        if (is_quoted(passage, i, page)) {
            const enum fmt_pdf_ink ink =
                fmt_pdf_ink_of(&picture, &passage->words[i]);

            *stands = !is_overwritten(passage, i) &&
                      (ink == FMT_PDF_STANDS ||
                       (ink == FMT_PDF_BLANK && lacks_font(&drawings.whole)));
        }
    }
    system_output_clear(&drawings.whole);
    system_output_clear(&drawings.ground);
    return err;
}

/* Finds a part of the whole text in that of its pages. What stands before it on
 * its page tells it from the same words elsewhere, unless that is cut off. */
static enum assay_err find_again(const struct capture_pdf *pdf,
                                 struct fmt_range part,
                                 const struct capture_pdf *shown,
                                 struct fmt_matches *matches)
{
    const size_t *begins = system_array_items(&pdf->pages);
    const struct assay_bytes text = pdf->folded.original;
    struct assay_place quote = {
        .prefix = assay_ascii_slice(
            text, begins[capture_pdf_page_at(pdf, part.begin) - 1], part.begin),
        .exact = assay_ascii_slice(text, part.begin, part.end)};
    const enum assay_err err =
        fmt_matches_find(&shown->folded, &quote, matches);

    quote.prefix = ASSAY_BYTES_NONE;
    return err == ASSAY_OK && matches->count == 0
               ? fmt_matches_find(&shown->folded, &quote, matches)
               : err;
}

enum assay_err capture_pdf_shows(const struct capture_pdf *pdf,
                                 struct assay_bytes file, struct fmt_range part,
                                 bool *shows_out)
{
    const struct fmt_range pages = {capture_pdf_page_at(pdf, part.begin),
                                    capture_pdf_page_at(pdf, part.end - 1) + 1};
    struct fmt_matches matches = {};
    struct assay_buffer words = {};
    struct capture_pdf shown = {};

    if (pages.begin == 0 || pages.end == 1) {
        *shows_out = true;
        return ASSAY_OK;
    }
    enum assay_err err = capture_pdf_read_pages(&shown, file, pages, &words);

    if (err == ASSAY_OK) {
        err = find_again(pdf, part, &shown, &matches);
    }
    const struct passage passage = {file, system_array_items(&words),
                                    words.len / sizeof(struct fmt_pdf_word),
                                    pages.begin, matches.list[0].exact};

    *shows_out = matches.count > 0;
    for (size_t page = 1;
         err == ASSAY_OK && *shows_out && page <= pages.end - pages.begin;
         page++) {
        err = look_at_page(&passage, page, shows_out);
    }
    capture_pdf_clear(&shown);
    assay_buffer_clear(&words);
    return err;
}
