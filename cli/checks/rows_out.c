/* SPDX-License-Identifier: Apache-2.0 */
#include "rows_out.h"

#include "../tables/csv.h"
#include "../tables/lists.h"
#include "../tables/vocabulary.h"

static const struct {
    enum cli_field field;
    enum web_check_text text;
} text_columns[] = {
    {CLI_FIELD_CLAIM, WEB_CHECK_CLAIM},
    {CLI_FIELD_WORD, WEB_CHECK_WORD},
    {CLI_FIELD_URL, WEB_CHECK_URL},
    {CLI_FIELD_PUBLISHED, WEB_CHECK_PUBLISHED},
    {CLI_FIELD_DESK, WEB_CHECK_DESK},
    {CLI_FIELD_SPEAKER, WEB_CHECK_SPEAKER},
    {CLI_FIELD_SAID, WEB_CHECK_SAID},
    {CLI_FIELD_RATIONALE, WEB_CHECK_RATIONALE},
    {CLI_FIELD_LANG, WEB_CHECK_LANG},
    {CLI_FIELD_CLAIM_LANG, WEB_CHECK_CLAIM_LANG},
};

static void write_cell(const struct web_check *check, size_t field,
                       struct assay_buffer *cell)
{
    for (size_t i = 0; i < sizeof(text_columns) / sizeof(text_columns[0]);
         i++) {
        if (text_columns[i].field == field) {
            assay_buffer_add(cell, check->texts[text_columns[i].text]);
        }
    }
    if (field == CLI_FIELD_APPEARANCES) {
        cli_lists_write(&check->appearances, cell);
    } else if (field == CLI_FIELD_TOPICS) {
        cli_lists_write(&check->topics, cell);
    } else if (field == CLI_FIELD_SOURCES) {
        cli_lists_write_sources(check, cell);
    } else if (field == CLI_FIELD_RATING && check->rating != 0) {
        assay_buffer_add(cell,
                         assay_bytes_of(assay_rating_name(check->rating)));
    } else if (field == CLI_FIELD_RECORD) {
        assay_buffer_add(
            cell, assay_bytes_of(check->is_verdict ? "verdict" : "evidence"));
    }
}

/* Without a check, the row is the header. A title is part of the rationale. */
static void put_row(const struct web_check *check, struct assay_buffer *out)
{
    struct assay_buffer cell = {0};

    for (size_t field = 0; field <= CLI_FIELD_RECORD; field++) {
        cell.len = 0;
        if (check != NULL) {
            write_cell(check, field, &cell);
        } else {
            assay_buffer_add(
                &cell, assay_bytes_of(cli_field_name((enum cli_field)field)));
        }
        if (field != CLI_FIELD_TITLE) {
            cli_csv_put(out, assay_buffer_bytes(&cell),
                        field == CLI_FIELD_RECORD ? '\n' : ',');
        }
    }
    assay_buffer_clear_for(&cell, out);
}

void cli_rows_out_header(struct assay_buffer *out)
{
    cli_csv_begin(out);
    put_row(NULL, out);
}

enum assay_err cli_rows_out_team(struct store_view *view,
                                 const struct assay_id *team,
                                 struct assay_buffer *out, size_t *count)
{
    struct web_held_check held = {.is_public = false};
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = web_check_next(view, team, &cursor, &held);
        if (err == ASSAY_OK && web_check_is_current(&held)) {
            err = web_check_read_sources(view, &held);
            put_row(&held.check, out);
            ++*count;
        }
    }
    web_check_clear(&held);
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(out) : err;
}
