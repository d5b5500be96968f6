/* SPDX-License-Identifier: Apache-2.0 */
#include "spreadsheet.h"

#include "../text/characters.h"
#include "csv.h"
#include "guess_columns.h"
#include "protocol/reading/ascii.h"

/* Titles and notes above a header are not longer than this. */
#define SAMPLE_ROWS 50
#define SAMPLE_BYTES ((size_t)1024 * 1024)

struct header {
    char separator;
    size_t number;
    size_t score;
};

/* Known names decide; without any, the row with the most short cells does. */
static size_t score_of(const struct fmt_row *row, const struct fmt_map *map)
{
    const size_t name_len_max = 80;
    size_t columns[FMT_FIELD_COUNT];
    size_t names = 0;

    for (size_t i = 0; i < row->count; i++) {
        names +=
            row->cells[i][0] != '\0' && strlen(row->cells[i]) <= name_len_max;
    }
    return names < 2 ? 0
                     : fmt_guess_columns(map, row, columns) * 2 *
                               FMT_TABLE_COLUMNS_MAX +
                           names;
}

static void refuse_width(const struct fmt_csv *csv)
{
    fmt_table_refuse(csv->table,
                     "has more than %d columns in row %zu. Give a table with "
                     "one check in each row.",
                     FMT_TABLE_COLUMNS_MAX, csv->number);
}

static void try_separator(struct fmt_csv csv, const struct fmt_map *map,
                          struct header *best)
{
    const struct system_arena_mark mark = system_arena_mark(&csv.table->arena);
    struct fmt_row row;

    csv.text = assay_ascii_slice(csv.text, 0, SAMPLE_BYTES);
    while (csv.number < SAMPLE_ROWS && fmt_csv_next(&csv, &row)) {
        const size_t score = score_of(&row, map);

        if (csv.width > FMT_TABLE_COLUMNS_MAX) {
            refuse_width(&csv);
        } else if (score > best->score) {
            *best = (struct header){csv.separator, row.number, score};
        }
    }
    system_arena_release(&csv.table->arena, mark);
    fmt_csv_clear(&csv);
}

/* Sheets that were joined have their header several times. */
static bool is_header(const struct fmt_table *table, const struct fmt_row *row)
{
    bool is_same = row->count == table->header.count;

    for (size_t i = 0; is_same && i < row->count; i++) {
        is_same = assay_bytes_equal(
            fmt_chars_trimmed(assay_bytes_of(row->cells[i])),
            fmt_chars_trimmed(assay_bytes_of(table->header.cells[i])));
    }
    return is_same;
}

static void read_rows(struct fmt_csv *csv)
{
    struct fmt_table *table = csv->table;
    const size_t width = csv->width;
    bool is_even = true;
    struct fmt_row row;

    while (fmt_csv_next(csv, &row)) {
        const bool is_short = csv->width < table->header.count;

        if (csv->width > FMT_TABLE_COLUMNS_MAX) {
            refuse_width(csv);
        }
        if (row.count == 0 || is_header(table, &row)) {
            continue;
        }
        if (row.problem == NULL && row.count > width) {
            row.problem =
                "The row has more cells than the header. Put quotation marks "
                "around each text that has the separator.";
        }
        if (row.problem == NULL && is_short && is_even &&
            csv->pos > csv->text.len) {
            row.problem =
                "The file is cut off in this row. Get the file again.";
        }
        is_even &= !is_short;
        fmt_table_add(table, &row);
    }
}

void fmt_sheet_read(struct fmt_table *table, struct assay_bytes text,
                    const struct fmt_map *map)
{
    struct fmt_csv csv = {.table = table, .text = text};
    struct header best = {.score = 0};

    /* Excel doesn't count this line as a row. */
    if (assay_ascii_has(text, 0, "sep=")) {
        (void)assay_ascii_line(&csv.text);
    }
    for (const char *separator = ",;\t|"; *separator != '\0'; separator++) {
        csv.separator = *separator;
        try_separator(csv, map, &best);
    }
    if (best.score == 0) {
        return;
    }
    csv.separator = best.separator;
    table->separator = best.separator;
    table->format = best.separator == '\t' ? "TSV" : "CSV";
    while (csv.number < best.number) {
        (void)fmt_csv_next(&csv, &table->header);
    }
    (void)fmt_guess_columns(map, &table->header, table->columns);
    read_rows(&csv);
    fmt_guess_rating_column(map, table);
    fmt_csv_clear(&csv);
}
