/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Each sheet begins with its format, and its cells follow it. After the last
 * sheet come an empty format and the reason for a refusal, which may be empty.
 */
#include "transfer.h"

#include "../text/serializer.h"
#include "book.h"
#include "system/array.h"

static const char *const formats[] = {FMT_BOOK_ODS, FMT_BOOK_XLSX};

/* The static name of a format; NULL for any other text. */
static const char *pass_format(struct fmt_serializer *serializer,
                               const char *format)
{
    const struct assay_bytes name =
        fmt_serializer_text(serializer, assay_bytes_of(format));

    for (size_t i = 0; i < sizeof(formats) / sizeof(formats[0]); i++) {
        if (assay_bytes_equal(name, assay_bytes_of(formats[i]))) {
            return formats[i];
        }
    }
    serializer->has_failed |= name.len > 0;
    return NULL;
}

static struct fmt_workbook_sheet pass_sheet(struct fmt_serializer *serializer,
                                            struct fmt_workbook_sheet sheet)
{
    sheet.name = fmt_serializer_string(serializer, sheet.name);
    sheet.is_hidden = fmt_serializer_flag(serializer, sheet.is_hidden);
    sheet.is_from_1904 = fmt_serializer_flag(serializer, sheet.is_from_1904);
    sheet.count = fmt_serializer_number(serializer, sheet.count);
    serializer->has_failed |=
        sheet.name == NULL ||
        sheet.count > FMT_PACKAGE_KEPT_MAX / sizeof(*sheet.cells);
    return sheet;
}

static struct fmt_workbook_cell pass_cell(struct fmt_serializer *serializer,
                                          struct fmt_workbook_cell cell)
{
    const char **const texts[] = {&cell.text, &cell.links, &cell.unstruck,
                                  &cell.unstruck_links};
    uint32_t *const numbers[] = {&cell.row, &cell.last_row, &cell.column};

    for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
        *texts[i] = fmt_serializer_string(serializer, *texts[i]);
    }
    for (size_t i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++) {
        *numbers[i] = (uint32_t)fmt_serializer_number(serializer, *numbers[i]);
    }
    const uint64_t type = fmt_serializer_number(serializer, cell.type);

    cell.type = (enum fmt_workbook_type)type;
    cell.is_row_hidden = fmt_serializer_flag(serializer, cell.is_row_hidden);
    serializer->has_failed |=
        cell.text == NULL || type > FMT_WORKBOOK_UNCALCULATED;
    return cell;
}

static enum assay_err write_sheet(void *context,
                                  const struct fmt_workbook_sheet *sheet)
{
    struct fmt_serializer *serializer = context;

    (void)pass_format(serializer, sheet->format);
    (void)pass_sheet(serializer, *sheet);
    for (size_t i = 0; i < sheet->count; i++) {
        (void)pass_cell(serializer, sheet->cells[i]);
    }
    return assay_buffer_err(serializer->out);
}

static enum assay_err read_sheet(struct fmt_serializer *serializer,
                                 const char *format, fmt_workbook_sheet_fn take,
                                 void *context)
{
    struct fmt_workbook_sheet sheet =
        pass_sheet(serializer, (struct fmt_workbook_sheet){.format = format});
    struct assay_buffer cells = {0};

    for (size_t i = 0; i < sheet.count && !serializer->has_failed; i++) {
        const struct fmt_workbook_cell cell =
            pass_cell(serializer, (struct fmt_workbook_cell){0});

        serializer->has_failed |= !fmt_book_may_follow(&cells, &cell);
        SYSTEM_ARRAY_ADD(&cells, cell);
    }
    enum assay_err err =
        serializer->has_failed ? ASSAY_E_TRUNCATED : assay_buffer_err(&cells);

    if (err == ASSAY_OK) {
        sheet.cells = system_array_items(&cells);
        err = take(context, &sheet);
    }
    assay_buffer_clear(&cells);
    return err;
}

static enum assay_err read_refusal(struct fmt_serializer *serializer,
                                   struct fmt_remark *remark)
{
    const struct assay_bytes words =
        fmt_serializer_text(serializer, ASSAY_BYTES_NONE);

    if (serializer->has_failed || serializer->rest.len > 0 ||
        words.len >= FMT_REMARK_MAX) {
        return ASSAY_E_TRUNCATED;
    }
    if (words.len == 0) {
        return ASSAY_OK;
    }
    (void)fmt_remark_set(remark, "%s", (const char *)words.data);
    return ASSAY_E_MALFORMED;
}

enum assay_err fmt_workbook_transfer_write(struct assay_bytes workbook,
                                           struct assay_buffer *out)
{
    struct fmt_serializer serializer = {.out = out};
    struct fmt_remark remark = {""};
    const enum assay_err err =
        fmt_workbook_read(workbook, write_sheet, &serializer, &remark);

    if (err != ASSAY_OK && err != ASSAY_E_MALFORMED) {
        return err;
    }
    (void)pass_format(&serializer, "");
    (void)fmt_serializer_string(&serializer, remark.words);
    return assay_buffer_err(out);
}

enum assay_err fmt_workbook_transfer_read(struct assay_bytes bytes,
                                          fmt_workbook_sheet_fn take,
                                          void *context,
                                          struct fmt_remark *remark)
{
    struct fmt_serializer serializer = {.rest = bytes};

    for (size_t count = 0; count <= FMT_BOOK_SHEETS_MAX; count++) {
        const char *format = pass_format(&serializer, NULL);

        if (format == NULL) {
            return read_refusal(&serializer, remark);
        }
        const enum assay_err err =
            read_sheet(&serializer, format, take, context);

        if (err != ASSAY_OK) {
            return err;
        }
    }
    return ASSAY_E_TRUNCATED;
}
