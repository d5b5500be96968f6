/* SPDX-License-Identifier: Apache-2.0 */
#include "header_row.h"

#include "../text/characters.h"
#include "cell_kinds.h"
#include "guess_columns.h"

#define NAME_LEN_MAX 80
#define LETTERS 26

static bool map_has_letter_for_claim(const struct fmt_map *map)
{
    for (char name[] = "A"; name[0] <= 'Z'; name[0]++) {
        if (fmt_guess_field(map, assay_bytes_of(name)) == FMT_FIELD_CLAIM) {
            return true;
        }
    }
    return false;
}

/* Known names decide; without any, the row with the most short cells does. */
void fmt_header_consider(struct fmt_header_search *search,
                         const struct fmt_map *map, const struct fmt_row *row)
{
    size_t kinds[FMT_CELL_KIND_COUNT] = {0};
    size_t columns[FMT_FIELD_COUNT];
    size_t names = 0;

    for (size_t i = 0; i < row->count; i++) {
        names +=
            row->cells[i][0] != '\0' && strlen(row->cells[i]) <= NAME_LEN_MAX;
        kinds[fmt_cell_kind(map, row->cells[i])]++;
    }
    if (row->count - kinds[FMT_CELL_EMPTY] < 2) {
        return;
    }
    const size_t typed =
        kinds[FMT_CELL_RATING] + kinds[FMT_CELL_ADDRESS] + kinds[FMT_CELL_DATE];
    const bool is_check =
        typed > 0 && (kinds[FMT_CELL_SENTENCE] > 0 ||
                      (typed > 1 && typed > kinds[FMT_CELL_RATING]));
    const size_t known = fmt_guess_columns(map, row, columns);
    const size_t score =
        names < 2 ? 0 : known * 2 * FMT_TABLE_COLUMNS_MAX + names;

    search->typed_count += typed;
    if (search->first == 0) {
        search->first = row->number;
        search->begins_with_check = is_check;
    }
    if (score > search->score) {
        search->number = row->number;
        search->score = score;
        search->is_named = known > 1 || (known > 0 && !is_check);
    }
}

bool fmt_header_is_missing(const struct fmt_header_search *search,
                           const struct fmt_map *map)
{
    return !search->is_named && search->first != 0 &&
           (search->begins_with_check || map_has_letter_for_claim(map));
}

void fmt_header_complete(struct fmt_table *table)
{
    size_t width = 0;

    table->has_no_header = table->header.count == 0;
    for (size_t i = 0; i < table->row_count; i++) {
        if (table->rows[i].count > width &&
            (table->has_no_header || table->rows[i].problem == nullptr)) {
            width = table->rows[i].count;
        }
    }
    for (size_t column = table->header.count + 1; column <= width; column++) {
        char name[sizeof("XFDA")] = "";
        size_t pos = sizeof(name) - 1;

        for (size_t rest = column; table->has_no_header && rest > 0 && pos > 0;
             rest = (rest - 1) / LETTERS) {
            name[--pos] = (char)('A' + (rest - 1) % LETTERS);
        }
        (void)fmt_table_add_column(table, assay_bytes_of(name + pos));
    }
}

bool fmt_header_is_repeated(const struct fmt_table *table,
                            const struct fmt_row *row)
{
    bool is_same = row->count == table->header.count;

    for (size_t i = 0; is_same && i < row->count; i++) {
        is_same = assay_bytes_equal(
            fmt_chars_trimmed(assay_bytes_of(row->cells[i])),
            fmt_chars_trimmed(assay_bytes_of(table->header.cells[i])));
    }
    return is_same;
}
