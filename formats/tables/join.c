/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The files' columns are matched by their field, so one file may say "Claim"
 * and the next "Behauptung". A file that can't be read, or has no claim or
 * rating, is named with the reason and doesn't stop the others.
 */
#include "join.h"

#include "dictionary.h"

#include <stdlib.h>

/* In place of a column that one of the same name has joined already. */
#define TAKEN ((size_t)UINT32_MAX)

static const char *keep(struct fmt_table *table, const char *text)
{
    return text == NULL ? NULL : fmt_table_keep(table, assay_bytes_of(text));
}

/* Finds the table's column for each of part's. A column without a field never
 * joins one with a field: it would be published. */
static void place_columns(struct fmt_table *table, const struct fmt_table *part,
                          size_t *places)
{
    struct fmt_dictionary free_columns = {0};

    for (size_t i = 0; part->separator != 0 && i < table->header.count; i++) {
        if (fmt_table_field(table, i) == FMT_FIELD_COUNT) {
            fmt_dictionary_put(&free_columns,
                               assay_bytes_of(table->header.cells[i]), i + 1);
        }
    }
    for (size_t i = 0; i < part->header.count; i++) {
        const struct assay_bytes name = assay_bytes_of(part->header.cells[i]);
        const size_t field = fmt_table_field(part, i);

        places[i] = field < FMT_FIELD_COUNT
                        ? table->columns[field]
                        : fmt_dictionary_find(&free_columns, name);
        if (places[i] == 0 || places[i] == TAKEN) {
            places[i] = fmt_table_add_column(table, name);
        }
        if (field < FMT_FIELD_COUNT) {
            table->columns[field] = places[i];
        } else {
            fmt_dictionary_put(&free_columns, name, TAKEN);
        }
    }
    fmt_table_fail(table, free_columns.has_failed ? ASSAY_E_NOMEM : ASSAY_OK);
    fmt_dictionary_clear(&free_columns);
}

static const char **copy_fields(struct fmt_table *table,
                                const char *const *texts)
{
    const char **copies =
        texts != NULL ? fmt_table_spread(table, FMT_FIELD_COUNT) : NULL;

    for (size_t i = 0; copies != NULL && i < FMT_FIELD_COUNT; i++) {
        copies[i] = keep(table, texts[i]);
    }
    return copies;
}

/* Rows of one file share them. */
static const char *const *copy_names(struct fmt_table *table,
                                     const struct fmt_table *part,
                                     const struct fmt_row *from)
{
    if (from->names == NULL) {
        return NULL;
    }
    if (from > part->rows && from[-1].names == from->names) {
        return table->rows[table->row_count - 1].names;
    }
    return copy_fields(table, from->names);
}

static void copy_row(struct fmt_table *table, const struct fmt_table *part,
                     const struct fmt_row *from, const size_t *places)
{
    const size_t named =
        from->count < part->header.count ? from->count : part->header.count;
    /* The file of refused rows shows cells beyond the header, too. */
    const size_t extra = from->problem != NULL ? from->count - named : 0;
    struct fmt_row row = *from;

    row.count = extra > 0 ? table->header.count : 0;
    for (size_t i = 0; i < named; i++) {
        if (from->cells[i][0] != '\0' && places[i] > row.count) {
            row.count = places[i];
        }
    }
    row.cells = fmt_table_spread(table, row.count + extra);
    for (size_t i = 0; row.cells != NULL && i < named + extra; i++) {
        const size_t place = i < named ? places[i] : ++row.count;

        if (from->cells[i][0] != '\0') {
            row.cells[place - 1] = keep(table, from->cells[i]);
        }
    }
    row.problem = keep(table, from->problem);
    row.unstruck = copy_fields(table, from->unstruck);
    row.names = copy_names(table, part, from);
    row.links = keep(table, from->links);
    row.page_title = keep(table, from->page_title);
    row.page_headlines = keep(table, from->page_headlines);
    row.author_name = keep(table, from->author_name);
    row.author_url = keep(table, from->author_url);
    row.page_date = keep(table, from->page_date);
    row.page_language = keep(table, from->page_language);
    row.page_url = keep(table, from->page_url);
    row.corrections = keep(table, from->corrections);
    row.error_notes = keep(table, from->error_notes);
    row.file = table->file_count + from->file;
    fmt_table_add(table, &row);
}

static void copy_rows(struct fmt_table *table, const struct fmt_table *part)
{
    size_t *places = calloc(part->header.count + 1, sizeof(*places));

    if (places == NULL) {
        fmt_table_fail(table, ASSAY_E_NOMEM);
        return;
    }
    if (table->header.count == 0) {
        table->format = part->format;
        table->header.number = part->header.number;
    } else if (strcmp(table->format, part->format) != 0) {
        table->format = "several formats";
    }
    if (table->separator == 0) {
        table->separator = part->separator;
    }
    table->has_no_header |= part->has_no_header;
    place_columns(table, part, places);
    for (size_t i = 0; i < part->row_count && table->err == ASSAY_OK; i++) {
        copy_row(table, part, &part->rows[i], places);
    }
    free(places);
}

bool fmt_join_has_checks(const struct fmt_table *part)
{
    return part->columns[FMT_FIELD_CLAIM] != 0 &&
           part->columns[FMT_FIELD_WORD] + part->columns[FMT_FIELD_RATING] != 0;
}

void fmt_join_require_checks(struct fmt_table *part)
{
    const char *field =
        part->columns[FMT_FIELD_CLAIM] != 0 ? "rating" : "claim";

    if (!fmt_join_has_checks(part)) {
        fmt_table_refuse(part,
                         "has no column that is clearly the %s. If it has "
                         "checks, name the column: --column \"%s=NAME\"",
                         field, field);
    }
}

void fmt_join(struct fmt_table *table, const char *name,
              const struct fmt_table *part)
{
    struct fmt_table_file file = {.name = name, .format = part->format};

    if (part->err != ASSAY_OK) {
        fmt_table_fail(table,
                       part->err == ASSAY_E_MALFORMED ? ASSAY_OK : part->err);
        file.problem = part->remark.words;
        fmt_join_note(table, file);
        return;
    }
    copy_rows(table, part);
    if (part->file_count == 0) {
        file.row_count = part->row_count;
        fmt_join_note(table, file);
    }
    for (size_t i = 0; i < part->file_count; i++) {
        file = part->files[i];
        file.name = fmt_table_say(table, "%s, %s", name, file.name);
        fmt_join_note(table, file);
    }
}

void fmt_join_note(struct fmt_table *table, struct fmt_table_file file)
{
    if (table->file_count >= FMT_TABLE_ROWS_MAX) {
        fmt_table_refuse(table,
                         "has more than %d files or pages. Import them in "
                         "several parts.",
                         FMT_TABLE_ROWS_MAX);
        return;
    }
    file.name = keep(table, file.name);
    file.problem = keep(table, file.problem);
    assay_buffer_add(
        &table->file_memory,
        (struct assay_bytes){(const uint8_t *)&file, sizeof(file)});
    fmt_table_fail(table, assay_buffer_err(&table->file_memory));
    table->files = (void *)table->file_memory.data;
    table->file_count = table->file_memory.len / sizeof(file);
}
