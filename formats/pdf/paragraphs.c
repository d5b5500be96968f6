/* SPDX-License-Identifier: Apache-2.0 */
#include "paragraphs.h"

#include "../quote/fold.h"
#include "../text/characters.h"
#include "lines.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "rows.h"
#include "system/array.h"

#include <unictype.h>

#define SOFT_HYPHEN 0xad

/* Lines that are this much higher, or further apart than their neighbours,
 * are of another paragraph. */
#define HEIGHT_RATIO_MAX 1.3F
#define PITCH_RATIO_MAX 1.25F

/* In heights of a line: double spacing, and an indent. */
#define PITCH_MAX 2.6F
#define INDENT_MAX 3.0F

/* In heights of a line. A column of prose is wider. */
#define CELL_WIDTH_MAX 7.0F

/* In heights of a line: about two spaces. */
#define CELL_SEAM_MIN 0.5F

/* As in "USD 37.5 million". */
#define FIGURE_WORDS_MAX 3

/* Running heads and feet are drawn among this many first or last lines. */
#define FURNITURE_MAX 4

/* Some lines of the PDF, which follow each other. */
struct lines {
    const struct fmt_pdf_line *list;
    size_t count;
    const uint8_t *text;
};

static struct assay_bytes text_of(struct lines lines,
                                  const struct fmt_pdf_line *line)
{
    return (struct assay_bytes){lines.text + line->begin, line->len};
}

static uint32_t first_char(struct assay_bytes text)
{
    return assay_text_next(text, &(size_t){0});
}

static float width_of(const struct fmt_pdf_line *line)
{
    return line->box.right - line->box.left;
}

/* From the line before to this one; 0 unless it lies right below. */
static float pitch_at(struct lines lines, size_t index)
{
    if (index == 0 || index >= lines.count) {
        return 0;
    }
    const struct fmt_pdf_box above = lines.list[index - 1].box;
    const struct fmt_pdf_box box = lines.list[index].box;
    const float pitch = (box.top + box.bottom - above.top - above.bottom) / 2;
    return pitch > 0 && box.left < above.right && above.left < box.right ? pitch
                                                                         : 0;
}

/* Whether the next line's first word would have had room in a line. */
static bool is_short(struct lines lines, size_t index,
                     const struct fmt_pdf_line *next)
{
    const struct fmt_pdf_line *line = &lines.list[index];
    const struct assay_bytes text = text_of(lines, next);
    const size_t word_len =
        fmt_is_unspaced(first_char(text)) ? 0 : assay_ascii_until(text, 0, " ");
    const float filled = width_of(line) + INDENT_MAX * line->height +
                         width_of(next) * (float)word_len / (float)text.len;

    return filled < width_of(next) ||
           (pitch_at(lines, index) > 0 && filled < width_of(line - 1));
}

/* The cells of a narrow table are hardly further apart than words. But its rows
 * have their figures at the same end or in one column, or a gap in the same
 * place. */
static bool are_rows(struct lines lines, const struct fmt_pdf_line *line,
                     const struct fmt_pdf_line *next)
{
    const struct fmt_pdf_figures a = fmt_pdf_figures_of(text_of(lines, line));
    const struct fmt_pdf_figures b = fmt_pdf_figures_of(text_of(lines, next));
    const bool share_gap =
        line->gap_width > CELL_SEAM_MIN * line->height &&
        next->gap_width > CELL_SEAM_MIN * next->height &&
        line->gap_right - line->gap_width < next->gap_right &&
        next->gap_right - next->gap_width < line->gap_right;

    return (a.has_first && b.has_first) || (a.has_last && b.has_last) ||
           (a.has_any && b.has_any && share_gap) ||
           (next == line + 1 && next->is_aligned);
}

/* Whether next may be the rest of a line's paragraph, wherever it lies. */
static bool may_follow(struct lines lines, size_t index,
                       const struct fmt_pdf_line *next)
{
    const struct fmt_pdf_line *line = &lines.list[index];
    const uint32_t first = first_char(text_of(lines, next));
    const bool is_bullet = first == 0x2022 || first == 0xf0b7 ||
                           (first >= 0x25a0 && first <= 0x25e6);

    return !line->is_row && !next->is_row && !is_bullet &&
           (line->is_rtl == next->is_rtl ||
            !fmt_pdf_ends_sentence(text_of(lines, line))) &&
           line->height < next->height * HEIGHT_RATIO_MAX &&
           next->height < line->height * HEIGHT_RATIO_MAX &&
           !is_short(lines, index, next) && !are_rows(lines, line, next);
}

