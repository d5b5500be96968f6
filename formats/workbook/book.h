/* SPDX-License-Identifier: Apache-2.0 */
/*
 * book.h - what the readers of .xlsx and .ods share: the sheet that is being
 * read, and the memory for its texts.
 */
#ifndef ASSAY_FORMATS_WORKBOOK_BOOK_H
#define ASSAY_FORMATS_WORKBOOK_BOOK_H

#include "package.h"
#include "protocol/buffer.h"
#include "system/arena.h"
#include "workbook.h"

#define FMT_BOOK_ODS "OpenDocument workbook"
#define FMT_BOOK_XLSX "Excel workbook"

/* Ten years with a sheet for each week. */
#define FMT_BOOK_SHEETS_MAX 1000

struct fmt_book {
    struct fmt_package package;
    fmt_workbook_sheet_fn take;
    void *context;
    struct fmt_workbook_sheet sheet;
    size_t sheet_count;
    struct assay_buffer cells;
    struct system_arena arena;
};

/* A copy in the arena; empty after an error. */
const char *fmt_book_keep(struct fmt_book *book, struct assay_bytes text);

/* Adds to a buffer that holds one cell's text, within the package's limit. */
void fmt_book_gather(struct fmt_book *book, struct assay_buffer *buffer,
                     struct assay_bytes text);

/* Whether a cell's place is in a sheet, and behind those of the others. */
bool fmt_book_may_follow(const struct assay_buffer *cells,
                         const struct fmt_workbook_cell *cell);

/* Adds a cell behind all others, unless it is empty. */
void fmt_book_add(struct fmt_book *book, struct fmt_workbook_cell cell);

/* The cell at a place; or NULL. */
struct fmt_workbook_cell *fmt_book_find(struct fmt_book *book, uint32_t row,
                                        uint32_t column);

/* Hands the sheet over, and begins an empty one. */
void fmt_book_end_sheet(struct fmt_book *book);

/* The address in a formula such as HYPERLINK("ADDRESS","text"); or NULL. */
const char *fmt_book_formula_link(struct fmt_book *book,
                                  struct assay_bytes formula);

void fmt_xlsx_read(struct fmt_book *book);
void fmt_ods_read(struct fmt_book *book);

#endif
