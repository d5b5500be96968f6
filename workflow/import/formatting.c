/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Hiding or striking out a row that is already imported doesn't withdraw its
 * check. Striking out a word that is already signed only gives a note.
 */
#include "formatting.h"

#include "cells.h"
#include "protocol/hash.h"

/* Bytes of a cell that a remark shows. */
#define SHOWN_MAX 120

static void hash_text(struct assay_hasher *hasher, const char *text)
{
    assay_hasher_add(
        hasher, (struct assay_bytes){(const uint8_t *)text, strlen(text) + 1});
}

static uint32_t code_of(const struct fmt_table *table,
                        const struct fmt_row *row)
{
    struct assay_hasher hasher;

    assay_hasher_init(&hasher);
    for (enum fmt_field field = 0; field < FMT_FIELD_COUNT; field++) {
        const char *cell = fmt_table_cell(table, row, field);

        if (cell[0] != '\0') {
            hash_text(&hasher, cell);
            hash_text(&hasher,
                      row->unstruck != NULL ? row->unstruck[field] : cell);
        }
    }
    return import_code_end(&hasher);
}

/* An item for each row that raises the doubt, in their order. */
static struct import_asked *find_answers(struct import_job *job,
                                         enum import_doubt doubt)
{
    struct fmt_table *table = &job->table;
    struct import_group group = import_group_for(job);

    for (size_t i = 0; i < table->row_count && table->err == ASSAY_OK; i++) {
        const struct fmt_row *row = &table->rows[i];
        const bool raises = doubt == IMPORT_DOUBT_HIDDEN
                                ? row->is_hidden
                                : row->unstruck != NULL;

        if (raises) {
            import_group_add(job, &group, &job->entries[i],
                             code_of(table, row));
            group.column = fmt_table_name(table, row, FMT_FIELD_CLAIM);
        }
    }
    struct import_asked *rows = import_group_find_answers(job, doubt, &group);
    if (rows != NULL) {
        rows[0].question->subject = "";
    }
    return rows;
}

static bool loses(const struct fmt_table *table, const struct fmt_row *row,
                  enum fmt_field field)
{
    return row->unstruck[field][0] == '\0' &&
           fmt_table_cell(table, row, field)[0] != '\0';
}

/* Whether no check is left without the struck-out words. */
static bool is_cancelled(const struct fmt_table *table,
                         const struct fmt_row *row)
{
    return loses(table, row, FMT_FIELD_CLAIM) ||
           loses(table, row, FMT_FIELD_WORD);
}

static const struct fmt_row *without_struck(struct fmt_table *table,
                                            const struct fmt_row *row)
{
    struct fmt_row *copy = fmt_table_alloc(table, 1, sizeof(*copy));
    const char **cells = fmt_table_alloc(table, row->count, sizeof(*cells));

    if (copy == NULL || cells == NULL) {
        return row;
    }
    for (size_t i = 0; i < row->count; i++) {
        const enum fmt_field field = fmt_table_field(table, i);

        cells[i] =
            field < FMT_FIELD_COUNT ? row->unstruck[field] : row->cells[i];
    }
    *copy = *row;
    copy->cells = cells;
    return copy;
}

static void ask_struck(struct import_job *job, struct import_asked *asked,
                       bool takes_other_reading)
{
    struct import_entry *entry = asked->entry;
    const bool keeps_words =
        (asked->answer == IMPORT_ANSWER_IMPORT) != takes_other_reading;
    const bool has_no_rest = is_cancelled(&job->table, entry->row);

    if (!keeps_words && !has_no_rest) {
        entry->row = without_struck(&job->table, entry->row);
    }
    if (takes_other_reading) {
        return;
    }
    import_asked_follow(asked);
    if (asked->answer == IMPORT_ANSWER_DROP && has_no_rest) {
        entry->status = IMPORT_ROW_STATUS_SKIPPED;
    }
}

bool import_formatting_needs_trial(const struct import_job *job)
{
    for (size_t i = 0; i < job->table.row_count; i++) {
        if (job->table.rows[i].unstruck != NULL) {
            return true;
        }
    }
    return false;
}

void import_formatting_ask(struct import_job *job,
                           const struct import_formatting *formatting)
{
    struct import_asked *hidden = find_answers(job, IMPORT_DOUBT_HIDDEN);
    struct import_asked *struck = find_answers(job, IMPORT_DOUBT_STRUCK);

    for (size_t i = 0; i < job->table.row_count && job->table.err == ASSAY_OK;
         i++) {
        struct import_entry *entry = &job->entries[i];

        entry->row = &job->table.rows[i];
        if (hidden != NULL && entry->row->is_hidden) {
            import_asked_follow(hidden++);
        }
        if (struck != NULL && entry->row->unstruck != NULL) {
            ask_struck(job, struck++,
                       formatting->is_trial ||
                           formatting->has_other_reading[i]);
        }
    }
}

void import_formatting_end_trial(struct import_job *job,
                                 struct import_formatting *formatting)
{
    struct fmt_table *table = &job->table;

    formatting->is_trial = false;
    formatting->has_other_reading =
        fmt_table_alloc(table, table->row_count, sizeof(bool));
    for (size_t i = 0; i < table->row_count && table->err == ASSAY_OK; i++) {
        formatting->has_other_reading[i] =
            job->entries[i].status == IMPORT_ROW_STATUS_HERE ||
            job->entries[i].status == IMPORT_ROW_STATUS_KEPT_OUT;
    }
    import_job_reset(job);
}

static const char *describe(struct fmt_table *table, const struct fmt_row *row)
{
    if (is_cancelled(table, row)) {
        return "The whole claim or rating is struck out.";
    }
    for (enum fmt_field field = 0; field < FMT_FIELD_COUNT; field++) {
        const char *cell = fmt_table_cell(table, row, field);

        if (strcmp(cell, row->unstruck[field]) != 0) {
            const struct assay_bytes shown =
                import_cells_shorten(table, assay_bytes_of(cell), SHOWN_MAX);

            return fmt_table_say(
                table, "With its struck-out words, a cell reads \"%.*s\".",
                (int)shown.len, (const char *)shown.data);
        }
    }
    return NULL;
}

void import_formatting_note(struct import_job *job, struct import_entry *entry)
{
    const struct fmt_row *row = &job->table.rows[entry - job->entries];

    if (row->unstruck == NULL) {
        return;
    }
    if (entry->status == IMPORT_ROW_STATUS_WAITING) {
        entry->remark = describe(&job->table, row);
    } else if (entry->status == IMPORT_ROW_STATUS_HERE && entry->row == row) {
        import_entry_note(
            entry, "The check is here with its struck-out words. To change "
                   "that, delete them from the row, or withdraw the check.");
    }
}