/* The same for the top of another column or page. */
static bool runs_over(struct lines lines, size_t index,
                      const struct fmt_pdf_line *next)
{
    return !fmt_pdf_ends_sentence(text_of(lines, &lines.list[index])) &&
           may_follow(lines, index, next);
}

static bool is_figure(struct lines page, size_t index)
{
    const struct fmt_pdf_figures figures =
        fmt_pdf_figures_of(text_of(page, &page.list[index]));

    return figures.has_any && figures.word_count <= FIGURE_WORDS_MAX;
}

/* Whether two of three lines are only a figure. The third may be a heading. */
static bool are_figures(struct lines page, size_t begin, size_t end)
{
    size_t count = 0;

    for (size_t i = begin; i < end && i < page.count; i++) {
        count += is_figure(page, i);
    }
    return count >= 2;
}

/* Whether two columns that follow each other are those of a table. */
static bool are_cells(struct lines page, size_t top)
{
    const struct fmt_pdf_line *line = &page.list[top - 1];
    const struct fmt_pdf_line *next = &page.list[top];

    return width_of(line) < CELL_WIDTH_MAX * line->height ||
           are_figures(page, top > 3 ? top - 3 : 0, top) ||
           are_figures(page, top, top + 3) ||
           (width_of(next) < CELL_WIDTH_MAX * next->height &&
            !uc_is_property_alphabetic(first_char(text_of(page, next))));
}

/* Whether a line of a page continues the line before it. */
static bool continues(struct lines page, size_t index)
{
    const struct fmt_pdf_line *line = &page.list[index];
    const float pitch = pitch_at(page, index);

    if (pitch == 0) {
        return line->box.top < line[-1].box.top && !are_cells(page, index) &&
               runs_over(page, index - 1, line);
    }
    for (size_t near = index - 1; near <= index + 1; near += 2) {
        const float usual = pitch_at(page, near);

        if (usual > 0 && pitch > usual * PITCH_RATIO_MAX) {
            return false;
        }
    }
    return pitch < PITCH_MAX * line->height &&
           may_follow(page, index - 1, line);
}

/* Whether a line and the one above it are cells of one column of figures. */
static bool is_stacked(struct lines page, size_t index)
{
    return pitch_at(page, index) > 0 && is_figure(page, index - 1) &&
           is_figure(page, index) && !page.list[index - 1].is_row &&
           !page.list[index].is_row;
}

/* Whether a line is in another row of a table than the line before. The cells
 * of one row may go up, if they have several lines, but they never go down. */
static bool leaves_row(struct lines page, size_t index)
{
    const struct fmt_pdf_line *line = &page.list[index];
    const struct fmt_pdf_box box = line->box;
    const struct fmt_pdf_box last = line[-1].box;
    const float shift =
        line->is_rtl ? box.right - last.right : box.left - last.left;
    const float indent = INDENT_MAX * line->height;
    const float middle = (box.left + box.right) / 2;

    if (box.top < last.top) {
        /* A column may begin with its heading. */
        return is_stacked(page, index - 1) || is_stacked(page, index + 1) ||
               is_stacked(page, index + 2);
    }
    return shift * shift > indent * indent &&
           (middle < last.left || middle > last.right);
}

static uint32_t next_but_digits(struct assay_bytes text, size_t *pos)
{
    while (*pos < text.len) {
        const uint32_t next = assay_text_next(text, pos);

        if (uc_decimal_value(next) < 0 && next != ' ') {
            return next;
        }
    }
    return 0;
}

static bool differ_in_digits_only(struct assay_bytes a, struct assay_bytes b)
{
    size_t in_a = 0;
    size_t in_b = 0;
    uint32_t next = 1;

    while (next != 0) {
        next = next_but_digits(a, &in_a);
        if (next != next_but_digits(b, &in_b)) {
            return false;
        }
    }
    return true;
}

/* Whether no line of its size is near a line. */
static bool stands_apart(struct lines page, const struct fmt_pdf_line *line)
{
    for (size_t i = 0; i < page.count; i++) {
        const struct fmt_pdf_box box = page.list[i].box;

        if (&page.list[i] != line &&
            page.list[i].height < line->height * HEIGHT_RATIO_MAX &&
            box.top < line->box.bottom + line->height / 2 &&
            box.bottom > line->box.top - line->height / 2) {
            return false;
        }
    }
    return true;
}

/* A line alone in a margin that is only a number, or that the neighbouring
 * page has in the same place. */
static bool is_furniture(struct lines page, const struct fmt_pdf_line *line,
                         struct lines neighbour)
{
    const struct assay_bytes text = text_of(page, line);
    bool is_repeated = text.len <= 6 && !line->is_row &&
                       differ_in_digits_only(text, ASSAY_BYTES_NONE);

