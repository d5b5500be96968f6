/* SPDX-License-Identifier: Apache-2.0 */
#include "paragraphs.h"

#include "../quote/fold.h"
#include "../text/characters.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "rows.h"
#include "system/array.h"
#include "tables.h"

#include <unictype.h>

#define SOFT_HYPHEN 0xad

/* Lines that are this much higher, or further apart than their neighbours,
 * are of another paragraph. */
#define HEIGHT_RATIO_MAX 1.3F
#define PITCH_RATIO_MAX 1.25F

/* In heights of a line: double spacing. */
#define PITCH_MAX 2.6F

/* Running heads and feet are drawn among this many first or last lines. */
#define FURNITURE_MAX 4

/* Whether the next line's first word would have had room in a line. */
static bool is_short(struct fmt_pdf_part lines, size_t index,
                     const struct fmt_pdf_line *next)
{
    const struct fmt_pdf_line *line = &lines.list[index];
    const struct assay_bytes text = fmt_pdf_text_of(lines, next);
    const size_t word_len = fmt_is_unspaced(fmt_pdf_first_char(text))
                                ? 0
                                : assay_ascii_until(text, 0, " ");
    const float filled =
        fmt_pdf_width_of(line) + FMT_PDF_INDENT_MAX * line->height +
        fmt_pdf_width_of(next) * (float)word_len / (float)text.len;

    return filled < fmt_pdf_width_of(next) ||
           (fmt_pdf_pitch_at(lines, index) > 0 &&
            filled < fmt_pdf_width_of(line - 1));
}

/* Whether next may be the rest of a line's paragraph, wherever it lies. */
static bool may_follow(struct fmt_pdf_part lines, size_t index,
                       const struct fmt_pdf_line *next)
{
    const struct fmt_pdf_line *line = &lines.list[index];
    const uint32_t first = fmt_pdf_first_char(fmt_pdf_text_of(lines, next));
    const bool is_bullet = first == 0x2022 || first == 0xf0b7 ||
                           (first >= 0x25a0 && first <= 0x25e6);

    return !line->is_row && !next->is_row && !is_bullet &&
           (line->is_rtl == next->is_rtl ||
            !fmt_pdf_ends_sentence(fmt_pdf_text_of(lines, line))) &&
           line->height < next->height * HEIGHT_RATIO_MAX &&
           next->height < line->height * HEIGHT_RATIO_MAX &&
           !is_short(lines, index, next) &&
           !fmt_pdf_may_be_rows(lines, line, next);
}

/* The same for the top of another column or page. */
static bool runs_over(struct fmt_pdf_part lines, size_t index,
                      const struct fmt_pdf_line *next)
{
    return !fmt_pdf_ends_sentence(fmt_pdf_text_of(lines, &lines.list[index])) &&
           may_follow(lines, index, next);
}

