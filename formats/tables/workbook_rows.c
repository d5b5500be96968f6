/* SPDX-License-Identifier: Apache-2.0 */
/*
 * If no sheet has a header with a claim and a rating, the likeliest one is
 * read, so that a person can name its columns.
 */
#include "workbook_rows.h"

#include "../text/characters.h"
#include "continued.h"
#include "guess_columns.h"
#include "header_row.h"
#include "join.h"
#include "merged_rows.h"
#include "protocol/limits.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"

#include <stdlib.h>

/* In a column of dates, a plain number between these is a day: 1954 to 2119. */
#define FIRST_DAY 20000
#define LAST_DAY 80000

/* Columns beyond the header. A stray cell far out would widen every row. */
#define UNNAMED_MAX 16

struct reader {
    struct fmt_table *table;
    const struct fmt_map *map;
    struct fmt_table others; /* Its files are the sheets that were left out. */
    struct fmt_table likeliest;
    size_t likeliest_index; /* Among those. */
    size_t spread_count;    /* All sheets share the limit of one table. */
};

/* Goes through the rows of a sheet that have cells. */
struct cursor {
    const struct fmt_workbook_sheet *sheet;
    size_t next;
    uint32_t number;
    /* The last cell of each column, which may be merged with those below. */
    const struct fmt_workbook_cell **above;
    size_t width;
    size_t first; /* Rows above this one are titles. */
};

static const struct fmt_workbook_cell *cell_at(const struct cursor *cursor,
                                               size_t index)
{
    const struct fmt_workbook_cell *cell = cursor->above[index];

    return cell != NULL && (cell->row == cursor->number ||
                            (cell->last_row >= cursor->number &&
                             cell->row >= cursor->first))
               ? cell
               : NULL;
}

static bool next_row(struct cursor *cursor)
{
    const struct fmt_workbook_sheet *sheet = cursor->sheet;

    if (cursor->next == sheet->count) {
        return false;
    }
    cursor->number = sheet->cells[cursor->next].row;
    for (; cursor->next < sheet->count &&
           sheet->cells[cursor->next].row == cursor->number;
         cursor->next++) {
        const struct fmt_workbook_cell *cell = &sheet->cells[cursor->next];

        cursor->above[cell->column] = cell;
        if (cell->column >= cursor->width) {
            cursor->width = cell->column + 1;
        }
    }
    return true;
}

static void rewind_to(struct cursor *cursor, size_t first)
{
    memset(cursor->above, 0, cursor->width * sizeof(*cursor->above));
    *cursor = (struct cursor){
        .sheet = cursor->sheet, .above = cursor->above, .first = first};
    while (cursor->next < cursor->sheet->count &&
           cursor->sheet->cells[cursor->next].row < first) {
        cursor->next++;
    }
}

static struct fmt_row row_of(struct fmt_table *table,
                             const struct cursor *cursor, size_t width_max)
{
    const size_t width = cursor->width < width_max ? cursor->width : width_max;
    struct fmt_row row = {.cells = fmt_table_spread(table, width),
                          .number = cursor->number};

    for (size_t i = 0; table->err == ASSAY_OK && i < width; i++) {
        const struct fmt_workbook_cell *cell = cell_at(cursor, i);

        if (cell != NULL) {
            row.cells[i] = fmt_table_keep(table, assay_bytes_of(cell->text));
            row.count = i + 1;
        }
        /* A merged text takes room in each of its rows. */
        if (cell != NULL && cell->row != cursor->number) {
            (void)fmt_table_spend(
                table, (strlen(cell->text) +
                        (cell->links != NULL ? strlen(cell->links) : 0)) /
                           sizeof(cell));
        }
    }
    return row;
}

static bool shows_address(const char *text)
{
    const struct assay_bytes shown = assay_bytes_of(text);

    const size_t begin = assay_ascii_find(shown, 0, "://");
    const struct assay_bytes address =
        assay_ascii_slice(shown, begin, assay_ascii_until(shown, begin, " \n"));

    return address.len > 0 && !assay_ascii_contains(address, "\u2026") &&
           !assay_ascii_contains(address, "...");
}

