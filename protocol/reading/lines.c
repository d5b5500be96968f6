/* SPDX-License-Identifier: Apache-2.0 */
#include "lines.h"

#include "ascii.h"

/* The bytes of the space or control character at pos; 0 for others. */
static size_t gap_len(struct assay_bytes text, size_t pos)
{
    if (text.data[pos] <= ' ' || text.data[pos] == 0x7f) {
        return 1;
    }
    return text.data[pos] == 0xc2 && assay_ascii_at(text, pos + 1) < 0xa0 ? 2
                                                                          : 0;
}

/* The text has grown from old_len, by a word of len bytes and its gap. */
static void note_run(struct assay_lines *lines, size_t old_len, size_t len)
{
    struct assay_buffer *runs = lines->runs;
    struct assay_run run = {lines->text.len - len, lines->text.len,
                            lines->marks};
    struct assay_run last;

    if (runs->len > 0) {
        memcpy(&last, runs->data + runs->len - sizeof(last), sizeof(last));
        if (last.end == old_len && last.marks == run.marks) {
            run.begin = last.begin;
            runs->len -= sizeof(last);
        }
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
