/* SPDX-License-Identifier: Apache-2.0 */
/*
 * table.h - a file of fact checks as rows of texts, whatever its format was.
 *
 * When memory runs out or the file is refused, the table notes that in err and
 * takes no more rows. So readers add without checking.
 */
#ifndef ASSAY_CLI_TABLES_TABLE_H
#define ASSAY_CLI_TABLES_TABLE_H

#include "../typed/remark.h"
#include "protocol/buffer.h"
#include "store/chain/arena.h"

/* The file is read into memory; this is more than all published ClaimReview. */
#define CLI_TABLE_FILE_MIB 256
/* Their records have to fit into one batch. */
#define CLI_TABLE_ROWS_MAX 200000
/* As wide as a sheet of Excel. */
#define CLI_TABLE_COLUMNS_MAX 16384

/* What a column can hold. */
enum cli_field {
    CLI_FIELD_CLAIM,
    CLI_FIELD_WORD,
    CLI_FIELD_URL,
    CLI_FIELD_PUBLISHED,
    CLI_FIELD_DESK,
    CLI_FIELD_SPEAKER,
    CLI_FIELD_SAID,
    CLI_FIELD_APPEARANCES,
    CLI_FIELD_TITLE,
    CLI_FIELD_RATIONALE,
    CLI_FIELD_SOURCES,
    CLI_FIELD_TOPICS,
    CLI_FIELD_LANG,
    CLI_FIELD_CLAIM_LANG,
    CLI_FIELD_RATING,  /* Ours, for the word. */
    CLI_FIELD_RECORD,  /* "verdict" or "evidence", in our own exports. */
    CLI_FIELD_REFUSAL, /* In a file of refused rows. */
    CLI_FIELD_COUNT
};

struct cli_row {
    const char **cells;
    size_t count;
    size_t number;       /* As a spreadsheet counts rows; or of the review. */
    size_t line;         /* Where a review begins; 0 in a spreadsheet. */
    const char *problem; /* Why the row is refused; or NULL. */
};

struct cli_table {
    enum assay_err err;
    struct cli_remark remark; /* The reason for ASSAY_E_MALFORMED. */
    const char *format;       /* "CSV", "DataFeed" */
    char separator;           /* 0 for markup. */
    struct cli_row header;
    size_t columns[CLI_FIELD_COUNT]; /* From 1; 0: no column has the field. */
    struct cli_row *rows;
    size_t row_count;
    struct assay_buffer row_memory;
    struct store_arena arena;
};

void cli_table_init(struct cli_table *table);
void cli_table_clear(struct cli_table *table);

/* Notes the first error; accepts ASSAY_OK. */
void cli_table_fail(struct cli_table *table, enum assay_err err);

/* Refuses the whole file, in words that follow its name. */
__attribute__((format(printf, 2, 3))) void
cli_table_refuse(struct cli_table *table, const char *format, ...);

/* Zeros that live as long as the table; NULL if memory ran out. */
void *cli_table_alloc(struct cli_table *table, size_t count, size_t size);

/* Texts that live as long as the table; empty if memory ran out. */
const char *cli_table_keep(struct cli_table *table, struct assay_bytes text);
__attribute__((format(printf, 2, 3))) const char *
cli_table_say(struct cli_table *table, const char *format, ...);

/* Adds a row whose cells and texts are the table's. */
void cli_table_add(struct cli_table *table, const struct cli_row *row);

/* Empty if the table or the row has no such cell. */
const char *cli_table_cell(const struct cli_table *table,
                           const struct cli_row *row, enum cli_field field);

/* "row 7", or "review 7 (line 120)". */
const char *cli_table_place(struct cli_table *table, const struct cli_row *row);

#endif
