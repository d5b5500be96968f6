/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fuzz_table.c - files of fact checks from anyone: a refusal has a reason, a
 * row that is let through fits into records, and cells survive being written as
 * CSV.
 */
#include "cli/checks/entries.h"
#include "cli/checks/repeats.h"
#include "cli/tables/csv.h"
#include "cli/tables/file.h"
#include "protocol/check.h"
#include "protocol/text.h"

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

static void check_values(const struct web_check *check)
{
    const struct assay_bytes *texts = check->texts;

    ASSAY_CHECK(texts[WEB_CHECK_CLAIM].len > 0);
    check_text(texts[WEB_CHECK_CLAIM], ASSAY_TEXT_MAX);
    check_text(texts[WEB_CHECK_RATIONALE], ASSAY_TEXT_MAX);
    check_text(texts[WEB_CHECK_SPEAKER], ASSAY_NAME_MAX);
    check_text(texts[WEB_CHECK_DESK], ASSAY_NAME_MAX);
    check_text(texts[WEB_CHECK_WORD], ASSAY_NAME_MAX);
    check_form(texts[WEB_CHECK_URL], assay_text_is_url);
    check_form(texts[WEB_CHECK_SAID], assay_text_is_date);
    check_form(texts[WEB_CHECK_PUBLISHED], assay_text_is_date);
    check_form(texts[WEB_CHECK_LANG], assay_text_is_lang);
    check_form(texts[WEB_CHECK_CLAIM_LANG], assay_text_is_lang);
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

static void check_round_trip(struct cli_table *table, struct assay_bytes cell)
{
    struct cli_csv csv = {.table = table, .separator = ','};
    struct assay_buffer out = {0};
    struct cli_row row;

    cli_csv_put(&out, cell, '\n');
    csv.text = assay_buffer_bytes(&out);
    const bool is_read = cli_csv_next(&csv, &row);
    ASSAY_CHECK(is_read && row.count == 1 && row.problem == NULL);
    ASSAY_CHECK(assay_bytes_equal(assay_bytes_of(row.cells[0]), cell));
    cli_csv_clear(&csv);
    assay_buffer_clear(&out);
}

/* All jobs borrow one map, which takes longer to make than an input to read. */
static struct cli_job *new_job(void)
{
    static struct cli_map map;
    struct cli_job *job = calloc(1, sizeof(*job));

    ASSAY_CHECK(job != NULL);
    if (map.usual_words.entries == NULL) {
        cli_map_init(&map);
    }
    job->map = map;
    cli_table_init(&job->table);
    return job;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len)
{
    const struct assay_profile profile = {
        .url = assay_bytes_of("https://a.example/")};
    struct cli_job *job = new_job();
    struct cli_table *table = &job->table;
    cli_table_read(table, (struct assay_bytes){data, data_len}, NULL,
                   &job->map);
    cli_entries_make(job, &profile);
    cli_repeats_settle(job);
    ASSAY_CHECK(table->err == ASSAY_OK || (table->err == ASSAY_E_MALFORMED &&
                                           table->remark.words[0] != '\0'));
    for (size_t i = 0; table->err == ASSAY_OK && i < table->row_count; i++) {
        struct cli_entry *entry = &job->entries[i];

        cli_entries_check(job, entry);
        if (entry->fate == CLI_FATE_REFUSED) {
            ASSAY_CHECK(entry->remark != NULL);
        } else {
            check_values(&entry->check);
            check_round_trip(table, entry->check.texts[WEB_CHECK_CLAIM]);
        }
    }
    job->map = (struct cli_map){.is_own = false};
    cli_job_free(job);
    return 0;
}
