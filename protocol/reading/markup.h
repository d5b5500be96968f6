/* SPDX-License-Identifier: Apache-2.0 */
/*
 * markup.h - rule 3 of a text quote (RECORDS 11.7): the text of rule 1, with
 * the markup kept that changes its meaning. Like rule 1, it may never change.
 *
 * The reader of pages notes runs of marked words beside the text of rule 1.
 * Rule 3 only rewrites those runs. So one reading gives both texts, and a
 * position in the first has one in the second. Not installed.
 */
#ifndef ASSAY_PROTOCOL_READING_MARKUP_H
#define ASSAY_PROTOCOL_READING_MARKUP_H

#include "lines.h"
#include "reading.h"

/* Released test vectors have 2 for an unknown rule, so it is never given. */
#define ASSAY_MARKUP_RULE 3

static inline bool assay_reading_knows(uint64_t rule)
{
    return rule == ASSAY_READING_RULE || rule == ASSAY_MARKUP_RULE;
}

/* U+0336, which follows the characters that a page strikes out. */
#define ASSAY_STROKE "\xcc\xb6"

/* A run that rule 3 writes otherwise. */
struct assay_markup_change {
    struct assay_run run;
    size_t marked_begin;
    size_t marked_end;
};

/* Begin with zeros. Without changes, the text is empty and that of rule 1
 * holds. */
struct assay_markup {
    struct assay_buffer text;
    struct assay_buffer changes; /* An array, in the text's order. */
};

/* As assay_reading_text, but adds to lines. (reading.c) */
ASSAY_MUST_CHECK
enum assay_err assay_reading_add(struct assay_bytes media_type,
                                 struct assay_bytes bytes,
                                 struct assay_lines *lines);

/* The same by rule 3. (reading.c) */
ASSAY_MUST_CHECK
enum assay_err assay_reading_add_marked(struct assay_bytes media_type,
                                        struct assay_bytes bytes,
                                        struct assay_lines *lines);

/* Rewrites the runs that lines has noted. Without memory, its text fails. */
void assay_markup_make(struct assay_lines *lines, struct assay_markup *markup);
void assay_markup_clear(struct assay_markup *markup);

/* Adds the text of rule 3 to lines, and clears what was read and its runs. */
void assay_markup_move(struct assay_lines *read, struct assay_lines *lines);

/* Writes a run of a text up to a position, as rule 3 does. */
void assay_markup_write_run(struct assay_bytes text, struct assay_run run,
                            size_t end, struct assay_buffer *out);

/* Where a position of the text of rule 1 is in that of rule 3. */
size_t assay_markup_position(const struct assay_markup *markup,
                             struct assay_bytes text, size_t pos);

bool assay_markup_has_stroke(struct assay_bytes text);

/* Whether it is one of the digits that rule 3 raises and lowers. */
bool assay_markup_is_digit(uint32_t code_point);

#endif
