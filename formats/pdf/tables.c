/* SPDX-License-Identifier: Apache-2.0 */
#include "tables.h"

#include "protocol/reading/ascii.h"
#include "rows.h"

#include <unictype.h>

/* In heights of a line. A column of prose is wider. */
#define CELL_WIDTH_MAX 7.0F

/* In heights of a line: about two spaces. */
#define CELL_SEAM_MIN 0.5F

/* As in "USD 37.5 million". */
#define FIGURE_WORDS_MAX 3

/* In heights of a line: the room of a narrow column. */
#define OUTDENT_MIN 2.0F

/* A line of prose has more. */
#define NARROW_ROW_WORDS_MAX 4

/* As in "(12)". */
#define LABEL_LEN_MAX 4

static struct fmt_pdf_figures figures_in(struct fmt_pdf_part lines,
                                         const struct fmt_pdf_line *line)
{
    return fmt_pdf_figures_of(fmt_pdf_text_of(lines, line));
}

/* Prose fills its lines with evenly spaced words. */
static bool are_unlike_prose(struct fmt_pdf_part lines,
                             const struct fmt_pdf_line *line,
                             const struct fmt_pdf_line *next)
{
    return line->is_uneven || next->is_uneven ||
           (figures_in(lines, line).word_count <= NARROW_ROW_WORDS_MAX &&
            figures_in(lines, next).word_count <= NARROW_ROW_WORDS_MAX);
}

static bool is_figure(struct fmt_pdf_part page, size_t index)
{
    const struct fmt_pdf_figures figures = figures_in(page, &page.list[index]);

    return figures.has_any && figures.word_count <= FIGURE_WORDS_MAX;
}

/* Whether two of three lines are only a figure. The third may be a heading. */
static bool are_figures(struct fmt_pdf_part page, size_t begin, size_t end)
{
    size_t count = 0;

    for (size_t i = begin; i < end && i < page.count; i++) {
        count += is_figure(page, i);
    }
    return count >= 2;
}

/* Whether a line and the one above it are cells of one column of figures. */
static bool is_stacked(struct fmt_pdf_part page, size_t index)
{
    return fmt_pdf_pitch_at(page, index) > 0 && is_figure(page, index - 1) &&
           is_figure(page, index) && !page.list[index - 1].is_row &&
           !page.list[index].is_row;
}

/* Whether a line is in another row of a table than the line before. The cells
 * of one row may go up, if they have several lines, but they never go down. */
static bool leaves_row(struct fmt_pdf_part page, size_t index)
{
    const struct fmt_pdf_line *line = &page.list[index];
    const struct fmt_pdf_box box = line->box;
    const struct fmt_pdf_box last = line[-1].box;
    const float shift =
        line->is_rtl ? box.right - last.right : box.left - last.left;
    const float indent = FMT_PDF_INDENT_MAX * line->height;
    const float middle = (box.left + box.right) / 2;

    if (box.top < last.top) {
        /* A column may begin with its heading. */
        return is_stacked(page, index - 1) || is_stacked(page, index + 1) ||
               is_stacked(page, index + 2);
    }
    return shift * shift > indent * indent &&
           (middle < last.left || middle > last.right);
}

/* Whether a line begins with a bullet, with "2." or "(b)", or has a bare 12
 * before several words. */
static bool has_label(struct assay_bytes text)
{
    const size_t len = assay_ascii_until(text, 0, " ");
    const uint8_t last = text.data[len > 0 ? len - 1 : 0];

    if (uc_is_digit(last)) {
        return len <= 2 &&
               fmt_pdf_figures_of(text).plain_count > FIGURE_WORDS_MAX;
    }
    return len <= LABEL_LEN_MAX && (last == '.' || last == ')' ||
                                    !uc_is_alnum(fmt_pdf_first_char(text)));
}

/* The cells of a narrow table are hardly further apart than words. But its rows
 * have their figures at the same end or in one column, or a gap in the same
 * place. */
bool fmt_pdf_may_be_rows(struct fmt_pdf_part lines,
                         const struct fmt_pdf_line *line,
                         const struct fmt_pdf_line *next)
{
    const struct fmt_pdf_figures a = figures_in(lines, line);
    const struct fmt_pdf_figures b = figures_in(lines, next);
    const bool share_gap =
        line->gap_width > CELL_SEAM_MIN * line->height &&
        next->gap_width > CELL_SEAM_MIN * next->height &&
        line->gap_right - line->gap_width < next->gap_right &&
        next->gap_right - next->gap_width < line->gap_right;

    return (a.has_first && b.has_first) || (a.has_last && b.has_last) ||
           (a.has_any && b.has_any && share_gap) ||
           (next == line + 1 && next->is_aligned &&
            are_unlike_prose(lines, line, next));
}

bool fmt_pdf_may_be_columns(struct fmt_pdf_part page, size_t top)
{
    const struct fmt_pdf_line *line = &page.list[top - 1];
    const struct fmt_pdf_line *next = &page.list[top];

    return fmt_pdf_width_of(line) < CELL_WIDTH_MAX * line->height ||
           are_figures(page, top > 3 ? top - 3 : 0, top) ||
           are_figures(page, top, top + 3) ||
           (fmt_pdf_width_of(next) < CELL_WIDTH_MAX * next->height &&
            !uc_is_property_alphabetic(
                fmt_pdf_first_char(fmt_pdf_text_of(page, next))));
}

bool fmt_pdf_are_of_table(struct fmt_pdf_part lines,
                          const struct fmt_pdf_line *line,
                          const struct fmt_pdf_line *next)
{
    const struct fmt_pdf_figures a = figures_in(lines, line);
    const struct fmt_pdf_figures b = figures_in(lines, next);
    /* Lists and numbered lines have a column of labels, and then only text. */
    const bool are_items = (has_label(fmt_pdf_text_of(lines, line)) ||
                            has_label(fmt_pdf_text_of(lines, next))) &&
                           !next->is_aligned && !(a.has_last && b.has_last);
    /* The last line of a cell has nothing in the columns before it. */
    const bool is_figure_outside =
        b.has_first && !a.has_first &&
        line->box.left - next->box.left > OUTDENT_MIN * next->height;

    return !are_items && ((line->is_row && next->is_row) || is_figure_outside ||
                          (fmt_pdf_may_be_rows(lines, line, next) &&
                           are_unlike_prose(lines, line, next)));
}

uint8_t fmt_pdf_line_end(struct fmt_pdf_part page, size_t index)
{
    const struct fmt_pdf_line *next = &page.list[index];

    if (leaves_row(page, index)) {
        return FMT_PDF_OTHER_CELL;
    }
    return fmt_pdf_pitch_at(page, index) > 0 &&
                   fmt_pdf_are_of_table(page, next - 1, next)
               ? FMT_PDF_NEXT_ROW
               : '\n';
}
