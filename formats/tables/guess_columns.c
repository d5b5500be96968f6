/* SPDX-License-Identifier: Apache-2.0 */
#include "guess_columns.h"

#include "protocol/reading/ascii.h"

/* Rows that show what a column has. */
#define SAMPLE_ROWS 200

/* A column's field and rank; 0 if its name is unknown. */
static size_t meaning_of(const struct fmt_map *map, struct assay_bytes name)
{
    size_t value = fmt_dictionary_find(&map->columns, name);

    if (value != 0) {
        return value;
    }
    value = fmt_dictionary_find(&map->usual_columns, name);
    if (value != 0) {
        return value + FMT_RANK_GUESSED * FMT_RANK_STEP;
    }
    /* "Date (DD/MM/YYYY)". But "Reason (internal)" must not go out by a guess.
     */
    value = fmt_dictionary_find(
        &map->usual_columns,
        assay_ascii_slice(name, 0, assay_ascii_until(name, 0, "([\n")));
    return value == 0 || value % FMT_RANK_STEP > FMT_FIELD_PUBLISHED
               ? 0
               : value + 2 * FMT_RANK_GUESSED * FMT_RANK_STEP;
}

static bool has_words(const struct fmt_map *map, const struct fmt_table *table,
                      size_t index)
{
    size_t filled = 0;
    size_t known = 0;
    size_t boolean = 0;

    for (size_t i = 0; i < table->row_count && i < SAMPLE_ROWS; i++) {
        const struct fmt_row *row = &table->rows[i];
        const char *cell = index < row->count ? row->cells[index] : "";

        filled += cell[0] != '\0';
        known +=
            fmt_dictionary_find(&map->usual_words, assay_bytes_of(cell)) != 0;
        /* A spreadsheet writes its tick boxes in capitals: TRUE, FALSCH. */
        boolean += cell[0] != '\0' &&
                   cell[strspn(cell, "ABCDEFGHIJKLMNOPQRSTUVWXYZ")] == '\0';
    }
    return 2 * known > filled && boolean < filled;
}

static bool has_only_numbers(const struct fmt_table *table)
{
    for (size_t i = 0; i < table->row_count && i < SAMPLE_ROWS; i++) {
        const char *cell =
            fmt_table_cell(table, &table->rows[i], FMT_FIELD_WORD);

        if (cell[strspn(cell, "0123456789.,/- ")] != '\0') {
            return false;
        }
    }
    return true;
}

static bool is_given(const struct fmt_map *map, const struct fmt_table *table,
                     size_t index)
{
    return fmt_dictionary_find(&map->columns,
                               assay_bytes_of(table->header.cells[index])) != 0;
}

size_t fmt_guess_columns(const struct fmt_map *map,
                         const struct fmt_row *header,
                         size_t columns_out[FMT_FIELD_COUNT])
{
    size_t best[FMT_FIELD_COUNT] = {0};
    size_t count = 0;

    memset(columns_out, 0, sizeof(best));
    for (size_t i = 0; i < header->count; i++) {
        const size_t value = meaning_of(map, assay_bytes_of(header->cells[i]));
        const size_t field = value % FMT_RANK_STEP;

        if (value != 0 && field < FMT_FIELD_COUNT &&
            (best[field] == 0 || value < best[field])) {
            count += best[field] == 0;
            best[field] = value;
            columns_out[field] = i + 1;
        }
    }
    return count;
}

void fmt_guess_rating_column(const struct fmt_map *map, struct fmt_table *table)
{
    const size_t named = table->columns[FMT_FIELD_WORD];
    size_t found = 0;
    size_t count = 0;

    if (table->columns[FMT_FIELD_RATING] != 0 || !has_only_numbers(table) ||
        (named != 0 && is_given(map, table, named - 1))) {
        return;
    }
    for (size_t i = 0; i < table->header.count; i++) {
        if (!is_given(map, table, i) && has_words(map, table, i)) {
            found = i + 1;
            count++;
        }
    }
    if (count != 1) {
        return;
    }
    for (size_t field = 0; field < FMT_FIELD_COUNT; field++) {
        if (table->columns[field] == found) {
            table->columns[field] = 0;
        }
    }
    table->columns[FMT_FIELD_WORD] = found;
}
