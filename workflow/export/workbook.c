/* SPDX-License-Identifier: Apache-2.0 */
#include "workbook.h"

#include "assay_features.h"
#include "formats/tables/continued.h"
#include "protocol/check.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "system/files.h"
#include "system/library.h"
#include "system/temporary.h"

#include <limits.h>
#include <stdlib.h>

#if ASSAY_HAS_XLSXWRITER
#include <xlsxwriter.h>

/* Excel's limit, in units of UTF-16. */
#define CELL_UNITS_MAX 32767
/* Enough for a check's sources, each with the longest address and note. */
#define PARTS_MAX 2048
#define ESCAPE_LEN (sizeof("_x0000_") - 1)

/* clang-format off */
#define XLSX_MAP(X)                                                            \
    X(format_set_bold)                                                         \
    X(format_set_num_format)                                                   \
    X(lxw_workbook_free)                                                       \
    X(workbook_add_format)                                                     \
    X(workbook_add_worksheet)                                                  \
    X(workbook_close)                                                          \
    X(workbook_new_opt)                                                        \
    X(worksheet_autofilter)                                                    \
    X(worksheet_freeze_panes)                                                  \
    X(worksheet_set_column)                                                    \
    X(worksheet_write_string)
/* clang-format on */

struct export_workbook {
    struct {
        XLSX_MAP(SYSTEM_LIBRARY_MEMBER)
    } lib;
    FILE *file; /* Has no name, so nothing is left after a crash. */
    lxw_workbook *book;
    lxw_worksheet *sheet;
    lxw_format *text_format;
    lxw_format *header_format;
    struct export_column columns[EXPORT_WORKBOOK_COLUMNS_MAX];
    size_t column_count;
    /* Where each part of a column's texts goes; 0 until it is needed. */
    lxw_col_t parts[EXPORT_WORKBOOK_COLUMNS_MAX][PARTS_MAX];
    lxw_col_t width;
    size_t cell_count;
    struct assay_buffer part;
    enum assay_err err;
};

static void note(struct export_workbook *workbook, lxw_error error)
{
    if (workbook->err != ASSAY_OK || error == LXW_NO_ERROR) {
        return;
    }
    if (error == LXW_ERROR_WORKSHEET_INDEX_OUT_OF_RANGE) {
        workbook->err = ASSAY_E_LIMIT;
    } else {
        workbook->err = error == LXW_ERROR_MEMORY_MALLOC_FAILED ? ASSAY_E_NOMEM
                                                                : ASSAY_E_IO;
    }
}

/* The format of a column keeps what is typed into it a text, too. */
static lxw_col_t add_column(struct export_workbook *workbook, const char *name,
                            unsigned width)
{
    const lxw_col_t at = workbook->width++;

    note(workbook, workbook->lib.worksheet_set_column(
                       workbook->sheet, at, at, width, workbook->text_format));
    note(workbook, workbook->lib.worksheet_write_string(
                       workbook->sheet, 0, at, name, workbook->header_format));
    return at;
}

static lxw_col_t column_of(struct export_workbook *workbook, size_t index,
                           size_t part)
{
    const struct export_column *column = &workbook->columns[index];
    lxw_col_t *at = &workbook->parts[index][part];
    char name[128];

    if (part > 0 && *at == 0) {
        (void)snprintf(name, sizeof(name), "%s" FMT_CONTINUED "%zu)",
                       column->name, part);
        *at = add_column(workbook, name, column->width);
    }
    return *at;
}

/* Excel reads "_x0041_" as "A", and XML has no U+FFFE and U+FFFF. */
static bool needs_escape(struct assay_bytes text, size_t pos,
                         uint32_t code_point)
{
    return code_point == 0xfffe || code_point == 0xffff ||
           (assay_ascii_has(text, pos, "_x") &&
            assay_ascii_at(text, pos + ESCAPE_LEN - 1) == '_');
}

/* Takes as much from *pos on as fits into a cell. The library counts escapes at
 * their full length. */
static const char *next_part(struct assay_buffer *part, struct assay_bytes text,
                             size_t *pos)
{
    char escape[sizeof("_x10FFFF_")];

    part->len = 0;
    for (size_t units = 0; *pos < text.len;) {
        size_t end = *pos;
        const uint32_t code_point = assay_text_next(text, &end);
        struct assay_bytes bytes = assay_ascii_slice(text, *pos, end);

        if (needs_escape(text, *pos, code_point)) {
            (void)snprintf(escape, sizeof(escape), "_x%04X_", code_point);
            bytes = assay_bytes_of(escape);
            units += ESCAPE_LEN;
        } else {
            units += code_point > 0xffff ? 2 : 1;
        }
        if (units > CELL_UNITS_MAX) {
            break;
        }
        assay_buffer_add(part, bytes);
        *pos = end;
    }
    assay_buffer_add_byte(part, '\0');
    return part->has_failed ? "" : (const char *)part->data;
}

