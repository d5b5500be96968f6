/* SPDX-License-Identifier: Apache-2.0 */
#include "rows.h"

#include "../text/characters.h"
#include "protocol/reading/ascii.h"
#include "protocol/rules/quote.h"
#include "protocol/text.h"
#include "system/array.h"

#include <unictype.h>

/* Longer lines are paragraphs. */
#define ROWS_LEN_MAX 1024

/* Beside the figures of a few cells, as in "Town Hall 37.5 million". */
#define CELL_WORDS_MAX 3

/* A row may end with a full stop, too, as "Acme Inc." does. */
#define SENTENCE_WORDS_MIN 8

/* The words of a quote on one side of a line end. */
struct side {
    struct assay_bytes words;
    struct fmt_pdf_figures figures;
    bool cuts_line; /* They are only a part of the line next to it. */
};

static struct side side_of(struct assay_bytes text, size_t begin, size_t end)
{
    const struct assay_bytes words = assay_ascii_slice(text, begin, end);
    const bool is_whole = (begin == 0 || text.data[begin - 1] == '\n') &&
                          (end == text.len || text.data[end] == '\n');

    return (struct side){words, fmt_pdf_figures_of(words),
                         !is_whole &&
                             assay_ascii_until(words, 0, "\n") == words.len};
}

static bool is_prose(struct side side)
{
    return fmt_pdf_ends_sentence(side.words) &&
           side.figures.plain_count >= SENTENCE_WORDS_MIN;
}

/* Whether one side is a cell with a figure, which the other side gets. */
static bool gives_figure(struct side side, struct side other)
{
    return side.figures.has_any && side.figures.plain_count <= CELL_WORDS_MAX &&
           (side.cuts_line || !other.figures.has_any);
}

static bool mixes_at(struct side before, struct side after, bool leaves_column)
{
    if (is_prose(before) || is_prose(after)) {
        return false;
    }
    if (leaves_column) {
        return gives_figure(before, after) || gives_figure(after, before);
    }
    return (before.figures.has_any || after.figures.has_any) &&
           (before.cuts_line || after.cuts_line);
}

static bool has_all_words(struct assay_bytes lines, struct assay_bytes words)
{
    for (size_t pos = 0; pos < words.len;) {
        const size_t end = assay_ascii_until(words, pos, " \n");
        const struct assay_place word = {
            .exact = assay_ascii_slice(words, pos, end)};

        if (end > pos && assay_quote_find(lines, &word, false).count == 0) {
            return false;
        }
        pos = end + 1;
    }
    return true;
}

struct fmt_pdf_figures fmt_pdf_figures_of(struct assay_bytes text)
{
    struct fmt_pdf_figures figures = {.word_count = 1, .plain_count = 1};

    for (size_t pos = 0; pos < text.len;) {
        const uint32_t next = assay_text_next(text, &pos);

        if (next == ' ' || next == '\n') {
            figures.word_count++;
            figures.plain_count++;
            figures.has_last = false;
        } else if (uc_decimal_value(next) >= 0) {
            figures.plain_count -= !figures.has_last;
            figures.has_any = figures.has_last = true;
            figures.has_first |= figures.word_count == 1;
        }
    }
    return figures;
}

bool fmt_pdf_ends_sentence(struct assay_bytes text)
{
    uint32_t last = fmt_chars_take_last(&text);

    while (uc_is_property_quotation_mark(last) || last == ')') {
        last = fmt_chars_take_last(&text);
    }
    return last == ':' || uc_is_property_sentence_terminal(last);
}

bool fmt_pdf_rows_are_mixed(struct assay_bytes text,
                            const struct assay_buffer *breaks,
                            struct fmt_range quote)
{
    const struct fmt_pdf_break *list = system_array_items(breaks);

    for (size_t i = 0; i < breaks->len / sizeof(*list); i++) {
        const size_t pos = list[i].pos;

        if (pos > quote.begin && pos < quote.end &&
            mixes_at(side_of(text, quote.begin, pos),
                     side_of(text, pos + 1, quote.end),
                     list[i].leaves_column)) {
            return true;
        }
    }
    return false;
}

bool fmt_pdf_rows_next(struct assay_bytes text, struct assay_bytes words,
                       size_t line_count, struct fmt_range *rows)
{
    for (size_t begin = rows->end > 0 ? rows->end + 1 : 0; begin < text.len;
         begin = assay_ascii_until(text, begin, "\n") + 1) {
        size_t end = assay_ascii_until(text, begin, "\n");

        for (size_t i = 1; i < line_count && end < text.len; i++) {
            end = assay_ascii_until(text, end + 1, "\n");
        }
        if (end > begin && end - begin <= ROWS_LEN_MAX &&
            has_all_words(assay_ascii_slice(text, begin, end), words)) {
            *rows = (struct fmt_range){begin, end};
            return true;
        }
    }
    return false;
}