/* Whether a line of a page continues the line before it. */
static bool continues(struct fmt_pdf_part page, size_t index)
{
    const struct fmt_pdf_line *line = &page.list[index];
    const float pitch = fmt_pdf_pitch_at(page, index);

    if (pitch == 0) {
        return line->box.top < line[-1].box.top &&
               !fmt_pdf_may_be_columns(page, index) &&
               runs_over(page, index - 1, line);
    }
    for (size_t near = index - 1; near <= index + 1; near += 2) {
        const float usual = fmt_pdf_pitch_at(page, near);

        if (usual > 0 && pitch > usual * PITCH_RATIO_MAX) {
            return false;
        }
    }
    return pitch < PITCH_MAX * line->height &&
           may_follow(page, index - 1, line);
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
static bool stands_apart(struct fmt_pdf_part page,
                         const struct fmt_pdf_line *line)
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
static bool is_furniture(struct fmt_pdf_part page,
                         const struct fmt_pdf_line *line,
                         struct fmt_pdf_part neighbour)
{
    const struct assay_bytes text = fmt_pdf_text_of(page, line);
    bool is_repeated = text.len <= 6 && !line->is_row &&
                       differ_in_digits_only(text, ASSAY_BYTES_NONE);

    if (!line->is_near_edge || !stands_apart(page, line)) {
        return false;
    }
    for (size_t i = 0; i < neighbour.count && !is_repeated; i++) {
        const float shift = neighbour.list[i].box.top - line->box.top;

        is_repeated = shift * shift < 1 &&
                      differ_in_digits_only(
                          text, fmt_pdf_text_of(page, &neighbour.list[i]));
    }
    return is_repeated;
}

static struct fmt_pdf_part body_of(struct fmt_pdf_part page,
                                   struct fmt_pdf_part neighbour)
{
    struct fmt_pdf_part body = page;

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
static struct fmt_pdf_part take_page(struct fmt_pdf_part *rest, size_t number)
{
    struct fmt_pdf_part page = {rest->list, 0, rest->text, rest->words};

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
               !(fmt_is_unspaced(last) &&
                 fmt_is_unspaced(fmt_pdf_first_char(next)))) {
        assay_buffer_add_byte(text, ' ');
    }
}

static void add_lines(struct fmt_pdf_part lines, struct assay_buffer *text)
{
    for (size_t i = 0; i < lines.count; i++) {
        const struct assay_bytes line = fmt_pdf_text_of(lines, &lines.list[i]);

        if (i > 0 && continues(lines, i)) {
            join(text, line);
        } else if (i > 0) {
            assay_buffer_add_byte(text, fmt_pdf_line_end(lines, i));
        }
        for (size_t at = lines.list[i].words.begin;
             lines.words != nullptr && at < lines.list[i].words.end; at++) {
            const struct fmt_range piece = lines.words[at].in_line;

            lines.words[at].in_text = (struct fmt_range){
                text->len + piece.begin, text->len + piece.end};
        }
        assay_buffer_add(text, line);
    }
}

/* Adds the lines that are shown of a page, and moves shown on to next. */
static void add_page(struct fmt_pdf_part page, struct fmt_pdf_part next,
                     struct fmt_pdf_part *shown, struct assay_buffer *text)
{
    const struct fmt_pdf_part body = body_of(page, next);
    const struct fmt_pdf_part next_body = body_of(next, page);
    const bool goes_on = body.count > 0 && next_body.count > 0 &&
                         body.list + body.count > shown->list &&
                         runs_over(body, body.count - 1, next_body.list);

    if (goes_on) {
        shown->count = (size_t)(body.list + body.count - shown->list);
    }
    assay_buffer_add_byte(text, '\f');
    add_lines(*shown, text);
    if (shown->count > 0) {
        const bool is_in_table =
            !goes_on && next.count > 0 &&
            fmt_pdf_are_of_table(page, &shown->list[shown->count - 1],
                                 next.list);

        assay_buffer_add(text, assay_bytes_of(goes_on ? " " : ""));
        assay_buffer_add_byte(text, is_in_table ? FMT_PDF_NEXT_ROW : '\n');
    }
    *shown = next;
    if (goes_on) {
        shown->count -= (size_t)(next_body.list - next.list);
        shown->list = next_body.list;
    }
}

enum assay_err fmt_pdf_paragraphs(struct fmt_pdf_listing listing,
                                  struct assay_buffer *text,
                                  struct assay_buffer *words)
{
    struct fmt_pdf_lines lines = {.keeps_order = listing.is_as_drawn,
                                  .words = words};
    const enum assay_err err =
        fmt_pdf_lines_read(listing.words, listing.glyphs, &lines);
    struct fmt_pdf_part rest = {
        system_array_items(&lines.list), lines.list.len / sizeof(*rest.list),
        lines.text.data, words != NULL ? system_array_items(words) : NULL};
    struct fmt_pdf_part page = take_page(&rest, 1);
    struct fmt_pdf_part shown = page;

    for (size_t number = 1; err == ASSAY_OK && number <= lines.page_count;
         number++) {
        const struct fmt_pdf_part next = take_page(&rest, number + 1);

        add_page(page, next, &shown, text);
        page = next;
    }
    fmt_pdf_lines_clear(&lines);
    return err == ASSAY_OK ? assay_buffer_err(text) : err;
}
