/* SPDX-License-Identifier: Apache-2.0 */
#include "spreadsheet.h"

#include "continued.h"
#include "csv.h"
#include "guess_columns.h"
#include "header_row.h"
#include "protocol/reading/ascii.h"

#define SAMPLE_BYTES ((size_t)1024 * 1024)

#define MORE_CELLS                                                             \
    "The row has more cells than %s. Put quotation marks around each text "    \
    "that has the separator."

struct reading {
    char separator;
    struct fmt_header_search search;
};

static void refuse_width(const struct fmt_csv *csv)
{
    fmt_table_refuse(csv->table,
                     "has more than %d columns in row %zu. Give a table with "
                     "one check in each row.",
                     FMT_TABLE_COLUMNS_MAX, csv->number);
}

static struct reading try_separator(struct fmt_csv csv,
                                    const struct fmt_map *map)
{
    const struct system_arena_mark mark = system_arena_mark(&csv.table->arena);
    struct reading reading = {.separator = csv.separator};
    struct fmt_row row;

    csv.text = assay_ascii_slice(csv.text, 0, SAMPLE_BYTES);
    while (csv.number < FMT_HEADER_ROWS_MAX && fmt_csv_next(&csv, &row)) {
        if (csv.width > FMT_TABLE_COLUMNS_MAX) {
            refuse_width(&csv);
        } else {
            fmt_header_consider(&reading.search, map, &row);
        }
    }
    system_arena_release(&csv.table->arena, mark);
    fmt_csv_clear(&csv);
    return reading;
}

/* The separator with the best header; without one, that which cuts out the most
 * ratings, addresses and dates. */
static struct reading choose(struct fmt_csv csv, const struct fmt_map *map)
{
    struct reading named = {.separator = 0};
    struct reading typed = {.separator = 0};

    for (const char *separator = ",;\t|"; *separator != '\0'; separator++) {
        csv.separator = *separator;
        const struct reading reading = try_separator(csv, map);
        if (reading.search.score > named.search.score) {
            named = reading;
        }
        if (reading.search.typed_count > typed.search.typed_count) {
            typed = reading;
        }
    }
    return !named.search.is_named && fmt_header_is_missing(&typed.search, map)
               ? typed
               : named;
}

/* The first row gives the width: the header's, or else that of a check. */
static void read_rows(struct fmt_csv *csv, const struct fmt_row *first)
{
    struct fmt_table *table = csv->table;
    const size_t width = csv->width;
    const char *too_wide =
        fmt_table_say(table, MORE_CELLS,
                      table->header.count > 0 ? "the header" : "the first");
    bool is_even = true;
    struct fmt_row row;

    while (fmt_csv_next(csv, &row)) {
        const bool is_short = csv->width < first->count;

        if (csv->width > FMT_TABLE_COLUMNS_MAX) {
            refuse_width(csv);
        }
        if (row.count == 0 || fmt_header_is_repeated(table, &row)) {
            continue;
        }
        if (row.problem == NULL && row.count > width) {
            row.problem = too_wide;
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
    struct fmt_row first = {.count = 0};

    /* Excel doesn't count this line as a row. */
    if (assay_ascii_has(text, 0, "sep=")) {
        (void)assay_ascii_line(&csv.text);
    }
    const struct reading best = choose(csv, map);
    const bool is_missing = fmt_header_is_missing(&best.search, map);
    if (best.separator == 0) {
        return;
    }
    csv.separator = best.separator;
    table->separator = best.separator;
    table->format = best.separator == '\t' ? "TSV" : "CSV";
    while (csv.number < (is_missing ? best.search.first : best.search.number)) {
        (void)fmt_csv_next(&csv, &first);
    }
    if (is_missing) {
        fmt_table_add(table, &first);
    } else {
        table->header = first;
    }
    read_rows(&csv, &first);
    fmt_header_complete(table);
    fmt_continued_join(table);
    fmt_guess_by_names(map, table);
    fmt_guess_by_cells(map, table);
    fmt_csv_clear(&csv);
}
