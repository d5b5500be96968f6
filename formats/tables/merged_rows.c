/* SPDX-License-Identifier: Apache-2.0 */
#include "merged_rows.h"

#include <stdio.h>

/* For the fields that can have a part in each row. */
static const char *const separators[FMT_FIELD_COUNT] = {
    [FMT_FIELD_APPEARANCES] = "\n",
    [FMT_FIELD_SOURCES] = "\n",
    [FMT_FIELD_RATIONALE] = "\n\n",
    [FMT_FIELD_TOPICS] = ", ",
};

static bool is_same_check(const struct fmt_table *table,
                          const struct fmt_row *first,
                          const struct fmt_row *row)
{
    for (enum fmt_field field = 0; field < FMT_FIELD_COUNT; field++) {
        const char *upper = fmt_table_cell(table, first, field);
        const char *lower = fmt_table_cell(table, row, field);

        if (separators[field] == NULL && upper[0] != '\0' && lower[0] != '\0' &&
            strcmp(upper, lower) != 0) {
            return false;
        }
    }
    return true;
}

/* A cell that is merged itself comes again in each row. */
static bool ends_with_part(const char *text, const char *part)
{
    const size_t len = strlen(text);
    const size_t part_len = strlen(part);

    return len >= part_len && strcmp(text + len - part_len, part) == 0 &&
           (len == part_len || text[len - part_len - 1] == '\n');
}

static const char *joined(struct fmt_table *table, enum fmt_field field,
                          const char *upper, const char *lower)
{
    if (upper[0] == '\0') {
        return lower;
    }
    if (lower[0] == '\0' || separators[field] == NULL ||
        ends_with_part(upper, lower)) {
        return upper;
    }
    const size_t size =
        strlen(upper) + strlen(separators[field]) + strlen(lower) + 1;
    char *text = fmt_table_spend(table, size / sizeof(upper))
                     ? fmt_table_alloc(table, size, 1)
                     : NULL;

    if (text == NULL) {
        return upper;
    }
    (void)snprintf(text, size, "%s%s%s", upper, separators[field], lower);
    return text;
}

static const char *unstruck_of(const struct fmt_table *table,
                               const struct fmt_row *row, enum fmt_field field)
{
    return row->unstruck != NULL ? row->unstruck[field]
                                 : fmt_table_cell(table, row, field);
}

static void join_unstruck(struct fmt_table *table, struct fmt_row *first,
                          const struct fmt_row *row)
{
    const char **texts = fmt_table_spread(table, FMT_FIELD_COUNT);

    for (enum fmt_field field = 0; texts != NULL && field < FMT_FIELD_COUNT;
         field++) {
        texts[field] = joined(table, field, unstruck_of(table, first, field),
                              unstruck_of(table, row, field));
    }
    first->unstruck = texts;
}

static void widen(struct fmt_table *table, struct fmt_row *row, size_t count)
{
    const char **cells =
        count > row->count ? fmt_table_spread(table, count) : NULL;

    if (cells != NULL) {
        memcpy(cells, row->cells, row->count * sizeof(*cells));
        row->cells = cells;
        row->count = count;
    }
}

bool fmt_merged_join(struct fmt_table *table, struct fmt_row *first,
                     const struct fmt_row *row)
{
    if (!is_same_check(table, first, row)) {
        return false;
    }
    if (first->unstruck != NULL || row->unstruck != NULL) {
        join_unstruck(table, first, row);
    }
    widen(table, first, row->count);
    for (enum fmt_field field = 0; field < FMT_FIELD_COUNT; field++) {
        const size_t column = table->columns[field];

        if (column > 0 && column <= first->count) {
            first->cells[column - 1] =
                joined(table, field, first->cells[column - 1],
                       fmt_table_cell(table, row, field));
        }
    }
    first->is_hidden |= row->is_hidden;
    first->problem = first->problem != NULL ? first->problem : row->problem;
    return true;
}
