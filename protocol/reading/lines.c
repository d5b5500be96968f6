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
        if (lines->gap != 0 && lines->text.len > 0) {
            assay_buffer_add_byte(&lines->text, lines->gap);
        }
        lines->gap = 0;
        assay_buffer_add(&lines->text,
                         assay_ascii_slice(characters, begin, pos));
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
