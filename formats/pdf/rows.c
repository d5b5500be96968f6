/* SPDX-License-Identifier: Apache-2.0 */
#include "rows.h"

#include "protocol/reading/ascii.h"
#include "protocol/rules/quote.h"

/* Longer lines are paragraphs. */
#define ROWS_LEN_MAX 1024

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
