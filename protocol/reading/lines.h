/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lines.h - collects characters and breaks into the lines of a text (RECORDS
 * 11.3). Not installed.
 */
#ifndef ASSAY_PROTOCOL_READING_LINES_H
#define ASSAY_PROTOCOL_READING_LINES_H

#include "../buffer.h"

/* What markup says of characters (RECORDS 11.7). */
enum assay_mark {
    ASSAY_MARK_STRUCK = 1 << 0,
    ASSAY_MARK_RAISED = 1 << 1,
    ASSAY_MARK_LOWERED = 1 << 2,
    ASSAY_MARK_AID = 1 << 3, /* A reading aid; it has no other mark. */
    /* What a formula draws before them. Such a sign begins a run. */
    ASSAY_MARK_BAR = 1 << 4,
    ASSAY_MARK_ROOT = 1 << 5,
    ASSAY_MARK_SEAM = 1 << 6, /* It only counts between two digits. */
    ASSAY_MARK_SIGNS = ASSAY_MARK_BAR | ASSAY_MARK_ROOT | ASSAY_MARK_SEAM
};

/* Words in a row that have the same marks, with the gaps between them. */
struct assay_run {
    size_t begin;
    size_t end;
    unsigned marks;
};

struct assay_html_token;

/* Adds marks that no rule has, to a reading in which no quote is signed. It
 * can't change the text of rule 1. Elements are numbered by their depth, from
 * 1, and characters have the depth of the element that they are in. */
struct assay_styler {
    void *context;
    void (*begin)(void *context, struct assay_bytes page, bool is_xml);
    void (*open)(void *context, const struct assay_html_token *tag,
                 size_t depth);
    unsigned (*mark)(void *context, struct assay_bytes characters,
                     size_t depth);
};

/* Zeros are an empty text. */
struct assay_lines {
    struct assay_buffer text;
    uint8_t gap; /* The space or line feed before the next word, or 0. */
    /* Set it to get a form feed in place of the line feed between paragraphs.
     * No quote is signed in that form. */
    bool marks_paragraphs;
    /* Of the characters that are added. The first word takes the signs off. */
    unsigned marks;
    struct assay_buffer *runs; /* Gets the runs that have marks; or NULL. */
    const struct assay_styler *styler; /* Optional. */
};

/* Adds valid UTF-8, in which a line end is white space like any other. */
void assay_lines_add(struct assay_lines *lines, struct assay_bytes characters);

/* Two breaks in a row end a paragraph. */
void assay_lines_break(struct assay_lines *lines);
void assay_lines_end_paragraph(struct assay_lines *lines);

#endif
