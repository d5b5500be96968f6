/* SPDX-License-Identifier: Apache-2.0 */
/*
 * xlsx_parts.h - the files of an .xlsx that its sheets refer to: relationships,
 * shared texts, and the styles of cells (ECMA-376).
 */
#ifndef ASSAY_FORMATS_WORKBOOK_XLSX_PARTS_H
#define ASSAY_FORMATS_WORKBOOK_XLSX_PARTS_H

#include "cell_text.h"

#include <jansson.h>

/* Of a file in the package, with its zero. */
#define FMT_XLSX_PATH_MAX 512

/* A text that may have runs with their own fonts, and a reading aid. */
struct fmt_xlsx_text {
    struct assay_buffer raw;
    bool is_open;
    bool is_phonetic;
    bool has_run_font;
    uint8_t run_marks;
};

struct fmt_xlsx_style {
    uint8_t date_len; /* How much of "2025-10-09" it shows; 0 for no date. */
    uint8_t marks;    /* Of its font. */
};

/* Each takes an event of the XML inside a cell or a shared text. */
void fmt_xlsx_text_start(struct fmt_book *book, struct fmt_xlsx_text *text,
                         const char *name, const char **attributes);
void fmt_xlsx_text_end(struct fmt_xlsx_text *text, const char *name);
void fmt_xlsx_text_add(struct fmt_book *book, struct fmt_xlsx_text *text,
                       struct assay_bytes piece);

/* Keeps the text without its escapes, and empties it. The result still has the
 * fonts of its runs, since those without one take that of each cell. */
const char *fmt_xlsx_text_take(struct fmt_book *book,
                               struct fmt_xlsx_text *text);

/* Gives such a text to a cell whose font has these marks. shown is working
 * memory. */
void fmt_xlsx_text_show(struct fmt_book *book, struct fmt_cell_text *shown,
                        unsigned marks, struct fmt_workbook_cell *cell);

/* The targets of a file's relationships: by their ids, and the first of each
 * type by "/" and the type's last word. NULL if there are none. */
json_t *fmt_xlsx_relations(struct fmt_book *book, const char *path);

/* The path of a target that the file at base names; false if there is none. */
bool fmt_xlsx_target(const json_t *relations, const char *key, const char *base,
                     char path_out[FMT_XLSX_PATH_MAX]);

/* Adds what fmt_xlsx_text_take gives for each shared text. */
void fmt_xlsx_strings(struct fmt_book *book, const char *path,
                      struct assay_buffer *strings);

/* Adds a struct fmt_xlsx_style for each style of cells. */
void fmt_xlsx_styles(struct fmt_book *book, const char *path,
                     struct assay_buffer *styles);

#endif
