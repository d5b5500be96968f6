/* SPDX-License-Identifier: Apache-2.0 */
#include "table.h"

#include <stdarg.h>
#include <stdio.h>

#define FIRST_BLOCK ((size_t)64 * 1024)
#define SENTENCE_MAX 1024

void cli_table_init(struct cli_table *table)
{
    *table = (struct cli_table){.err = ASSAY_OK};
    store_arena_init(&table->arena, FIRST_BLOCK);
}

void cli_table_clear(struct cli_table *table)
{
    assay_buffer_clear(&table->row_memory);
    store_arena_clear(&table->arena);
}

void cli_table_fail(struct cli_table *table, enum assay_err err)
{
    if (table->err == ASSAY_OK) {
        table->err = err;
    }
}

void cli_table_refuse(struct cli_table *table, const char *format, ...)
{
    va_list values;

    if (table->err != ASSAY_OK) {
        return;
    }
    table->err = ASSAY_E_MALFORMED;
    va_start(values, format);
    (void)vsnprintf(table->remark.words, CLI_REMARK_MAX, format, values);
    va_end(values);
}

void *cli_table_alloc(struct cli_table *table, size_t count, size_t size)
{
    void *memory = store_arena_alloc_array(&table->arena, count, size);

    cli_table_fail(table, memory == NULL ? ASSAY_E_NOMEM : ASSAY_OK);
    return memory;
}

const char *cli_table_keep(struct cli_table *table, struct assay_bytes text)
{
    char *copy = text.len > 0 ? cli_table_alloc(table, text.len + 1, 1) : NULL;

    return copy == NULL ? "" : memcpy(copy, text.data, text.len);
}

const char *cli_table_say(struct cli_table *table, const char *format, ...)
{
    char sentence[SENTENCE_MAX];
    va_list values;

    va_start(values, format);
    (void)vsnprintf(sentence, sizeof(sentence), format, values);
    va_end(values);
    return cli_table_keep(table, assay_bytes_of(sentence));
}

void cli_table_add(struct cli_table *table, const struct cli_row *row)
{
    if (table->row_count == CLI_TABLE_ROWS_MAX) {
        cli_table_refuse(
            table, "has more than %d checks. Split it into several files.",
            CLI_TABLE_ROWS_MAX);
    }
    if (table->err != ASSAY_OK) {
        return;
    }
    assay_buffer_add(&table->row_memory,
                     (struct assay_bytes){(const uint8_t *)row, sizeof(*row)});
    cli_table_fail(table, assay_buffer_err(&table->row_memory));
    table->rows = (void *)table->row_memory.data;
    table->row_count = table->row_memory.len / sizeof(*row);
}

const char *cli_table_cell(const struct cli_table *table,
                           const struct cli_row *row, enum cli_field field)
{
    const size_t column = table->columns[field];

    return column == 0 || column > row->count ? "" : row->cells[column - 1];
}

const char *cli_table_place(struct cli_table *table, const struct cli_row *row)
{
    return row->line == 0 ? cli_table_say(table, "row %zu", row->number)
                          : cli_table_say(table, "review %zu (line %zu)",
                                          row->number, row->line);
}
