/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lines.h - collects characters and breaks into the lines of a text (RECORDS
 * 11.3). Not installed.
 */
#ifndef ASSAY_PROTOCOL_READING_LINES_H
#define ASSAY_PROTOCOL_READING_LINES_H

#include "../buffer.h"

/* Zeros are an empty text. */
struct assay_lines {
    struct assay_buffer text;
    uint8_t gap; /* The space or line feed before the next word, or 0. */
    /* Set it to get a form feed in place of the line feed between paragraphs.
     * No quote is signed in that form. */
    bool marks_paragraphs;
};

/* Adds valid UTF-8, in which a line end is white space like any other. */
void assay_lines_add(struct assay_lines *lines, struct assay_bytes characters);

/* Two breaks in a row end a paragraph. */
void assay_lines_break(struct assay_lines *lines);
void assay_lines_end_paragraph(struct assay_lines *lines);

#endif
