/* SPDX-License-Identifier: Apache-2.0 */
#include "book.h"

#include "system/array.h"
#include "xlsx_parts.h"

#include <stdio.h>

#define LETTERS 26

struct listed_sheet {
    const char *name;
    const char *id;
    bool is_hidden;
};

struct place {
    uint32_t row;
    uint32_t column;
};

struct reader {
    struct fmt_book *book;
    struct assay_buffer sheets;
    struct assay_buffer strings;
    struct assay_buffer styles;
    json_t *relations; /* Of the sheet. */
    struct place next;
    char type[sizeof("inlineStr")];
    struct fmt_xlsx_style style;
    struct fmt_xlsx_text text;
    struct fmt_cell_text shown;
    struct assay_buffer formula;
    bool has_formula;
    bool is_in_formula;
    bool is_in_cell;
    bool is_row_hidden;
};

static bool is(const char *name, const char *wanted)
{
    return strcmp(name, wanted) == 0;
}

static uint32_t row_of(const char *digits)
{
    const unsigned long row = strtoul(digits, NULL, 10);

    return row <= FMT_WORKBOOK_ROWS_MAX ? (uint32_t)row : 0;
}

/* Reads "C7". The row is 0 if there is no such cell. */
static struct place place_of(const char *name)
{
    uint32_t column = 0;

    for (; *name >= 'A' && *name <= 'Z' && column <= FMT_WORKBOOK_COLUMNS_MAX;
         name++) {
        column = column * LETTERS + (uint32_t)(*name - 'A') + 1;
    }
    return (struct place){column > 0 ? row_of(name) : 0,
                          column > 0 ? column - 1 : 0};
}

static void start_book(void *context, const char *name, const char **attributes)
{
    struct reader *reader = context;
    struct fmt_book *book = reader->book;

    if (is(name, "workbookPr") &&
        strpbrk(fmt_package_attribute(attributes, "date1904"), "1t") != NULL) {
        book->sheet.is_from_1904 = true;
    } else if (is(name, "sheet") &&
               reader->sheets.len <=
                   FMT_BOOK_SHEETS_MAX * sizeof(struct listed_sheet)) {
        const struct listed_sheet sheet = {
            fmt_book_keep(book, assay_bytes_of(
                                    fmt_package_attribute(attributes, "name"))),
            fmt_book_keep(
                book, assay_bytes_of(fmt_package_attribute(attributes, "id"))),
            strstr(fmt_package_attribute(attributes, "state"), "idden") !=
                NULL};

        SYSTEM_ARRAY_ADD(&reader->sheets, sheet);
    }
}

static void start_row(struct reader *reader, const char **attributes)
{
    const char *number = fmt_package_attribute(attributes, "r");

    reader->next = (struct place){
        number[0] != '\0' ? row_of(number) : reader->next.row + 1, 0};
    reader->is_row_hidden =
        strpbrk(fmt_package_attribute(attributes, "hidden"), "1t") != NULL ||
        is(fmt_package_attribute(attributes, "ht"), "0");
}

static void start_cell(struct reader *reader, const char **attributes)
{
    const char *name = fmt_package_attribute(attributes, "r");
    const struct fmt_xlsx_style *styles = system_array_items(&reader->styles);
    const size_t style =
        strtoul(fmt_package_attribute(attributes, "s"), NULL, 10);

    if (name[0] != '\0') {
        reader->next = place_of(name);
    }
    (void)snprintf(reader->type, sizeof(reader->type), "%s",
                   fmt_package_attribute(attributes, "t"));
    reader->style = style < reader->styles.len / sizeof(*styles)
                        ? styles[style]
                        : (struct fmt_xlsx_style){};
    reader->formula.len = 0;
    reader->has_formula = false;
    reader->is_in_cell = true;
}

static const char *shared_text(struct reader *reader, const char *number)
{
    const char *const *strings = system_array_items(&reader->strings);
    const size_t index = strtoul(number, NULL, 10);

    if (index >= reader->strings.len / sizeof(*strings)) {
        fmt_package_refuse(&reader->book->package, FMT_PACKAGE_DAMAGED);
        return "";
    }
    return strings[index];
}

/* A spreadsheet shows 15 digits, and stores 17. */
static void read_number(struct reader *reader, struct fmt_workbook_cell *cell)
{
    const size_t date_len = reader->style.date_len;
    char text[sizeof("-1.23456789012345e+308")];

    if (date_len > 0 &&
        fmt_workbook_day(cell->text, reader->book->sheet.is_from_1904, text)) {
        text[date_len] = '\0';
        reader->style.marks &= ASSAY_MARK_STRUCK; /* A date has no height. */
    } else {
        cell->type = FMT_WORKBOOK_NUMBER;
        (void)snprintf(text, sizeof(text), "%.15g", strtod(cell->text, NULL));
    }
    cell->text = fmt_book_keep(reader->book, assay_bytes_of(text));
}

static void end_cell(struct reader *reader)
{
    struct fmt_book *book = reader->book;
    const char *type = reader->type;
    struct fmt_workbook_cell cell = {
        .text = fmt_xlsx_text_take(book, &reader->text),
        .links =
            fmt_book_formula_link(book, assay_buffer_bytes(&reader->formula)),
        .row = reader->next.row,
        .last_row = reader->next.row,
        .column = reader->next.column++,
        .is_row_hidden = reader->is_row_hidden};

    if (cell.text[0] == '\0') {
        if (reader->has_formula && !is(type, "str") && !is(type, "inlineStr")) {
            cell.type = FMT_WORKBOOK_UNCALCULATED;
        }
    } else if (is(type, "s")) {
        cell.text = shared_text(reader, cell.text);
    } else if (is(type, "b")) {
        cell.text = strpbrk(cell.text, "1t") != NULL ? "TRUE" : "FALSE";
    } else if (is(type, "") || is(type, "n")) {
        read_number(reader, &cell);
    }
    fmt_xlsx_text_show(book, &reader->shown, reader->style.marks, &cell);
    cell.unstruck_links = cell.links;
    fmt_book_add(book, cell);
    reader->is_in_cell = false;
}

