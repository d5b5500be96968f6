/* SPDX-License-Identifier: Apache-2.0 */
/*
 * table.h - a file of fact checks as rows of texts, whatever its format was.
 *
 * When memory runs out or the file is refused, the table notes that in err and
 * takes no more rows. So readers add without checking.
 */
#ifndef ASSAY_FORMATS_TABLES_TABLE_H
#define ASSAY_FORMATS_TABLES_TABLE_H

#include "../fields/columns.h"
#include "../text/remark.h"
#include "protocol/buffer.h"
#include "system/arena.h"

/* The file is read into memory; this is more than all published ClaimReview. */
#define FMT_TABLE_FILE_MIB 256
/* Their records have to fit into one batch. */
#define FMT_TABLE_ROWS_MAX 200000
/* As wide as a sheet of Excel. */
#define FMT_TABLE_COLUMNS_MAX 16384
/* More links are not offered as the sources of an article. */
#define FMT_TABLE_LINKS_MAX 20

struct fmt_row {
    const char **cells;
    size_t count;
    size_t number;       /* As a spreadsheet counts rows; or of the review. */
    size_t line;         /* Where a review begins; 0 in a spreadsheet. */
    const char *problem; /* Why the row is refused; or NULL. */
    size_t file;         /* Index into the table's files, if it has any. */
    /* A page without markup: only url, title, published, rationale (its
     * description) and language are filled. */
    bool is_bare;
    /* Its columns were guessed and may be wrong: its file has no header, or the
     * rating was taken from a column of true and false. */
    bool is_guessed;
    bool is_hidden;    /* In its workbook. */
    bool has_password; /* Its page asks for one. */
    /* If words of its fields are struck out, the text of each field without
     * them; else NULL. */
    const char **unstruck;
    /* What its file calls the column of each field, or "". NULL for markup. */
    const char *const *names;
    /* Of a fetched page: the article's links to other sites, a line each, at
     * most FMT_TABLE_LINKS_MAX; or NULL. */
    const char *links;
    const char *page_title;    /* Likewise; it is no part of the markup. */
    size_t omitted_link_count; /* Those beyond the limit. */
    /* What the page says of itself, if the row is its review; or NULL. */
    const char *page_date;
    const char *page_language;
    uint64_t modified_s;  /* The latest time that page or review state; or 0. */
    const char *page_url; /* Of a fetched page: its canonical address. */
    const char *corrections;    /* The review's notes, a line each; or NULL. */
    const char *error_notes;    /* Those of them that state no new facts. */
    const char *page_headlines; /* A line each. */
    /* Of markup: the organisation that it names as its author; or NULL. */
    const char *author_name;
    const char *author_url;
};

/* One of several files, sheets of a workbook, or pages that were joined. */
struct fmt_table_file {
    const char *name;   /* a.csv; a.xlsx, sheet "2024"; page 3 */
    const char *format; /* NULL if it is not known. */
    size_t row_count;
    const char *problem; /* Why it gave no rows, after its name; or NULL. */
    /* A sheet beside those with the checks: worth a note, but no fault. */
    bool is_aside;
};

struct fmt_table {
    enum assay_err err;
    struct fmt_remark remark; /* The reason for ASSAY_E_MALFORMED. */
    const char *format;       /* "CSV", "DataFeed" */
    char separator;           /* 0 for markup; else columns have names. */
    /* The columns are named "A", "B" ..., and were guessed by their cells. */
    bool has_no_header;
    struct fmt_row header;
    size_t columns[FMT_FIELD_COUNT]; /* From 1; 0: no column has the field. */
    struct fmt_row *rows;
    size_t row_count;
    /* None after fmt_table_read of a file with one sheet or one page. */
    struct fmt_table_file *files;
    size_t file_count;
    size_t spread_count; /* For fmt_table_spend. */
    struct assay_buffer row_memory;
    struct assay_buffer file_memory;
    struct assay_buffer header_memory;
    struct system_arena arena;
};

void fmt_table_init(struct fmt_table *table);
void fmt_table_clear(struct fmt_table *table);

/* Notes the first error; accepts ASSAY_OK. */
void fmt_table_fail(struct fmt_table *table, enum assay_err err);

/* Refuses the whole file, in words that follow its name. */
__attribute__((format(printf, 2, 3))) void
fmt_table_refuse(struct fmt_table *table, const char *format, ...);

/* Zeros that live as long as the table; NULL if memory ran out. */
void *fmt_table_alloc(struct fmt_table *table, size_t count, size_t size);

/* Counts cells against the table's limit; false after an error. Unlike those of
 * CSV, the empty cells of other formats take no room in the file. */
bool fmt_table_spend(struct fmt_table *table, size_t count);

/* Empty cells for a row, which are counted so. NULL after an error. */
const char **fmt_table_spread(struct fmt_table *table, size_t count);

/* Texts that live as long as the table; empty if memory ran out. */
const char *fmt_table_keep(struct fmt_table *table, struct assay_bytes text);
__attribute__((format(printf, 2, 3))) const char *
fmt_table_say(struct fmt_table *table, const char *format, ...);

/* Adds a name to the header, and returns its column, from 1. */
size_t fmt_table_add_column(struct fmt_table *table, struct assay_bytes name);

/* Adds a row whose cells and texts are the table's. */
void fmt_table_add(struct fmt_table *table, const struct fmt_row *row);

/* Removes the rows that were added last. */
void fmt_table_drop(struct fmt_table *table, size_t count);

/* Empty if the table or the row has no such cell. */
const char *fmt_table_cell(const struct fmt_table *table,
                           const struct fmt_row *row, enum fmt_field field);

/* The same, but the row's page fills an empty title, date or language. A check
 * from a website is made of these, and both visits and imports compare them. */
const char *fmt_table_cell_or_page(const struct fmt_table *table,
                                   const struct fmt_row *row,
                                   enum fmt_field field);

/* The field of the cells at an index; FMT_FIELD_COUNT if they have none. */
enum fmt_field fmt_table_field(const struct fmt_table *table, size_t index);

/* What the row's own file calls the column of a field; empty if it has none. */
const char *fmt_table_name(const struct fmt_table *table,
                           const struct fmt_row *row, enum fmt_field field);

/* "row 7", "review 7 (line 120)", or "a.csv, row 7". */
const char *fmt_table_place(struct fmt_table *table, const struct fmt_row *row);

#endif
