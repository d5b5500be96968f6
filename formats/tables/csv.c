/* SPDX-License-Identifier: Apache-2.0 */
#include "csv.h"

#include "../text/characters.h"
#include "formulas.h"
#include "protocol/reading/ascii.h"

static bool ends_cell(const struct fmt_csv *csv, size_t pos)
{
    const int byte = assay_ascii_at(csv->text, pos);

    return byte < 0 || byte == csv->separator || byte == '\r' || byte == '\n';
}

static size_t skip_blanks(struct assay_bytes text, size_t pos)
{
    while (assay_ascii_at(text, pos) == ' ') {
        pos++;
    }
    return pos;
}

/* Reads from an opening quotation mark up to the closing one, and returns where
 * that is; the end of the text if there is none. */
static size_t read_quoted(struct fmt_csv *csv, size_t pos)
{
    const struct assay_bytes text = csv->text;

    for (pos++; pos < text.len; pos += 2) {
        const uint8_t *mark = memchr(text.data + pos, '"', text.len - pos);

        if (mark == NULL) {
            break;
        }
        const size_t end = (size_t)(mark - text.data);
        assay_buffer_add(&csv->cell, assay_ascii_slice(text, pos, end));
        if (assay_ascii_at(text, end + 1) != '"') {
            return end;
        }
        assay_buffer_add_byte(&csv->cell, '"');
        pos = end;
    }
    return text.len;
}

static size_t count_tabs(struct assay_bytes text, size_t begin, size_t end)
{
    size_t count = 0;

    for (size_t pos = begin; pos < end; pos++) {
        count += text.data[pos] == '\t';
    }
    return count;
}

/* Of the line around a position, without empty cells beyond the header's. */
static size_t width_of_line(const struct fmt_csv *csv, size_t pos)
{
    const struct assay_bytes text = csv->text;
    size_t end = assay_ascii_until(text, pos, "\r\n");

    while (pos > 0 && text.data[pos - 1] != '\n' &&
           text.data[pos - 1] != '\r') {
        pos--;
    }
    size_t width = count_tabs(text, pos, end) + 1;

    for (; width > csv->widest && end > pos && text.data[end - 1] == '\t';
         end--) {
        width--;
    }
    return width;
}

/* Many tab-separated files quote nothing. Two marks are only text if their
 * lines are whole rows without them, or rows that end in the same column. */
static bool are_stray(const struct fmt_csv *csv, size_t begin, size_t closed)
{
    if (csv->separator != '\t' ||
        assay_ascii_until(csv->text, begin, "\t\r\n") >= closed) {
        return false;
    }
    const size_t width = width_of_line(csv, begin);
    const bool ends_line =
        assay_ascii_until(csv->text, closed, "\r\n") == closed + 1;

    return width > 1 && width_of_line(csv, closed) == width &&
           (width == csv->widest || (width < csv->widest && ends_line));
}

/* Rows may also lack their last cells, but have no more than the header. */
static bool may_join_rows(const struct fmt_csv *csv, size_t begin,
                          size_t closed)
{
    const size_t end = assay_ascii_until(csv->text, begin, "\r\n");

    return csv->separator == '\t' && end < closed &&
           count_tabs(csv->text, begin, end) > 0 &&
           width_of_line(csv, begin) <= csv->widest;
}

static struct assay_bytes read_cell(struct fmt_csv *csv, struct fmt_row *row)
{
    const size_t begin = skip_blanks(csv->text, csv->pos);
    size_t closed = 0;