/* The text that a cell has for a field. An address that is shown counts before
 * the link, which stays the same when somebody corrects the text. */
static const char *text_for(struct fmt_table *table, enum fmt_field field,
                            const struct fmt_workbook_cell *cell,
                            bool is_from_1904)
{
    const bool is_list =
        field == FMT_FIELD_APPEARANCES || field == FMT_FIELD_SOURCES;
    struct assay_bytes links = assay_bytes_of(cell->links ? cell->links : "");
    char day[FMT_WORKBOOK_DAY_MAX];

    if ((is_list || field == FMT_FIELD_URL) && store_url_begins(links, 0) &&
        (!shows_address(cell->text) ||
         (is_list && assay_ascii_until(links, 0, "\n") < links.len))) {
        return fmt_table_keep(table,
                              is_list ? links : assay_ascii_line(&links));
    }
    if ((field == FMT_FIELD_PUBLISHED || field == FMT_FIELD_SAID) &&
        cell->type == FMT_WORKBOOK_NUMBER &&
        strtol(cell->text, NULL, 10) >= FIRST_DAY &&
        strtol(cell->text, NULL, 10) <= LAST_DAY &&
        fmt_workbook_day(cell->text, is_from_1904, day)) {
        return fmt_table_keep(table, assay_bytes_of(day));
    }
    return NULL;
}

static void apply_fields(struct fmt_table *table, struct fmt_row *row,
                         const struct cursor *cursor)
{
    for (size_t i = 0; i < FMT_FIELD_COUNT; i++) {
        const enum fmt_field field = (enum fmt_field)i;
        const size_t column = table->columns[field];
        const struct fmt_workbook_cell *cell =
            column > 0 && column <= row->count ? cell_at(cursor, column - 1)
                                               : NULL;
        const char *text = cell != NULL ? text_for(table, field, cell,
                                                   cursor->sheet->is_from_1904)
                                        : NULL;

        if (text != NULL) {
            row->cells[column - 1] = text;
        } else if (cell != NULL && cell->type == FMT_WORKBOOK_UNCALCULATED) {
            row->problem = "A formula has no result. Open the workbook in a "
                           "spreadsheet program, and save it again.";
        }
    }
}

static void apply_to_rows(struct fmt_table *table, struct cursor *cursor,
                          size_t first)
{
    rewind_to(cursor, first);
    for (size_t i = 0; i < table->row_count && next_row(cursor);) {
        if (table->rows[i].number == cursor->number) {
            apply_fields(table, &table->rows[i++], cursor);
        }
    }
}

static const struct fmt_workbook_cell *
cell_of_field(const struct fmt_table *table, const struct cursor *cursor,
              enum fmt_field field)
{
    const size_t column = table->columns[field];

    return column > 0 && column <= cursor->width ? cell_at(cursor, column - 1)
                                                 : NULL;
}

static const char *unstruck_text(struct fmt_table *table, enum fmt_field field,
                                 const struct fmt_workbook_cell *cell)
{
    const struct assay_bytes shown =
        fmt_chars_trimmed(assay_bytes_of(cell->unstruck));
    const struct fmt_workbook_cell rest = {
        .text = fmt_table_keep(table, shown),
        .links = shown.len > 0 ? cell->unstruck_links : NULL};
    const char *text = text_for(table, field, &rest, false);

    return text != NULL ? text : rest.text;
}

static const char **unstruck_fields(struct fmt_table *table,
                                    const struct fmt_row *row,
                                    const struct cursor *cursor)
{
    const char *texts[FMT_FIELD_COUNT];
    bool has_struck = false;

    for (enum fmt_field field = 0; field < FMT_FIELD_COUNT; field++) {
        const struct fmt_workbook_cell *cell =
            cell_of_field(table, cursor, field);
        const bool is_struck = cell != NULL && cell->unstruck != NULL;

        texts[field] = is_struck ? unstruck_text(table, field, cell)
                                 : fmt_table_cell(table, row, field);
        has_struck |= is_struck;
    }
    const char **kept =
        has_struck ? fmt_table_spread(table, FMT_FIELD_COUNT) : NULL;
    return kept != NULL ? memcpy(kept, texts, sizeof(texts)) : NULL;
}

