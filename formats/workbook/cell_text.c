/* SPDX-License-Identifier: Apache-2.0 */
#include "cell_text.h"

#include "../text/characters.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/markup.h"

static void add_unstruck(struct fmt_book *book, struct fmt_cell_text *rest,
                         struct assay_bytes piece, bool is_struck)
{
    struct assay_buffer *text = &rest->unstruck;

    if (piece.len == 0) {
        return;
    }
    if (is_struck) {
        rest->has_struck |= fmt_chars_trimmed(piece).len > 0;
        rest->has_space_in_gap |=
            assay_ascii_until(piece, 0, " \n") < piece.len;
        rest->is_at_gap = true;
        return;
    }
    if (rest->is_at_gap && text->len > 0) {
        const uint8_t last = text->data[text->len - 1];

        if (fmt_chars_is_one_of(piece.data[0], " \n.,")) {
            text->len -= last == ' ';
        } else if (rest->has_space_in_gap && !assay_ascii_is_space(last)) {
            fmt_book_gather(book, text, assay_bytes_of(" "));
        }
    }
    fmt_book_gather(book, text, piece);
    rest->is_at_gap = false;
    rest->has_space_in_gap = false;
}

void fmt_cell_text_add(struct fmt_book *book, struct fmt_cell_text *text,
                       struct assay_bytes piece, unsigned marks)
{
    const unsigned height = marks & ~(unsigned)ASSAY_MARK_STRUCK;
    struct assay_buffer shifted = {};

    /* An address is the same at any height. */
    if (height != 0 && !assay_ascii_contains(piece, "://")) {
        assay_markup_write_run(piece, (struct assay_run){0, piece.len, height},
                               piece.len, &shifted);
        fmt_package_fail(&book->package, assay_buffer_err(&shifted));
        piece = assay_buffer_bytes(&shifted);
    }
    fmt_book_gather(book, &text->whole, piece);
    add_unstruck(book, text, piece, (marks & ASSAY_MARK_STRUCK) != 0);
    assay_buffer_clear(&shifted);
}

void fmt_cell_text_reset(struct fmt_cell_text *text)
{
    text->whole.len = 0;
    text->unstruck.len = 0;
    *text = (struct fmt_cell_text){.whole = text->whole,
                                   .unstruck = text->unstruck};
}

void fmt_cell_text_clear(struct fmt_cell_text *text)
{
    assay_buffer_clear(&text->whole);
    assay_buffer_clear(&text->unstruck);
}
