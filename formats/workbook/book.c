/* SPDX-License-Identifier: Apache-2.0 */
#include "book.h"

#include "../text/characters.h"
#include "protocol/reading/ascii.h"
#include "system/array.h"

static uint64_t place_of(const struct fmt_workbook_cell *cell)
{
    return (uint64_t)cell->row << 32 | cell->column;
}

static int compare_places(const void *a, const void *b)
{
    return system_array_order(place_of(a), place_of(b));
}

const char *fmt_book_keep(struct fmt_book *book, struct assay_bytes text)
{
    if (text.len == 0 ||
        !fmt_package_spend(&book->package, sizeof(max_align_t) / 2)) {
        return "";
    }
    char *copy = system_arena_alloc(&book->arena, text.len + 1);
    if (copy == NULL) {
        fmt_package_fail(&book->package, ASSAY_E_NOMEM);
        return "";
    }
    return memcpy(copy, text.data, text.len);
}

void fmt_book_gather(struct fmt_book *book, struct assay_buffer *buffer,
                     struct assay_bytes text)
{
    /* No program lets a cell have as much. */
    const size_t cell_max = (size_t)1 << 20;

    if (buffer->len + text.len > cell_max) {
        fmt_package_refuse(&book->package,
                           "has a cell with more than 1 MiB of text. Shorten "
                           "it, or save the sheet as \"CSV UTF-8\".");
        return;
    }
    assay_buffer_add(buffer, text);
    fmt_package_fail(&book->package, assay_buffer_err(buffer));
}

bool fmt_book_may_follow(const struct assay_buffer *cells,
                         const struct fmt_workbook_cell *cell)
{
    const struct fmt_workbook_cell *list = system_array_items(cells);
    const size_t count = cells->len / sizeof(*list);

    return cell->row > 0 && cell->row <= FMT_WORKBOOK_ROWS_MAX &&
           cell->column < FMT_WORKBOOK_COLUMNS_MAX &&
           (count == 0 || place_of(cell) > place_of(&list[count - 1]));
}

void fmt_book_add(struct fmt_book *book, struct fmt_workbook_cell cell)
{
    const struct assay_bytes text = assay_bytes_of(cell.text);
    const size_t links_len = cell.links != NULL ? strlen(cell.links) : 0;
    const size_t copies = cell.unstruck != NULL ? 2 : 1;

    /* Many cells may share one text, but each row gets its own copy. */
    if (!fmt_package_spend(&book->package, copies * (text.len + links_len)) ||
        (fmt_chars_trimmed(text).len == 0 && links_len == 0 &&
         cell.type != FMT_WORKBOOK_UNCALCULATED)) {
        return;
    }
    if (!fmt_book_may_follow(&book->cells, &cell)) {
        fmt_package_refuse(&book->package, FMT_PACKAGE_DAMAGED);
    }
    if (fmt_package_spend(&book->package, sizeof(cell))) {
        SYSTEM_ARRAY_ADD(&book->cells, cell);
        fmt_package_fail(&book->package, assay_buffer_err(&book->cells));
    }
}

struct fmt_workbook_cell *fmt_book_find(struct fmt_book *book, uint32_t row,
                                        uint32_t column)
{
    const struct fmt_workbook_cell key = {.row = row, .column = column};

    return book->cells.len == 0
               ? NULL
               : bsearch(&key, book->cells.data, book->cells.len / sizeof(key),
                         sizeof(key), compare_places);
}

void fmt_book_end_sheet(struct fmt_book *book)
{
    book->sheet.cells = system_array_items(&book->cells);
    book->sheet.count = book->cells.len / sizeof(*book->sheet.cells);
    if (++book->sheet_count > FMT_BOOK_SHEETS_MAX) {
        fmt_package_refuse(&book->package,
                           "has more than 1,000 sheets. Save those with checks "
                           "in a workbook of their own.");
    }
    if (book->package.err == ASSAY_OK) {
        book->package.err = book->take(book->context, &book->sheet);
    }
    book->cells.len = 0;
}

const char *fmt_book_formula_link(struct fmt_book *book,
                                  struct assay_bytes formula)
{
    static const char call[] = "hyperlink(\"";
    const size_t equals = assay_ascii_until(formula, 0, "=(");
    const size_t begin =
        assay_ascii_at(formula, equals) == '=' ? equals + 1 : 0;
    const size_t end = assay_ascii_until(formula, begin + strlen(call), "\"");

    /* An address that is put together from parts is not known. */
    if (!assay_ascii_has(formula, begin, call) ||
        !fmt_chars_is_one_of(
            assay_ascii_at(formula, assay_ascii_skip_space(formula, end + 1)),
            ",;)") ||
        !fmt_package_spend(&book->package, end)) {
        return NULL;
    }
    return fmt_book_keep(book,
                         assay_ascii_slice(formula, begin + strlen(call), end));
}
