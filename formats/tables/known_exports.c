/* SPDX-License-Identifier: Apache-2.0 */
#include "known_exports.h"

#include "continued.h"
#include "dictionary.h"
#include "posts.h"
#include "protocol/reading/ascii.h"

#define REPORT_DATE "Report Published at"
#define REPORT_STATUS "Report status"
#define APPEARANCES "itemReviewed.appearance"

/* The column with a name, from 1; or 0. */
static size_t column_named(const struct fmt_table *table, const char *name)
{
    for (size_t i = 0; i < table->header.count; i++) {
        if (fmt_dictionary_is_among(name,
                                    assay_bytes_of(table->header.cells[i]))) {
            return i + 1;
        }
    }
    return 0;
}

/* A row with too many cells is refused, and keeps them. */
static void put_last(struct fmt_table *table, struct fmt_row *row,
                     const char *cell)
{
    const size_t count = table->header.count;
    const char **cells = row->count < count && cell[0] != '\0'
                             ? fmt_table_spread(table, count)
                             : NULL;

    if (cells != NULL) {
        memcpy(cells, row->cells, row->count * sizeof(*cells));
        cells[count - 1] = cell;
        row->cells = cells;
        row->count = count;
    }
}

/* Check gives the date only for a report that is published. */
static void add_report_status(struct fmt_table *table)
{
    const size_t date = column_named(table, REPORT_DATE);

    (void)fmt_table_add_column(table, assay_bytes_of(REPORT_STATUS));
    for (size_t i = 0; i < table->row_count; i++) {
        struct fmt_row *row = &table->rows[i];

        put_last(table, row,
                 date <= row->count && row->cells[date - 1][0] != '\0'
                     ? "published"
                     : "unpublished");
    }
}

/* As "itemReviewed.appearance.3.url". */
static bool is_appearance(struct assay_bytes name)
{
    return assay_ascii_is(name, "itemreviewed.firstappearance") ||
           ((assay_ascii_has(name, 0, "itemreviewed.firstappearance.") ||
             assay_ascii_has(name, 0, "itemreviewed.appearance.")) &&
            assay_ascii_has(name, name.len - strlen(".url"), ".url") &&
            !assay_ascii_contains(name, ".author"));
}

static bool has_appearances(const struct fmt_table *table)
{
    for (size_t i = 0; i < table->header.count; i++) {
        if (is_appearance(assay_bytes_of(table->header.cells[i]))) {
            return true;
        }
    }
    return false;
}

static void add_appearances(struct fmt_table *table)
{
    const size_t count = table->header.count;
    const size_t same_as = column_named(table, "itemReviewed.author.sameAs");
    struct assay_buffer lines = {0};

    (void)fmt_table_add_column(table, assay_bytes_of(APPEARANCES));
    for (size_t i = 0; i < table->row_count && table->err == ASSAY_OK; i++) {
        struct fmt_row *row = &table->rows[i];

        lines.len = 0;
        for (size_t j = 0; j < row->count && j < count; j++) {
            const struct assay_bytes cell = assay_bytes_of(row->cells[j]);

            if (cell.len > 0 &&
                (is_appearance(assay_bytes_of(table->header.cells[j])) ||
                 (j + 1 == same_as && fmt_posts_is_post(cell)))) {
                assay_buffer_add(&lines, cell);
                assay_buffer_add_byte(&lines, '\n');
            }
        }
        put_last(table, row, fmt_table_keep(table, assay_buffer_bytes(&lines)));
    }
    fmt_table_fail(table, assay_buffer_err(&lines));
    assay_buffer_clear(&lines);
}

static bool continues(const char *name, const char *first)
{
    const size_t len = strlen(first);

    return strncmp(name, first, len) == 0 &&
           strncmp(name + len, FMT_CONTINUED, strlen(FMT_CONTINUED)) == 0;
}

static bool is_continuation(const char *const *names, size_t index)
{
    for (size_t i = 0; i < index && i < FMT_FIELD_COUNT; i++) {
        if (continues(names[index], names[i])) {
            return true;
        }
    }
    return false;
}

/* Our workbooks have these columns last, and each text's parts in order. */
static void join_continued(struct fmt_table *table)
{
    const char **names = table->header.cells;
    const size_t width = table->header.count;
    size_t count = width;
    struct assay_buffer text = {0};

    while (count > 1 && is_continuation(names, count - 1)) {
        count--;
    }
    for (size_t i = 0; i < table->row_count; i++) {
        struct fmt_row *row = &table->rows[i];

        if (row->count <= count || row->count > width) {
            continue;
        }
        for (size_t first = 0; first < count && first < FMT_FIELD_COUNT;
             first++) {
            text.len = 0;
            assay_buffer_add(&text, assay_bytes_of(row->cells[first]));
            for (size_t j = count; j < row->count; j++) {
                assay_buffer_add(
                    &text, assay_bytes_of(continues(names[j], names[first])
                                              ? row->cells[j]
                                              : ""));
            }
            row->cells[first] =
                fmt_table_keep(table, assay_buffer_bytes(&text));
        }
        row->count = count;
    }
    table->header.count = count;
    fmt_table_fail(table, assay_buffer_err(&text));
    assay_buffer_clear(&text);
}

bool fmt_exports_is_check(const struct fmt_table *table)
{
    return column_named(table, REPORT_DATE) != 0;
}

void fmt_exports_reshape(struct fmt_table *table)
{
    if (table->header_memory.len == 0) {
        join_continued(table);
    }
    if (fmt_exports_is_check(table) &&
        column_named(table, REPORT_STATUS) == 0) {
        add_report_status(table);
    }
    if (has_appearances(table) && column_named(table, APPEARANCES) == 0) {
        add_appearances(table);
    }
}
