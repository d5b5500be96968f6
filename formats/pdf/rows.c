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

/* Of a quote with more line ends, only the first ones and the last count. */
#define LINE_ENDS_MAX 16

/* The words of a quote on one side of a line end. */
struct side {
    struct assay_bytes words;
    bool cuts_line; /* They are only a part of the line next to it. */
};

/* A line that goes on in the next page ends with a space. */
static bool is_line_end(struct assay_bytes text, size_t pos)
{
    return pos == text.len ||
           (text.data[pos] == '\n' && pos > 0 && text.data[pos - 1] != ' ');
}

static bool is_jump(const struct assay_buffer *jumps, size_t pos)
{
    const size_t *list = system_array_items(jumps);

    for (size_t i = 0; i < jumps->len / sizeof(*list) && list[i] <= pos; i++) {
        if (list[i] == pos) {
            return true;
        }
    }
    return false;
}

/* A short name may end with a full stop, too, as "Acme Inc." does. */
static bool is_prose(struct assay_bytes words)
{
    return fmt_pdf_ends_sentence(words) &&
           fmt_pdf_figures_of(words).word_count > CELL_WORDS_MAX + 1;
}

/* Whether one side gives the other a figure. The less a side looks like a
 * figure that is cut from its row, the more the other must lack one. */
static bool gives_figure(struct side side, struct side other, bool has_jump)
{
    const struct fmt_pdf_figures figures = fmt_pdf_figures_of(side.words);
    const bool other_lacks = !fmt_pdf_figures_of(other.words).has_any;

    if (!figures.has_any || fmt_pdf_ends_sentence(side.words) ||
        is_prose(other.words)) {
        return false;
    }
    if (figures.plain_count <= CELL_WORDS_MAX) {
        return side.cuts_line || (has_jump && other_lacks);
    }
    return side.cuts_line && other.cuts_line && other_lacks &&
           !fmt_pdf_ends_sentence(other.words);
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
                            const struct assay_buffer *jumps,
                            struct fmt_range quote)
{
    size_t ends[LINE_ENDS_MAX];
    size_t count = 0;

    for (size_t pos = quote.begin; pos < quote.end; pos++) {
        if (is_line_end(text, pos)) {
            ends[count < LINE_ENDS_MAX ? count++ : count - 1] = pos;
        }
    }
    const bool cuts_first =
        quote.begin > 0 && !is_line_end(text, quote.begin - 1);
    const bool cuts_last = !is_line_end(text, quote.end);

    for (size_t i = 0; i < count; i++) {
        const struct side before = {
            assay_ascii_slice(text, quote.begin, ends[i]),
            cuts_first && i == 0};
        const struct side after = {
            assay_ascii_slice(text, ends[i] + 1, quote.end),
            cuts_last && i + 1 == count};
        const bool has_jump = is_jump(jumps, ends[i]);

        if (gives_figure(before, after, has_jump) ||
            gives_figure(after, before, has_jump)) {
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
