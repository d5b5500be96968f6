/* SPDX-License-Identifier: Apache-2.0 */
#include "older_texts.h"

#include "formats/pdf/rows.h"
#include "formats/quote/phrases.h"
#include "protocol/reading/ascii.h"
#include "system/array.h"

void blackout_find_without_markup(const struct assay_buffer *phrases,
                                  const struct store_page *page,
                                  struct assay_buffer *ranges)
{
    const struct assay_bytes text = page->page.text;
    struct assay_buffer found = {0};

    if (page->markup.changes.len > 0) {
        fmt_phrases_find(phrases, text, &found);
    }
    const struct fmt_range *all = system_array_items(&found);

    for (size_t i = 0; i < found.len / sizeof(*all); i++) {
        const struct fmt_range marked = {
            assay_markup_position(&page->markup, text, all[i].begin),
            assay_markup_position(&page->markup, text, all[i].end)};

        SYSTEM_ARRAY_ADD(ranges, marked);
    }
    assay_buffer_clear_for(&found, ranges);
}

/* Adds where each single one of some words is in a part of a text. */
static void add_each_word(struct assay_bytes text, struct fmt_range part,
                          struct assay_bytes words, struct assay_buffer *ranges)
{
    struct assay_buffer phrases = {0};
    struct assay_buffer found = {0};

    for (size_t pos = 0; pos < words.len;) {
        const size_t end = assay_ascii_until(words, pos, " \n");

        (void)fmt_phrases_add(&phrases, assay_ascii_slice(words, pos, end));
        pos = end + 1;
    }
    fmt_phrases_find(&phrases, assay_ascii_slice(text, part.begin, part.end),
                     &found);
    const struct fmt_range *all = system_array_items(&found);

    for (size_t i = 0; i < found.len / sizeof(*all); i++) {
        const struct fmt_range word = {part.begin + all[i].begin,
                                       part.begin + all[i].end};

        SYSTEM_ARRAY_ADD(ranges, word);
    }
    assay_buffer_clear_for(&phrases, ranges);
    assay_buffer_clear_for(&found, ranges);
}

static bool has(struct assay_bytes text, struct assay_bytes words)
{
    return assay_quote_find(text, &(struct assay_place){.exact = words}, false)
               .count > 0;
}

/* Takes the rows whose order has changed; pairs of rows if no row has all. */
static void add_rows(struct assay_bytes words, struct assay_bytes drawn,
                     struct assay_bytes text, struct assay_buffer *ranges)
{
    bool is_found = false;

    for (size_t line_count = 1; line_count <= 2 && !is_found; line_count++) {
        struct fmt_range rows = {0, 0};

        while (fmt_pdf_rows_next(text, words, line_count, &rows)) {
            const struct assay_bytes lines =
                assay_ascii_slice(text, rows.begin, rows.end);

            is_found = true;
            if (!has(lines, words) && !has(drawn, lines)) {
                add_each_word(text, rows, words, ranges);
            }
        }
    }
}

/* Notes a spelling. False if it was there. */
static bool add_spelling(struct assay_bytes words, struct assay_buffer *done)
{
    const struct assay_bytes *all = system_array_items(done);

    for (size_t i = 0; i < done->len / sizeof(*all); i++) {
        if (assay_bytes_equal(all[i], words)) {
            return false;
        }
    }
    SYSTEM_ARRAY_ADD(done, words);
    return true;
}

void blackout_find_as_drawn(const struct assay_buffer *phrases,
                            struct assay_bytes drawn, struct assay_bytes text,
                            struct assay_buffer *ranges)
{
    struct assay_buffer found = {0};
    struct assay_buffer done = {0}; /* Of struct assay_bytes. */

    if (!assay_bytes_equal(drawn, text)) {
        fmt_phrases_find(phrases, drawn, &found);
    }
    const struct fmt_range *all = system_array_items(&found);

    for (size_t i = 0; i < found.len / sizeof(*all); i++) {
        const struct assay_bytes words =
            assay_ascii_slice(drawn, all[i].begin, all[i].end);

        if (add_spelling(words, &done)) {
            add_rows(words, drawn, text, ranges);
        }
    }
    assay_buffer_clear_for(&found, ranges);
    assay_buffer_clear_for(&done, ranges);
}