static void read_link(struct reader *reader, const char **attributes)
{
    const struct place place =
        place_of(fmt_package_attribute(attributes, "ref"));
    const char *fragment = fmt_package_attribute(attributes, "location");
    const char *target = json_string_value(json_object_get(
        reader->relations, fmt_package_attribute(attributes, "id")));
    struct fmt_book *book = reader->book;
    struct fmt_workbook_cell *cell =
        fmt_book_find(book, place.row, place.column);
    struct assay_buffer *url = &reader->formula;

    if (cell == NULL || target == NULL) {
        return;
    }
    url->len = 0;
    fmt_book_gather(book, url, assay_bytes_of(target));
    fmt_book_gather(book, url, assay_bytes_of(fragment[0] != '\0' ? "#" : ""));
    fmt_book_gather(book, url, assay_bytes_of(fragment));
    if (fmt_package_spend(&book->package, url->len)) {
        cell->links = fmt_book_keep(book, assay_buffer_bytes(url));
        cell->unstruck_links = cell->links;
    }
}

static void read_merge(struct reader *reader, const char *range)
{
    const struct place first = place_of(range);
    const char *colon = strchr(range, ':');
    struct fmt_workbook_cell *cell =
        fmt_book_find(reader->book, first.row, first.column);

    if (cell != NULL && colon != NULL) {
        cell->last_row = place_of(colon + 1).row;
    }
}

static void start_sheet(void *context, const char *name,
                        const char **attributes)
{
    struct reader *reader = context;

    if (reader->is_in_cell) {
        fmt_xlsx_text_start(reader->book, &reader->text, name, attributes);
        reader->is_in_formula = is(name, "f");
        reader->has_formula |= reader->is_in_formula;
    } else if (is(name, "c")) {
        start_cell(reader, attributes);
    } else if (is(name, "row")) {
        start_row(reader, attributes);
    } else if (is(name, "hyperlink")) {
        read_link(reader, attributes);
    } else if (is(name, "mergeCell")) {
        read_merge(reader, fmt_package_attribute(attributes, "ref"));
    }
}

static void end_sheet(void *context, const char *name)
{
    struct reader *reader = context;

    fmt_xlsx_text_end(&reader->text, name);
    reader->is_in_formula = false;
    if (reader->is_in_cell && is(name, "c")) {
        end_cell(reader);
    }
}

static void take_text(void *context, struct assay_bytes piece)
{
    struct reader *reader = context;

    fmt_xlsx_text_add(reader->book, &reader->text, piece);
    if (reader->is_in_formula) {
        fmt_book_gather(reader->book, &reader->formula, piece);
    }
}

static void read_sheet(struct reader *reader, const struct listed_sheet *sheet,
                       const char *path)
{
    const struct fmt_package_hooks hooks = {start_sheet, end_sheet, take_text,
                                            reader};
    struct fmt_book *book = reader->book;
    const struct system_arena_mark mark = system_arena_mark(&book->arena);

    book->sheet.name = sheet->name;
    book->sheet.is_hidden = sheet->is_hidden;
    if (!sheet->is_hidden) {
        reader->next = (struct place){0, 0};
        reader->relations = fmt_xlsx_relations(book, path);
        fmt_package_read(&book->package, path, &hooks);
        json_decref(reader->relations);
    }
    fmt_book_end_sheet(book);
    system_arena_release(&book->arena, mark);
}

static void read_sheets(struct reader *reader, const char *base)
{
    const struct listed_sheet *sheets = system_array_items(&reader->sheets);
    struct fmt_book *book = reader->book;
    json_t *relations = fmt_xlsx_relations(book, base);
    char path[FMT_XLSX_PATH_MAX];

    if (fmt_xlsx_target(relations, "/sharedStrings", base, path) &&
        fmt_package_has(&book->package, path)) {
        fmt_xlsx_strings(book, path, &reader->strings);
    }
    if (fmt_xlsx_target(relations, "/styles", base, path)) {
        fmt_xlsx_styles(book, path, &reader->styles);
    }
    for (size_t i = 0; i < reader->sheets.len / sizeof(*sheets) &&
                       book->package.err == ASSAY_OK;
         i++) {
        if (fmt_xlsx_target(relations, sheets[i].id, base, path)) {
            read_sheet(reader, &sheets[i], path);
        } else if (!sheets[i].is_hidden) {
            fmt_package_refuse(&book->package, FMT_PACKAGE_DAMAGED);
        }
    }
    json_decref(relations);
}

void fmt_xlsx_read(struct fmt_book *book)
{
    struct reader reader = {.book = book};
    const struct fmt_package_hooks hooks = {.start = start_book,
                                            .context = &reader};
    json_t *relations = fmt_xlsx_relations(book, "");
    char path[FMT_XLSX_PATH_MAX];

    book->sheet.format = FMT_BOOK_XLSX;
    if (fmt_xlsx_target(relations, "/officeDocument", "", path)) {
        fmt_package_read(&book->package, path, &hooks);
        fmt_package_fail(&book->package, assay_buffer_err(&reader.sheets));
        read_sheets(&reader, path);
    }
    json_decref(relations);
    assay_buffer_clear(&reader.sheets);
    assay_buffer_clear(&reader.strings);
    assay_buffer_clear(&reader.styles);
    assay_buffer_clear(&reader.text.raw);
    fmt_cell_text_clear(&reader.shown);
    assay_buffer_clear(&reader.formula);
}