    if (!line->is_near_edge || !stands_apart(page, line)) {
        return false;
    }
    for (size_t i = 0; i < neighbour.count && !is_repeated; i++) {
        const float shift = neighbour.list[i].box.top - line->box.top;

        is_repeated =
            shift * shift < 1 &&
            differ_in_digits_only(text, text_of(page, &neighbour.list[i]));
    }
    return is_repeated;
}

static struct lines body_of(struct lines page, struct lines neighbour)
{
    struct lines body = page;

    for (size_t i = 0; i < FURNITURE_MAX && body.count > 0; i++) {
        if (is_furniture(page, body.list, neighbour)) {
            body.list++;
            body.count--;
        } else if (is_furniture(page, &body.list[body.count - 1], neighbour)) {
            body.count--;
        }
    }
    return body;
}

/* Takes the lines of a page off rest. */
static struct lines take_page(struct lines *rest, size_t number)
{
    struct lines page = {rest->list, 0, rest->text};

    for (; rest->count > 0 && rest->list->page == number; rest->count--) {
        rest->list++;
        page.count++;
    }
    return page;
}

/* Nothing tells "gran-ted" from "well-known", so a hyphen stays. */
static void join(struct assay_buffer *text, struct assay_bytes next)
{
    struct assay_bytes rest = assay_buffer_bytes(text);
    const uint32_t last = fmt_chars_take_last(&rest);
    const size_t len = rest.len;
    const bool is_hyphen =
        last == '-' || last == 0x5be || (last >= 0x2010 && last <= 0x2014);

    if (last == SOFT_HYPHEN) {
        text->len = len;
    } else if (!(is_hyphen && uc_is_alnum(fmt_chars_take_last(&rest))) &&
               !(fmt_is_unspaced(last) && fmt_is_unspaced(first_char(next)))) {
        assay_buffer_add_byte(text, ' ');
    }
}

static void add_lines(struct lines lines, struct assay_buffer *text)
{
    for (size_t i = 0; i < lines.count; i++) {
        const struct assay_bytes line = text_of(lines, &lines.list[i]);

        if (i > 0 && continues(lines, i)) {
            join(text, line);
        } else if (i > 0) {
            assay_buffer_add_byte(text, leaves_row(lines, i) ? '\v' : '\n');
        }
        assay_buffer_add(text, line);
    }
}

/* Adds the lines that are shown of a page, and moves shown on to next. */
static void add_page(struct lines page, struct lines next, struct lines *shown,
                     struct assay_buffer *text)
{
    const struct lines body = body_of(page, next);
    const struct lines next_body = body_of(next, page);
    const bool goes_on = body.count > 0 && next_body.count > 0 &&
                         body.list + body.count > shown->list &&
                         runs_over(body, body.count - 1, next_body.list);

    if (goes_on) {
        shown->count = (size_t)(body.list + body.count - shown->list);
    }
    assay_buffer_add_byte(text, '\f');
    add_lines(*shown, text);
    if (shown->count > 0) {
        assay_buffer_add(text, assay_bytes_of(goes_on ? " \n" : "\n"));
    }
    *shown = next;
    if (goes_on) {
        shown->count -= (size_t)(next_body.list - next.list);
        shown->list = next_body.list;
    }
}

static enum assay_err read_paragraphs(struct assay_bytes listing,
                                      struct assay_bytes glyphs,
                                      bool keeps_order,
                                      struct assay_buffer *text)
{
    struct fmt_pdf_lines lines = {.keeps_order = keeps_order};
    const enum assay_err err = fmt_pdf_lines_read(listing, glyphs, &lines);
    struct lines rest = {system_array_items(&lines.list),
                         lines.list.len / sizeof(*rest.list), lines.text.data};
    struct lines page = take_page(&rest, 1);
    struct lines shown = page;

    for (size_t number = 1; err == ASSAY_OK && number <= lines.page_count;
         number++) {
        const struct lines next = take_page(&rest, number + 1);

        add_page(page, next, &shown, text);
        page = next;
    }
    fmt_pdf_lines_clear(&lines);
    return err == ASSAY_OK ? assay_buffer_err(text) : err;
}

enum assay_err fmt_pdf_paragraphs(struct assay_bytes listing,
                                  struct assay_bytes glyphs,
                                  struct assay_buffer *text)
{
    return read_paragraphs(listing, glyphs, false, text);
}

enum assay_err fmt_pdf_paragraphs_as_drawn(struct assay_bytes listing,
                                           struct assay_bytes glyphs,
                                           struct assay_buffer *text)
{
    return read_paragraphs(listing, glyphs, true, text);
}
