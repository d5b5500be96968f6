/* SPDX-License-Identifier: Apache-2.0 */
#include "unstruck.h"

#include "../text/characters.h"
#include "protocol/reading/ascii.h"

void fmt_unstruck_add(struct fmt_book *book, struct fmt_unstruck *rest,
                      struct assay_bytes piece, bool is_struck)
{
    struct assay_buffer *text = &rest->text;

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

void fmt_unstruck_reset(struct fmt_unstruck *rest)
{
    rest->text.len = 0;
    *rest = (struct fmt_unstruck){.text = rest->text};
}
