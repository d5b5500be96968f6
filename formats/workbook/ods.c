/* SPDX-License-Identifier: Apache-2.0 */
#include "book.h"

#include "../container/xml.h"
#include "cell_text.h"
#include "ods_styles.h"
#include "protocol/reading/ascii.h"
#include "system/array.h"

struct reader {
    struct fmt_book *book;
    struct fmt_ods_styles styles;
    struct assay_buffer columns; /* A byte for each: its marks. */
    bool is_spreadsheet;
    bool is_in_sheet;
    size_t skipped_depth; /* Inside a comment, a drawing or a hidden sheet. */
    struct system_arena_mark mark;
    uint32_t row; /* The last one that is complete. */
    uint32_t row_repeats;
    size_t row_begin; /* The index of its first cell. */
    bool is_row_hidden;
    uint8_t row_marks;
    bool is_in_cell;
    struct fmt_workbook_cell cell;
    uint32_t column;
    uint32_t column_repeats;
    bool is_error;
    bool is_covered;
    size_t paragraph_count;
    size_t paragraph_depth;
    struct fmt_cell_text text;
    struct assay_buffer links;
    uint8_t marks[FMT_XML_DEPTH_MAX]; /* By paragraph_depth; 0 is the cell. */
    struct assay_buffer unstruck_links;
    size_t link_len; /* Of the open link, until it is among those. */
};

static bool is(const char *name, const char *wanted)
{
    return strcmp(name, wanted) == 0;
}

/* Sums of these stay just past the last row, so that they can't overflow. */
static uint32_t capped(unsigned long number)
{
    return number <= FMT_WORKBOOK_ROWS_MAX ? (uint32_t)number
                                           : FMT_WORKBOOK_ROWS_MAX + 1;
}

static uint32_t count_in(const char **attributes, const char *name)
{
    const uint32_t count =
        capped(strtoul(fmt_package_attribute(attributes, name), NULL, 10));

    return count > 0 ? count : 1;
}

static const char *kept(struct reader *reader, const char **attributes,
                        const char *name)
{
    return fmt_book_keep(
        reader->book, assay_bytes_of(fmt_package_attribute(attributes, name)));
}

static void start_manifest(void *context, const char *name,
                           const char **attributes)
{
    (void)attributes;
    if (is(name, "encryption-data")) {
        fmt_package_refuse(context, FMT_PACKAGE_ENCRYPTED);
    }
}

static uint8_t marks_of(const struct reader *reader, const char **attributes,
                        const char *name, uint8_t outer)
{
    return fmt_ods_style_marks(&reader->styles,
                               fmt_package_attribute(attributes, name), outer);
}

static void start_sheet(struct reader *reader, const char **attributes)
{
    struct fmt_workbook_sheet *sheet = &reader->book->sheet;

    reader->mark = system_arena_mark(&reader->book->arena);
    reader->is_in_sheet = true;
    reader->row = 0;
    sheet->name = kept(reader, attributes, "name");
    sheet->is_hidden = fmt_ods_style_hides(
        &reader->styles, fmt_package_attribute(attributes, "style-name"));
    reader->columns.len = 0;
}

static void start_column(struct reader *reader, const char **attributes)
{
    const uint8_t marks =
        marks_of(reader, attributes, "default-cell-style-name", 0);

    for (uint32_t count = count_in(attributes, "number-columns-repeated");
         count > 0 && reader->columns.len < FMT_WORKBOOK_COLUMNS_MAX; count--) {
        assay_buffer_add_byte(&reader->columns, marks);
    }
    fmt_package_fail(&reader->book->package,
                     assay_buffer_err(&reader->columns));
}

static void start_row(struct reader *reader, const char **attributes)
{
    const char *visibility = fmt_package_attribute(attributes, "visibility");

    reader->row_repeats = count_in(attributes, "number-rows-repeated");
    reader->row_begin = reader->book->cells.len / sizeof(reader->cell);
    reader->column = 0;
    reader->is_row_hidden =
        is(visibility, "collapse") || is(visibility, "filter");
    reader->row_marks =
        marks_of(reader, attributes, "default-cell-style-name", 0);
}

/* A cell without a style has that of its row or column. */
static uint8_t marks_of_cell(const struct reader *reader,
                             const char **attributes)
{
    if (fmt_package_attribute(attributes, "style-name")[0] != '\0') {
        return marks_of(reader, attributes, "style-name", 0);
    }
    return reader->row_marks != 0 || reader->column >= reader->columns.len
               ? reader->row_marks
               : reader->columns.data[reader->column];
}

/* A number keeps the text that is shown, but a date and a truth value are the
 * same in every language. */
