/* SPDX-License-Identifier: Apache-2.0 */
#include "table.h"

#include "system/array.h"
#include "system/message.h"

#include <stdarg.h>

#define FIRST_BLOCK ((size_t)64 * 1024)
#define SENTENCE_MAX 1024
/* 80 columns in the most rows. */
#define SPREAD_MAX ((size_t)80 * FMT_TABLE_ROWS_MAX)

void fmt_table_init(struct fmt_table *table)
{
    *table = (struct fmt_table){.err = ASSAY_OK};
    system_arena_init(&table->arena, FIRST_BLOCK);
}

void fmt_table_clear(struct fmt_table *table)
{
    assay_buffer_clear(&table->row_memory);
    assay_buffer_clear(&table->file_memory);
    assay_buffer_clear(&table->header_memory);
    system_arena_clear(&table->arena);
}

void fmt_table_fail(struct fmt_table *table, enum assay_err err)
{
    if (table->err == ASSAY_OK) {
        table->err = err;
    }
}

void fmt_table_refuse(struct fmt_table *table, const char *format, ...)
{
    va_list values;

    if (table->err != ASSAY_OK) {
        return;
    }
    table->err = ASSAY_E_MALFORMED;
    va_start(values, format);
    system_message_format(table->remark.words, FMT_REMARK_MAX, format, values);
    va_end(values);
}

void *fmt_table_alloc(struct fmt_table *table, size_t count, size_t size)
{
    void *memory = system_arena_alloc_array(&table->arena, count, size);

    fmt_table_fail(table, memory == NULL ? ASSAY_E_NOMEM : ASSAY_OK);
    return memory;
}

bool fmt_table_spend(struct fmt_table *table, size_t count)
{
    table->spread_count += count;
    if (table->spread_count > SPREAD_MAX) {
        fmt_table_refuse(table,
                         "has more than %zu million cells. Delete the columns "
                         "that you don't need, or split it into several files.",
                         SPREAD_MAX / 1000000);
    }
    return table->err == ASSAY_OK;
}

const char **fmt_table_spread(struct fmt_table *table, size_t count)
{
    const char **cells = fmt_table_spend(table, count)
                             ? fmt_table_alloc(table, count, sizeof(*cells))
                             : NULL;

    for (size_t i = 0; cells != NULL && i < count; i++) {
        cells[i] = "";
    }
    return cells;
}

const char *fmt_table_keep(struct fmt_table *table, struct assay_bytes text)
{
    char *copy = text.len > 0 ? fmt_table_alloc(table, text.len + 1, 1) : NULL;

    return copy == NULL ? "" : memcpy(copy, text.data, text.len);
}

const char *fmt_table_say(struct fmt_table *table, const char *format, ...)
{
    char sentence[SENTENCE_MAX];
    va_list values;

    va_start(values, format);
    system_message_format(sentence, sizeof(sentence), format, values);
    va_end(values);
    return fmt_table_keep(table, assay_bytes_of(sentence));
}

size_t fmt_table_add_column(struct fmt_table *table, struct assay_bytes name)
{
    struct assay_buffer *memory = &table->header_memory;
    const char *kept = fmt_table_keep(table, name);

    /* A header that was read as a row moves to where it can grow. */
    for (size_t i = memory->len / sizeof(kept); i < table->header.count; i++) {
        SYSTEM_ARRAY_ADD(memory, table->header.cells[i]);
    }
    SYSTEM_ARRAY_ADD(memory, kept);
    fmt_table_fail(table, assay_buffer_err(memory));
    table->header.cells = system_array_items(memory);
    table->header.count = memory->len / sizeof(kept);
    if (table->header.count > FMT_TABLE_COLUMNS_MAX) {
        fmt_table_refuse(table,
                         "has more than %d different columns. Give a table "
                         "with one check in each row.",
                         FMT_TABLE_COLUMNS_MAX);
    }
    return table->header.count;
}

void fmt_table_add(struct fmt_table *table, const struct fmt_row *row)
{
    if (table->row_count == FMT_TABLE_ROWS_MAX) {
        fmt_table_refuse(
            table, "has more than %d checks. Split it into several files.",
            FMT_TABLE_ROWS_MAX);
    }
    if (table->err != ASSAY_OK) {
        return;
    }
    assay_buffer_add(&table->row_memory,
                     (struct assay_bytes){(const uint8_t *)row, sizeof(*row)});
    fmt_table_fail(table, assay_buffer_err(&table->row_memory));
    table->rows = (void *)table->row_memory.data;
    table->row_count = table->row_memory.len / sizeof(*row);
}

void fmt_table_drop(struct fmt_table *table, size_t count)
{
    table->row_count -= count;
    table->row_memory.len -= count * sizeof(*table->rows);
}

const char *fmt_table_cell(const struct fmt_table *table,
                           const struct fmt_row *row, enum fmt_field field)
{
    const size_t column = table->columns[field];

    return column == 0 || column > row->count ? "" : row->cells[column - 1];
}

const char *fmt_table_cell_or_page(const struct fmt_table *table,
                                   const struct fmt_row *row,
                                   enum fmt_field field)
{
    const char *const of_page[FMT_FIELD_COUNT] = {
        [FMT_FIELD_TITLE] = row->page_title,
        [FMT_FIELD_PUBLISHED] = row->page_date,
        [FMT_FIELD_LANG] = row->page_language};
    const char *cell = fmt_table_cell(table, row, field);

    return cell[0] == '\0' && of_page[field] != NULL ? of_page[field] : cell;
}

enum fmt_field fmt_table_field(const struct fmt_table *table, size_t index)
{
    size_t field = 0;

    while (field < FMT_FIELD_COUNT && table->columns[field] != index + 1) {
        field++;
    }
    return (enum fmt_field)field;
}

const char *fmt_table_name(const struct fmt_table *table,
                           const struct fmt_row *row, enum fmt_field field)
{
    return row->names != NULL ? row->names[field]
                              : fmt_table_cell(table, &table->header, field);
}

const char *fmt_table_place(struct fmt_table *table, const struct fmt_row *row)
{
    const char *name =
        row->file < table->file_count ? table->files[row->file].name : "";
    const char *comma = name[0] != '\0' ? ", " : "";

    if (row->is_bare) {
        return name;
    }
    return row->line == 0
               ? fmt_table_say(table, "%s%srow %zu", name, comma, row->number)
               : fmt_table_say(table, "%s%sreview %zu (line %zu)", name, comma,
                               row->number, row->line);
}
