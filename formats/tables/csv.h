/* SPDX-License-Identifier: Apache-2.0 */
/*
 * csv.h - the cells of CSV and TSV (RFC 4180), as spreadsheets and people write
 * them. A quotation mark that is not closed costs one row, not the rest.
 */
#ifndef ASSAY_FORMATS_TABLES_CSV_H
#define ASSAY_FORMATS_TABLES_CSV_H

#include "table.h"

/* Begin with the first three, and clear it with fmt_csv_clear. */
struct fmt_csv {
    struct fmt_table *table; /* Gets the texts, and the errors. */
    struct assay_bytes text;
    char separator;
    size_t pos;
    size_t number;
    size_t width; /* Of the last row, with its empty cells at the end. */
    size_t widest;
    struct assay_buffer cells;
    struct assay_buffer cell;
    struct assay_buffer unguarded;
    struct assay_buffer restored;
    bool is_ours; /* Its header is that of an export, or of refused rows. */
};

/* Reads a row, without the empty cells at its end; false at the end of the
 * text. A row that is wider than FMT_TABLE_COLUMNS_MAX is read only that far.
 */
bool fmt_csv_next(struct fmt_csv *csv, struct fmt_row *row_out);
void fmt_csv_clear(struct fmt_csv *csv);

/* Begins a file so that Excel knows its encoding. */
void fmt_csv_begin(struct assay_buffer *out);

/* Adds a cell and what follows it: a separator, or '\n' to end the row. The
 * cell gets the guards of formulas.h, which fmt_csv_next takes off. */
void fmt_csv_put(struct assay_buffer *out, struct assay_bytes cell, char after);

#endif