/* Once the fields are known: notes what is hidden or struck out, and joins the
 * rows of a merged claim. */
static void finish_rows(struct fmt_table *table, struct cursor *cursor,
                        size_t first)
{
    const struct fmt_workbook_cell *last_claim = NULL;
    size_t count = 0;

    rewind_to(cursor, first);
    for (size_t i = 0;
         table->err == ASSAY_OK && i < table->row_count && next_row(cursor);) {
        if (table->rows[i].number != cursor->number) {
            continue;
        }
        const struct fmt_workbook_cell *claim =
            cell_of_field(table, cursor, FMT_FIELD_CLAIM);
        struct fmt_row row = table->rows[i++];

        row.is_hidden = cursor->sheet->cells[cursor->next - 1].is_row_hidden;
        row.unstruck = unstruck_fields(table, &row, cursor);
        if (claim == NULL || claim != last_claim ||
            !fmt_merged_join(table, &table->rows[count - 1], &row)) {
            table->rows[count++] = row;
        }
        last_claim = claim;
    }
    table->row_count = count;
    table->row_memory.len = count * sizeof(*table->rows);
}

static struct fmt_header_search search_header(struct fmt_table *table,
                                              struct cursor *cursor,
                                              const struct fmt_map *map)
{
    const struct system_arena_mark mark = system_arena_mark(&table->arena);
    struct fmt_header_search search = {.score = 0};

    rewind_to(cursor, 0);
    for (size_t i = 0; i < FMT_HEADER_ROWS_MAX && next_row(cursor); i++) {
        const struct fmt_row row = row_of(table, cursor, SIZE_MAX);

        fmt_header_consider(&search, map, &row);
    }
    system_arena_release(&table->arena, mark);
    return search;
}

static void read_rows(struct fmt_table *table, struct cursor *cursor,
                      const struct fmt_map *map)
{
    const struct fmt_header_search search = search_header(table, cursor, map);
    const bool is_missing = fmt_header_is_missing(&search, map);
    const size_t first = is_missing ? search.first : search.number + 1;

    if (!is_missing && search.score == 0) {
        return;
    }
    if (!is_missing) {
        /* A name may be merged with the cell above it. */
        for (rewind_to(cursor, 0);
             next_row(cursor) && cursor->number < search.number;) {
        }
        table->header = row_of(table, cursor, SIZE_MAX);
    }
    for (rewind_to(cursor, first);
         table->err == ASSAY_OK && next_row(cursor);) {
        const struct fmt_row row =
            row_of(table, cursor,
                   is_missing ? SIZE_MAX : table->header.count + UNNAMED_MAX);

        if (row.count > 0 && !fmt_header_is_repeated(table, &row)) {
            fmt_table_add(table, &row);
        }
    }
    fmt_header_complete(table);
    fmt_continued_join(table);
    /* Links bear on the guess by cells, and that guess finds more fields. */
    fmt_guess_by_names(map, table);
    apply_to_rows(table, cursor, first);
    fmt_guess_by_cells(map, table);
    apply_to_rows(table, cursor, first);
    finish_rows(table, cursor, first);
}

static void read_sheet(struct fmt_table *table,
                       const struct fmt_workbook_sheet *sheet,
                       const struct fmt_map *map)
{
    struct cursor cursor = {
        .sheet = sheet,
        .above = calloc(FMT_WORKBOOK_COLUMNS_MAX, sizeof(*cursor.above))};

    table->format = sheet->format;
    table->separator = ',';
    if (cursor.above == NULL) {
        fmt_table_fail(table, ASSAY_E_NOMEM);
    } else {
        read_rows(table, &cursor, map);
    }
    free(cursor.above);
}