static void start_cell(struct reader *reader, const char **attributes)
{
    const char *type = fmt_package_attribute(attributes, "value-type");
    const char *formula = fmt_package_attribute(attributes, "formula");
    struct fmt_workbook_cell *cell = &reader->cell;

    *cell = (struct fmt_workbook_cell){
        .text = "",
        .links = fmt_book_formula_link(reader->book, assay_bytes_of(formula)),
        .row = reader->row + 1,
        .last_row = reader->row + count_in(attributes, "number-rows-spanned"),
        .is_row_hidden = reader->is_row_hidden};
    if (is(type, "date")) {
        const struct assay_bytes date =
            assay_bytes_of(fmt_package_attribute(attributes, "date-value"));

        cell->text = fmt_book_keep(
            reader->book,
            assay_ascii_slice(date, 0, assay_ascii_until(date, 0, "T")));
    } else if (is(type, "boolean")) {
        cell->text =
            is(fmt_package_attribute(attributes, "boolean-value"), "true")
                ? "TRUE"
                : "FALSE";
    } else if (is(type, "float")) {
        cell->type = FMT_WORKBOOK_NUMBER;
        cell->text = kept(reader, attributes, "value");
    } else if (is(type, "string")) {
        cell->text = kept(reader, attributes, "string-value");
    } else if (type[0] == '\0' && formula[0] != '\0') {
        cell->type = FMT_WORKBOOK_UNCALCULATED;
    }
    reader->is_error =
        is(fmt_package_attribute(attributes, "calcext:value-type"), "error");
    reader->column_repeats = count_in(attributes, "number-columns-repeated");
    reader->is_in_cell = true;
    reader->paragraph_count = 0;
    reader->links.len = 0;
    reader->unstruck_links.len = 0;
    reader->marks[0] = marks_of_cell(reader, attributes);
    fmt_cell_text_reset(&reader->text);
}

static void end_cell(struct reader *reader)
{
    const struct assay_bytes shown = assay_buffer_bytes(&reader->text.whole);
    struct fmt_workbook_cell cell = reader->cell;
    struct fmt_book *book = reader->book;

    if (reader->is_error && !assay_ascii_is(shown, "#n/a")) {
        cell.text = "#VALUE!"; /* It is shown in the language of its user. */
    } else if (cell.text[0] == '\0' ||
               (cell.type == FMT_WORKBOOK_NUMBER && shown.len > 0)) {
        cell.text = fmt_book_keep(book, shown);
    }
    if (cell.type == FMT_WORKBOOK_UNCALCULATED && reader->paragraph_count > 0) {
        cell.type = FMT_WORKBOOK_TEXT;
    }
    if (reader->links.len > 0) {
        cell.links = fmt_book_keep(book, assay_buffer_bytes(&reader->links));
    }
    if (reader->text.has_struck) {
        cell.unstruck =
            fmt_book_keep(book, assay_buffer_bytes(&reader->text.unstruck));
        cell.unstruck_links = fmt_book_keep(
            book,
            assay_ascii_trim(assay_buffer_bytes(&reader->unstruck_links)));
    } else if (shown.len == 0 && (reader->marks[0] & ASSAY_MARK_STRUCK) != 0) {
        cell.unstruck = "";
    }
    const bool is_filled = cell.text[0] != '\0' || cell.links != NULL ||
                           cell.type == FMT_WORKBOOK_UNCALCULATED;
    for (uint32_t i = 0;
         is_filled && !reader->is_covered && i < reader->column_repeats &&
         book->package.err == ASSAY_OK;
         i++) {
        cell.column = reader->column + i;
        fmt_book_add(book, cell);
    }
    reader->column = capped(reader->column + reader->column_repeats);
    reader->is_in_cell = false;
}

static void end_row(struct reader *reader)
{
    struct fmt_book *book = reader->book;
    const size_t end = book->cells.len / sizeof(reader->cell);

    for (uint32_t i = 1; reader->row_begin < end && i < reader->row_repeats &&
                         book->package.err == ASSAY_OK;
         i++) {
        for (size_t j = reader->row_begin; j < end; j++) {
            const struct fmt_workbook_cell *cells =
                system_array_items(&book->cells);
            struct fmt_workbook_cell cell = cells[j];

            cell.row += i;
            fmt_book_add(book, cell);
        }
    }
    reader->row = capped(reader->row + reader->row_repeats);
}

static void add_piece(struct reader *reader, struct assay_bytes piece)
{
    const struct assay_bytes links = assay_buffer_bytes(&reader->links);
    const unsigned marks = reader->paragraph_depth > 0
                               ? reader->marks[reader->paragraph_depth]
                               : 0;

    fmt_cell_text_add(reader->book, &reader->text, piece, marks);
    if ((marks & ASSAY_MARK_STRUCK) == 0 && reader->link_len > 0) {
        fmt_book_gather(
            reader->book, &reader->unstruck_links,
            assay_ascii_slice(links, links.len - reader->link_len, links.len));
        reader->link_len = 0;
    }
}

static void add_text(struct reader *reader, const char *text)
{
    add_piece(reader, assay_bytes_of(text));
}

