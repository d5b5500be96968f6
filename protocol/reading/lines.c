/* SPDX-License-Identifier: Apache-2.0 */
#include "lines.h"

#include "../text.h"
#include "../utf8.h"
#include "ascii.h"
#include "markup.h"

/* The bytes of the space or control character at pos; 0 for others. */
static size_t gap_len(struct assay_bytes text, size_t pos)
{
    if (text.data[pos] <= ' ' || text.data[pos] == 0x7f) {
        return 1;
    }
    return text.data[pos] == 0xc2 && assay_ascii_at(text, pos + 1) < 0xa0 ? 2
                                                                          : 0;
}

static bool is_between_digits(struct assay_bytes text, size_t pos)
{
    if (pos == 0) {
        return false;
    }
    size_t at = pos - 1;

    while (assay_utf8_is_inside(text, at)) {
        at--;
    }
    return assay_markup_is_digit(assay_text_next(text, &at)) &&
           assay_markup_is_digit(assay_text_next(text, &pos));
}

/* The text has grown from old_len, by a word of len bytes and its gap. */
static void note_run(struct assay_lines *lines, size_t old_len, size_t len)
{
    struct assay_buffer *runs = lines->runs;
    struct assay_run run = {lines->text.len - len, lines->text.len,
                            lines->marks & ~(unsigned)ASSAY_MARK_SEAM};
    struct assay_run last = {0, 0, 0};

    if (runs->len > 0) {
        memcpy(&last, runs->data + runs->len - sizeof(last), sizeof(last));
    }
    const unsigned before =
        last.end == old_len ? last.marks & ~(unsigned)ASSAY_MARK_SIGNS : 0;

    if ((lines->marks & ASSAY_MARK_AID) != 0) {
        run.marks = ASSAY_MARK_AID;
    } else if (lines->marks == (before | ASSAY_MARK_SEAM) &&
               is_between_digits(assay_buffer_bytes(&lines->text), run.begin)) {
        run.marks = lines->marks;
    }
    if (run.marks == 0) {
        return;
    }
    if (run.marks == before) {
        run = (struct assay_run){last.begin, run.end, last.marks};
        runs->len -= sizeof(last);
    }
    assay_buffer_add(runs,
                     (struct assay_bytes){(const uint8_t *)&run, sizeof(run)});
}

void assay_lines_add(struct assay_lines *lines, struct assay_bytes characters)
{
    for (size_t pos = 0; pos < characters.len;) {
        size_t begin = pos;

        while (pos < characters.len && gap_len(characters, pos) == 0) {
            pos++;
        }
        if (pos == begin) {
            if (lines->gap == 0 && characters.data[pos] != 0) {
                lines->gap = ' ';
            }
            pos += gap_len(characters, pos);
            continue;
        }
        const size_t old_len = lines->text.len;

        if (lines->gap != 0 && old_len > 0) {
            assay_buffer_add_byte(&lines->text, lines->gap);
        }
        lines->gap = 0;
        assay_buffer_add(&lines->text,
                         assay_ascii_slice(characters, begin, pos));
        if (lines->marks != 0 && lines->runs != NULL &&
            !lines->text.has_failed) {
            note_run(lines, old_len, pos - begin);
        }
        lines->marks &= ~(unsigned)ASSAY_MARK_SIGNS;
    }
}

void assay_lines_break(struct assay_lines *lines)
{
    if (lines->gap == '\n' || lines->gap == '\f') {
        assay_lines_end_paragraph(lines);
    } else {
        lines->gap = '\n';
    }
}

void assay_lines_end_paragraph(struct assay_lines *lines)
{
    lines->gap = lines->marks_paragraphs ? '\f' : '\n';
}