/* A sheet with a header goes before one without: that may be a legend. */
static size_t likelihood(const struct fmt_table *sheet)
{
    const size_t step = FMT_TABLE_ROWS_MAX + 1;
    const size_t known = (size_t)(sheet->columns[FMT_FIELD_CLAIM] != 0) +
                         (sheet->columns[FMT_FIELD_WORD] != 0);

    if (sheet->row_count == 0) {
        return 0;
    }
    return sheet->row_count +
           step * (sheet->has_no_header ? (known == 2 ? 1 : 0) : 2 * known);
}

static void leave_out(struct reader *reader, const char *name,
                      struct fmt_table *part, bool is_hidden)
{
    fmt_join_note(&reader->others,
                  (struct fmt_table_file){
                      .name = name,
                      .format = part->format,
                      .problem = is_hidden ? "is hidden, and was left out."
                                           : "has no header with a claim and a "
                                             "rating, and was left out.",
                      .is_aside = true});
    if (likelihood(part) > likelihood(&reader->likeliest)) {
        const struct fmt_table former = reader->likeliest;

        reader->likeliest = *part;
        reader->likeliest_index = reader->others.file_count - 1;
        *part = former;
    }
}

static enum assay_err take_sheet(void *context,
                                 const struct fmt_workbook_sheet *sheet)
{
    struct reader *reader = context;
    struct fmt_table *table = reader->table;
    struct fmt_table part;

    if (sheet->count == 0 && !sheet->is_hidden) {
        return ASSAY_OK;
    }
    const char *name = fmt_table_say(
        table, "sheet \"%s\"",
        strlen(sheet->name) <= ASSAY_NAME_MAX ? sheet->name : "\u2026");
    fmt_table_init(&part);
    part.spread_count = reader->spread_count;
    read_sheet(&part, sheet, reader->map);
    reader->spread_count = part.spread_count;
    if (part.err == ASSAY_E_MALFORMED) {
        fmt_table_refuse(table, "%s", part.remark.words);
    }
    fmt_table_fail(table, part.err);
    if (fmt_join_has_checks(&part) && !part.has_no_header) {
        fmt_join(table, name, &part);
    } else {
        leave_out(reader, name, &part, sheet->is_hidden);
    }
    fmt_table_clear(&part);
    fmt_table_fail(table, reader->others.err);
    return table->err;
}

static void account(struct reader *reader)
{
    struct fmt_table *table = reader->table;
    const struct fmt_table *others = &reader->others;
    const bool needs_likeliest = table->file_count == 0;

    if (needs_likeliest && reader->likeliest.row_count == 0) {
        fmt_table_refuse(table, "has no visible sheet with a table. Give a "
                                "workbook with one check in each row.");
        return;
    }
    for (size_t i = 0; i < others->file_count; i++) {
        if (needs_likeliest && i == reader->likeliest_index) {
            fmt_join(table, others->files[i].name, &reader->likeliest);
        } else {
            fmt_join_note(table, others->files[i]);
        }
    }
    if (table->file_count == 1) {
        table->file_count = 0;
        table->file_memory.len = 0;
    }
}

void fmt_workbook_rows(struct fmt_table *table, struct assay_bytes bytes,
                       const struct fmt_map *map,
                       fmt_workbook_read_fn read_sheets)
{
    struct reader reader = {.table = table, .map = map};
    struct fmt_remark remark = {""};

    fmt_table_init(&reader.others);
    fmt_table_init(&reader.likeliest);
    const enum assay_err err = read_sheets(bytes, take_sheet, &reader, &remark);
    if (err == ASSAY_E_MALFORMED) {
        fmt_table_refuse(table, "%s", remark.words);
    }
    fmt_table_fail(table, err);
    if (table->err == ASSAY_OK) {
        account(&reader);
    }
    fmt_table_clear(&reader.others);
    fmt_table_clear(&reader.likeliest);
}