static enum assay_err open_book(struct export_workbook *workbook)
{
    static const char *const names[] = {XLSX_MAP(SYSTEM_LIBRARY_NAME) NULL};
    char folder[PATH_MAX]; /* The library copies it. */
    lxw_workbook_options options = {.tmpdir = folder};
    char path[sizeof("/proc/self/fd/-2147483648")];

    if (!system_library_load(SYSTEM_LIBRARY_XLSXWRITER, names,
                             &workbook->lib)) {
        return ASSAY_E_LIBRARY;
    }
    const enum assay_err err = system_temporary_stream(&workbook->file);

    if (err != ASSAY_OK) {
        return err;
    }
    (void)snprintf(folder, sizeof(folder), "%s", system_temporary_parent());
    (void)snprintf(path, sizeof(path), "/proc/self/fd/%d",
                   fileno(workbook->file));
    workbook->book = workbook->lib.workbook_new_opt(path, &options);
    if (workbook->book == NULL) {
        return ASSAY_E_NOMEM;
    }
    workbook->sheet =
        workbook->lib.workbook_add_worksheet(workbook->book, "Checks");
    workbook->text_format = workbook->lib.workbook_add_format(workbook->book);
    workbook->header_format = workbook->lib.workbook_add_format(workbook->book);
    return workbook->sheet == NULL || workbook->text_format == NULL ||
                   workbook->header_format == NULL
               ? ASSAY_E_NOMEM
               : ASSAY_OK;
}

enum assay_err export_workbook_new(const struct export_column *columns,
                                   size_t column_count,
                                   struct export_workbook **workbook_out)
{
    struct export_workbook *workbook = calloc(1, sizeof(*workbook));
    const enum assay_err err =
        workbook == NULL ? ASSAY_E_NOMEM : open_book(workbook);

    ASSAY_CHECK(column_count > 0 &&
                column_count <= EXPORT_WORKBOOK_COLUMNS_MAX);
    if (err != ASSAY_OK) {
        export_workbook_free(workbook);
        return err;
    }
    workbook->lib.format_set_num_format(workbook->text_format, "@");
    workbook->lib.format_set_bold(workbook->header_format);
    workbook->lib.worksheet_freeze_panes(workbook->sheet, 1, 0);
    workbook->column_count = column_count;
    for (size_t i = 0; i < column_count; i++) {
        workbook->columns[i] = columns[i];
        workbook->parts[i][0] =
            add_column(workbook, columns[i].name, columns[i].width);
    }
    *workbook_out = workbook;
    return ASSAY_OK;
}

void export_workbook_add(struct export_workbook *workbook,
                         struct assay_bytes text)
{
    const size_t index = workbook->cell_count % workbook->column_count;
    const size_t row = 1 + workbook->cell_count++ / workbook->column_count;
    size_t pos = 0;

    for (size_t part = 0; pos < text.len && workbook->err == ASSAY_OK; part++) {
        note(workbook, part == PARTS_MAX
                           ? LXW_ERROR_WORKSHEET_INDEX_OUT_OF_RANGE
                           : workbook->lib.worksheet_write_string(
                                 workbook->sheet, (lxw_row_t)row,
                                 column_of(workbook, index, part),
                                 next_part(&workbook->part, text, &pos),
                                 workbook->text_format));
    }
}

enum assay_err export_workbook_end(struct export_workbook *workbook,
                                   struct assay_buffer *out)
{
    const size_t row_count = workbook->cell_count / workbook->column_count;

    if (workbook->part.has_failed) {
        return ASSAY_E_NOMEM;
    }
    note(workbook, workbook->lib.worksheet_autofilter(
                       workbook->sheet, 0, 0, (lxw_row_t)row_count,
                       (lxw_col_t)(workbook->width - 1)));
    if (workbook->err == ASSAY_OK) {
        note(workbook, workbook->lib.workbook_close(workbook->book));
        workbook->book = NULL; /* Closing has freed it. */
    }
    return workbook->err != ASSAY_OK ? workbook->err
                                     : system_files_load(fileno(workbook->file),
                                                         SIZE_MAX / 2, -1, out);
}

void export_workbook_free(struct export_workbook *workbook)
{
    if (workbook == NULL) {
        return;
    }
    if (workbook->book != NULL) {
        workbook->lib.lxw_workbook_free(workbook->book);
    }
    if (workbook->file != NULL) {
        (void)fclose(workbook->file);
    }
    assay_buffer_clear(&workbook->part);
    free(workbook);
}

#else

enum assay_err export_workbook_new(const struct export_column *columns,
                                   size_t column_count,
                                   struct export_workbook **workbook_out)
{
    (void)columns;
    (void)column_count;
    (void)workbook_out;
    return system_library_fail(SYSTEM_LIBRARY_XLSXWRITER);
}

void export_workbook_add(struct export_workbook *workbook,
                         struct assay_bytes text)
{
    (void)workbook;
    (void)text;
}

enum assay_err export_workbook_end(struct export_workbook *workbook,
                                   struct assay_buffer *out)
{
    (void)workbook;
    (void)out;
    return ASSAY_E_LIBRARY;
}

void export_workbook_free(struct export_workbook *workbook)
{
    (void)workbook;
}

#endif
