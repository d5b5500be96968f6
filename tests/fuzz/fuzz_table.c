/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fuzz_table.c - files of fact checks from anyone: a refusal has a reason, a
 * row that is let through fits into records, and cells survive being written as
 * CSV.
 */
#include "formats/tables/csv.h"
#include "formats/tables/detect_format.h"
#include "formats/tables/workbook_rows.h"
#include "formats/workbook/transfer.h"
#include "protocol/check.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "workflow/import/duplicate_rows.h"
#include "workflow/import/entries.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len);

static void check_text(struct assay_bytes text, size_t len_max)
{
    ASSAY_CHECK((text.data == NULL) == (text.len == 0));
    ASSAY_CHECK(text.len <= len_max &&
                assay_text_check(text, NULL) == ASSAY_OK);
}

static void check_form(struct assay_bytes text,
                       bool (*is_right)(struct assay_bytes))
{
    ASSAY_CHECK(text.data == NULL || is_right(text));
}

static void check_values(const struct fmt_check *check)
{
    const struct assay_bytes *texts = check->texts;

    ASSAY_CHECK(texts[FMT_CHECK_CLAIM].len > 0);
    check_text(texts[FMT_CHECK_CLAIM], ASSAY_TEXT_MAX);
    check_text(texts[FMT_CHECK_RATIONALE], ASSAY_TEXT_MAX);
    check_text(texts[FMT_CHECK_SPEAKER], ASSAY_NAME_MAX);
    check_text(texts[FMT_CHECK_DESK], ASSAY_NAME_MAX);
    check_text(texts[FMT_CHECK_WORD], ASSAY_NAME_MAX);
    check_form(texts[FMT_CHECK_URL], assay_text_is_url);
    check_form(texts[FMT_CHECK_SAID], assay_text_is_date);
    check_form(texts[FMT_CHECK_PUBLISHED], assay_text_is_date);
    check_form(texts[FMT_CHECK_LANG], assay_text_is_lang);
    check_form(texts[FMT_CHECK_CLAIM_LANG], assay_text_is_lang);
    for (size_t i = 0; i < check->topics.count; i++) {
        check_text(check->topics.items[i], ASSAY_NAME_MAX);
    }
    for (size_t i = 0; i < check->appearances.count; i++) {
        ASSAY_CHECK(assay_text_is_url(check->appearances.items[i]));
    }
    for (size_t i = 0; i < check->source_count; i++) {
        ASSAY_CHECK(assay_text_is_url(check->sources[i].url));
        check_text(check->sources[i].note, ASSAY_TEXT_MAX);
    }
}

/* Only the last letter of a percent-escape may come back as a capital. */
static void check_is_same(struct assay_bytes read, struct assay_bytes cell)
{
    ASSAY_CHECK(read.len == cell.len);
    for (size_t i = 0; i < cell.len; i++) {
        ASSAY_CHECK(read.data[i] == cell.data[i] ||
                    (i >= 2 && cell.data[i - 2] == '%' &&
                     read.data[i] - 'A' == cell.data[i] - 'a'));
    }
}

static void check_round_trip(struct fmt_table *table, struct assay_bytes cell)
{
    struct fmt_csv csv = {
        .table = table, .separator = ',', .number = 1, .is_ours = true};
    struct assay_buffer out = {0};
    struct fmt_row row;

    fmt_csv_put(&out, cell, '\n');
    csv.text = assay_buffer_bytes(&out);
    const bool is_read = fmt_csv_next(&csv, &row);
    ASSAY_CHECK(is_read && row.count == 1 && row.problem == NULL);
    check_is_same(assay_bytes_of(row.cells[0]), cell);
    fmt_csv_clear(&csv);
    assay_buffer_clear(&out);
}

/* All jobs borrow one map, which takes longer to make than an input to read. */
static struct import_job *new_job(void)
{
    static struct fmt_map map;
    struct import_job *job = calloc(1, sizeof(*job));

    ASSAY_CHECK(job != NULL);
    if (map.usual_words.entries == NULL) {
        fmt_map_init(&map);
    }
    job->map = map;
    fmt_table_init(&job->table);
    return job;
}

static void check_page(struct assay_bytes page)
{
    struct fmt_table table;

    fmt_table_init(&table);
    fmt_table_add_page(&table, "https://a.example/b/c", page, NULL);
    ASSAY_CHECK(table.err == ASSAY_OK && table.file_count == 1);
    ASSAY_CHECK((table.row_count == 0) == (table.files[0].problem != NULL));
    for (size_t i = 0; i < table.row_count; i++) {
        for (struct assay_bytes links = assay_bytes_of(table.rows[i].links);
             links.len > 0;) {
            ASSAY_CHECK(assay_text_is_url(assay_ascii_line(&links)));
        }
    }
    fmt_table_clear(&table);
}

/* Both ends of the sandbox, in the process that the fuzzer watches. */
static enum assay_err read_by_transfer(struct assay_bytes bytes,
                                       fmt_workbook_sheet_fn take,
                                       void *context, struct fmt_remark *remark)
{
    struct assay_buffer sent = {0};
    enum assay_err err = fmt_workbook_transfer_write(bytes, &sent);

    if (err == ASSAY_OK) {
        err = fmt_workbook_transfer_read(assay_buffer_bytes(&sent), take,
                                         context, remark);
    }
    assay_buffer_clear(&sent);
    return err;
}

/* The child that reads a workbook may print anything. */
static void check_child_output(struct assay_bytes bytes,
                               const struct fmt_map *map)
{
    struct fmt_table table;

    fmt_table_init(&table);
    fmt_workbook_rows(&table, bytes, map, fmt_workbook_transfer_read);
    ASSAY_CHECK(table.err == ASSAY_OK || table.err == ASSAY_E_MALFORMED ||
                table.err == ASSAY_E_TRUNCATED);
    fmt_table_clear(&table);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len)
{
    const struct assay_bytes bytes = {data, data_len};
    const struct assay_profile profile = {
        .url = assay_bytes_of("https://a.example/")};
    struct import_job *job = new_job();
    struct fmt_table *table = &job->table;

    check_child_output(bytes, &job->map);
    if (fmt_workbook_begins(bytes)) {
        fmt_workbook_rows(table, bytes, &job->map, read_by_transfer);
    } else {
        fmt_table_read(table, bytes, NULL, &job->map);
    }
    job->inputs =
        fmt_table_alloc(table, table->file_count + 1, sizeof(*job->inputs));
    /* Piped sheets need no ledger, and the fuzzer has none. */
    for (size_t i = 0; job->inputs != NULL && i <= table->file_count; i++) {
        job->inputs[i].is_piped = true;
    }
    import_entries_make(job, &profile,
                        &(struct import_formatting){.is_trial = true});
    import_duplicates_settle(job);
    ASSAY_CHECK(table->err == ASSAY_OK || (table->err == ASSAY_E_MALFORMED &&
                                           table->remark.words[0] != '\0'));
    for (size_t i = 0; table->err == ASSAY_OK && i < table->row_count; i++) {
        struct import_entry *entry = &job->entries[i];

        import_entries_check(job, entry);
        if (entry->status == IMPORT_ROW_STATUS_REFUSED) {
            ASSAY_CHECK(entry->remark != NULL);
        } else {
            check_values(&entry->check);
            check_round_trip(table, entry->check.texts[FMT_CHECK_CLAIM]);
        }
    }
    if (data_len > 0 && data[0] == '<') {
        check_page(bytes);
    }
    job->map = (struct fmt_map){.is_own = false};
    import_job_free(job);
    return 0;
}