static void start_in_paragraph(struct reader *reader, const char *name,
                               const char **attributes)
{
    const size_t outer = reader->paragraph_depth++;
    const size_t links_len = reader->links.len;

    reader->marks[outer + 1] =
        marks_of(reader, attributes, "style-name", reader->marks[outer]);
    if (is(name, "s")) {
        for (uint32_t count = count_in(attributes, "c");
             count > 0 && fmt_package_spend(&reader->book->package, 1);
             count--) {
            add_text(reader, " ");
        }
    } else if (is(name, "tab")) {
        add_text(reader, "\t");
    } else if (is(name, "line-break")) {
        add_text(reader, "\n");
    } else if (is(name, "a")) {
        fmt_book_gather(reader->book, &reader->links,
                        assay_bytes_of(reader->links.len > 0 ? "\n" : ""));
        fmt_book_gather(
            reader->book, &reader->links,
            assay_bytes_of(fmt_package_attribute(attributes, "href")));
        reader->link_len = reader->links.len - links_len;
    }
}

static void start_in_sheet(struct reader *reader, const char *name,
                           const char **attributes)
{
    const bool is_cell =
        is(name, "table-cell") || is(name, "covered-table-cell");

    if (reader->skipped_depth > 0 || reader->book->sheet.is_hidden ||
        is(name, "annotation") || is(name, "frame") || is(name, "shapes") ||
        is(name, "table")) {
        reader->skipped_depth++;
    } else if (reader->paragraph_depth > 0) {
        start_in_paragraph(reader, name, attributes);
    } else if (reader->is_in_cell && (is(name, "p") || is(name, "h"))) {
        add_text(reader, reader->paragraph_count++ > 0 ? "\n" : "");
        start_in_paragraph(reader, name, attributes);
    } else if (reader->is_in_cell) {
        reader->skipped_depth = 1;
    } else if (is(name, "table-row")) {
        start_row(reader, attributes);
    } else if (is(name, "table-column")) {
        start_column(reader, attributes);
    } else if (is_cell) {
        start_cell(reader, attributes);
        /* Nobody sees what lies under a merged cell. */
        reader->is_covered = !is(name, "table-cell");
    }
}

static void start(void *context, const char *name, const char **attributes)
{
    struct reader *reader = context;

    if (reader->is_in_sheet) {
        start_in_sheet(reader, name, attributes);
    } else if (is(name, "spreadsheet")) {
        reader->is_spreadsheet = true;
    } else if (!reader->is_spreadsheet) {
        fmt_ods_styles_read(&reader->styles, name, attributes);
    } else if (is(name, "table")) {
        start_sheet(reader, attributes);
    } else if (is(name, "null-date")) {
        reader->book->sheet.is_from_1904 =
            strncmp(fmt_package_attribute(attributes, "date-value"), "1904",
                    4) == 0;
    }
}

static void end(void *context, const char *name)
{
    struct reader *reader = context;

    if (reader->skipped_depth > 0) {
        reader->skipped_depth--;
    } else if (reader->paragraph_depth > 0) {
        reader->paragraph_depth--;
        reader->link_len = is(name, "a") ? 0 : reader->link_len;
    } else if (reader->is_in_cell) {
        end_cell(reader);
    } else if (reader->is_in_sheet && is(name, "table-row")) {
        end_row(reader);
    } else if (reader->is_in_sheet && is(name, "table")) {
        fmt_book_end_sheet(reader->book);
        system_arena_release(&reader->book->arena, reader->mark);
        reader->is_in_sheet = false;
    }
}

static void take_text(void *context, struct assay_bytes piece)
{
    struct reader *reader = context;

    if (reader->paragraph_depth > 0 && reader->skipped_depth == 0) {
        add_piece(reader, piece);
    }
}

void fmt_ods_read(struct fmt_book *book)
{
    static const char manifest[] = "META-INF/manifest.xml";
    struct reader reader = {.book = book,
                            .styles = {&book->package, json_object(), NULL}};
    const struct fmt_package_hooks style_hooks = {.start = fmt_ods_styles_read,
                                                  .context = &reader.styles};
    const struct fmt_package_hooks hooks = {start, end, take_text, &reader};
    const struct fmt_package_hooks manifest_hooks = {.start = start_manifest,
                                                     .context = &book->package};

    book->sheet.format = FMT_BOOK_ODS;
    if (fmt_package_has(&book->package, manifest)) {
        fmt_package_read(&book->package, manifest, &manifest_hooks);
    }
    if (fmt_package_has(&book->package, "styles.xml")) {
        fmt_package_read(&book->package, "styles.xml", &style_hooks);
    }
    fmt_package_read(&book->package, "content.xml", &hooks);
    json_decref(reader.styles.by_name);
    assay_buffer_clear(&reader.columns);
    assay_buffer_clear(&reader.unstruck_links);
    fmt_cell_text_clear(&reader.text);
    assay_buffer_clear(&reader.links);
}