    if (assay_ascii_at(csv->text, begin) == '"') {
        csv->cell.len = 0;
        closed = read_quoted(csv, begin);
        csv->pos = skip_blanks(csv->text, closed + 1);
        if (closed < csv->text.len && are_stray(csv, begin, closed)) {
            closed = 0;
        } else if (closed < csv->text.len && ends_cell(csv, csv->pos) &&
                   !may_join_rows(csv, begin, closed)) {
            return assay_buffer_bytes(&csv->cell);
        }
    }
    /* A cell that only begins with a quotation is taken as it stands. */
    for (csv->pos = begin; !ends_cell(csv, csv->pos);) {
        csv->pos++;
    }
    if (closed != 0 && closed >= csv->pos) {
        row->problem = closed == csv->text.len
                           ? "A quotation mark is not closed, or the file is "
                             "cut off. Close the quote, or get the file again."
                           : "A quotation mark is not closed. Close the quote, "
                             "and double each quotation mark inside it.";
    }
    return assay_ascii_slice(csv->text, begin, csv->pos);
}

static void add_cell(struct fmt_csv *csv, struct fmt_row *row)
{
    struct assay_bytes cell =
        fmt_formulas_unguard(read_cell(csv, row), &csv->unguarded);
    const char *kept = "";

    if (csv->number == 1) {
        csv->is_ours |=
            assay_ascii_is(cell, fmt_columns[FMT_FIELD_RECORD].name) ||
            assay_ascii_is(cell, fmt_columns[FMT_FIELD_REFUSAL].name);
    } else if (csv->is_ours) {
        cell = fmt_formulas_restore_addresses(cell, &csv->restored);
    }
    csv->width++;
    if (fmt_chars_trimmed(cell).len > 0) {
        kept = fmt_table_keep(csv->table, cell);
        row->count = csv->width;
    }
    assay_buffer_add(&csv->cells, (struct assay_bytes){(const uint8_t *)&kept,
                                                       sizeof(kept)});
}

bool fmt_csv_next(struct fmt_csv *csv, struct fmt_row *row_out)
{
    struct fmt_table *table = csv->table;
    struct fmt_row row = {.number = ++csv->number};

    if (csv->pos >= csv->text.len) {
        return false;
    }
    csv->cells.len = 0;
    csv->width = 0;
    do {
        add_cell(csv, &row);
    } while (assay_ascii_at(csv->text, csv->pos++) == csv->separator &&
             csv->width <= FMT_TABLE_COLUMNS_MAX);
    csv->widest = csv->width > csv->widest ? csv->width : csv->widest;
    csv->pos += assay_ascii_has(csv->text, csv->pos - 1, "\r\n");
    fmt_table_fail(table, assay_buffer_err(&csv->cell));
    fmt_table_fail(table, assay_buffer_err(&csv->cells));
    fmt_table_fail(table, assay_buffer_err(&csv->unguarded));
    fmt_table_fail(table, assay_buffer_err(&csv->restored));
    row.cells = fmt_table_alloc(table, row.count, sizeof(*row.cells));
    if (table->err != ASSAY_OK) {
        return false;
    }
    memcpy(row.cells, csv->cells.data, row.count * sizeof(*row.cells));
    *row_out = row;
    return true;
}

void fmt_csv_clear(struct fmt_csv *csv)
{
    assay_buffer_clear(&csv->cells);
    assay_buffer_clear(&csv->cell);
    assay_buffer_clear(&csv->unguarded);
    assay_buffer_clear(&csv->restored);
}

void fmt_csv_begin(struct assay_buffer *out)
{
    assay_buffer_add_char(out, 0xfeff);
}

void fmt_csv_put(struct assay_buffer *out, struct assay_bytes cell, char after)
{
    const struct assay_bytes mark = assay_bytes_of(
        assay_ascii_until(cell, 0, "\",;|\t\r\n") < cell.len ? "\"" : "");
    struct assay_buffer guarded = {0};

    fmt_formulas_guard(cell, &guarded);
    assay_buffer_add(out, mark);
    for (size_t i = 0; i < guarded.len; i++) {
        if (guarded.data[i] == '"') {
            assay_buffer_add_byte(out, '"');
        }
        assay_buffer_add_byte(out, guarded.data[i]);
    }
    assay_buffer_clear_for(&guarded, out);
    assay_buffer_add(out, mark);
    if (after == '\n') {
        assay_buffer_add_byte(out, '\r');
    }
    assay_buffer_add_byte(out, (uint8_t)after);
}
