/* SPDX-License-Identifier: Apache-2.0 */
#include "sheet.h"

#include "formats/tables/csv.h"
#include "formats/tables/list_cells.h"
#include "store/public/export_view.h"
#include "workbook.h"

/* Two columns tell of a review or a change, and an import passes over them.
 * Released files have them after this field. */
#define NOTICE_AFTER FMT_FIELD_RECORD
#define COLUMNS_MAX (FMT_FIELD_COUNT + 2)

static void write_cell(const struct fmt_check *check, size_t field,
                       struct assay_buffer *cell)
{
    if (fmt_columns[field].is_text) {
        assay_buffer_add(cell, check->texts[fmt_columns[field].text]);
    } else if (field == FMT_FIELD_APPEARANCES) {
        fmt_lists_write(&check->appearances, cell);
    } else if (field == FMT_FIELD_TOPICS) {
        fmt_lists_write(&check->topics, cell);
    } else if (field == FMT_FIELD_SOURCES) {
        fmt_lists_write_sources(check, cell);
    } else if (field == FMT_FIELD_RATING && check->rating != 0) {
        assay_buffer_add(cell,
                         assay_bytes_of(assay_rating_name(check->rating)));
    } else if (field == FMT_FIELD_RECORD) {
        assay_buffer_add(
            cell, assay_bytes_of(check->is_verdict ? "verdict" : "evidence"));
    }
}

static void put(struct export_sheet *sheet, struct assay_bytes text)
{
    if (sheet->is_workbook) {
        export_workbook_add(sheet->workbook, text);
        return;
    }
    sheet->column = (sheet->column + 1) % sheet->column_count;
    fmt_csv_put(sheet->out, text, sheet->column > 0 ? ',' : '\n');
}

static void put_notice(struct export_sheet *sheet,
                       const struct workflow_check *held)
{
    char time[FMT_TIME_MAX] = "";

    if (held->notice != STORE_EVENT_NONE) {
        (void)fmt_time_rfc3339(held->notice_s, time);
    }
    put(sheet, assay_bytes_of(store_event_name(held->notice)));
    put(sheet, assay_bytes_of(time));
}

static void put_row(struct export_sheet *sheet,
                    const struct workflow_check *held)
{
    for (size_t field = 0; field < FMT_FIELD_COUNT; field++) {
        if (fmt_columns[field].width > 0) {
            sheet->cell.len = 0;
            write_cell(&held->check, field, &sheet->cell);
            put(sheet, assay_buffer_bytes(&sheet->cell));
        }
        if (field == NOTICE_AFTER) {
            put_notice(sheet, held);
        }
    }
    sheet->check_count++;
}

enum assay_err export_sheet_begin(struct export_sheet *sheet)
{
    struct export_column header[COLUMNS_MAX];
    size_t count = 0;

    for (size_t field = 0; field < FMT_FIELD_COUNT; field++) {
        const struct fmt_column *column = &fmt_columns[field];

        if (column->width > 0) {
            header[count++] =
                (struct export_column){column->name, column->width};
        }
        if (field == NOTICE_AFTER) {
            header[count++] = (struct export_column){"assay-notice", 16};
            header[count++] = (struct export_column){"assay-notice-at", 22};
        }
    }
    sheet->column_count = count;
    if (sheet->is_workbook) {
        return export_workbook_new(header, count, &sheet->workbook);
    }
    fmt_csv_begin(sheet->out);
    for (size_t i = 0; i < count; i++) {
        put(sheet, assay_bytes_of(header[i].name));
    }
    return assay_buffer_err(sheet->out);
}

enum assay_err export_sheet_add(struct export_sheet *sheet,
                                struct store_view *view,
                                const struct assay_id *team,
                                const struct export_selection *selection)
{
    struct workflow_check held = {.is_public = false};
    struct store_export_view masked;
    uint64_t cursor = 0;
    enum assay_err err = store_export_view_begin(&masked, view, team);

    while (err == ASSAY_OK) {
        err = workflow_check_next_current(masked.view, team, &cursor, &held);
        if (err == ASSAY_OK && export_selection_has(selection, &held)) {
            put_row(sheet, &held);
        }
    }
    workflow_check_clear(&held);
    err = store_export_view_end(&masked, err);
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(&sheet->cell) : err;
}

enum assay_err export_sheet_end(struct export_sheet *sheet)
{
    return sheet->is_workbook ? export_workbook_end(sheet->workbook, sheet->out)
                              : assay_buffer_err(sheet->out);
}

void export_sheet_clear(struct export_sheet *sheet)
{
    export_workbook_free(sheet->workbook);
    assay_buffer_clear(&sheet->cell);
}
