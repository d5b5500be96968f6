/* SPDX-License-Identifier: Apache-2.0 */
#include "summary.h"

#include "../report.h"
#include "formats/text/json_writer.h"

static const char *const status_names[IMPORT_ROW_STATUS_COUNT] = {
    "new",      "changed", "unchanged", "repeated",
    "kept_out", "skipped", "refused"};

static json_t *columns_of(struct fmt_doc *doc, const struct fmt_table *table)
{
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; table->separator != 0 && i < table->header.count; i++) {
        json_t *column = fmt_doc_object(doc);

        fmt_doc_put_text(doc, column, "name",
                         assay_bytes_of(table->header.cells[i]));
        fmt_doc_put_word(doc, column, "field", import_tally_field(table, i));
        fmt_doc_add(doc, list, column);
    }
    return list;
}

static json_t *words_of(struct fmt_doc *doc, const struct import_tally *tally)
{
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < tally->count; i++) {
        json_t *word = fmt_doc_object(doc);

        fmt_doc_put_text(doc, word, "word", tally->words[i].word);
        fmt_doc_put_word(doc, word, "rating", tally->words[i].meaning);
        fmt_doc_put_number(doc, word, "count", tally->words[i].count);
        fmt_doc_add(doc, list, word);
    }
    return list;
}

static json_t *remarks_of(struct fmt_doc *doc, const struct import_job *job)
{
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < job->table.row_count; i++) {
        const struct import_entry *entry = &job->entries[i];

        if (entry->remark != NULL) {
            json_t *remark = fmt_doc_object(doc);

            fmt_doc_put_number(doc, remark, "row", entry->row->number);
            fmt_doc_put_word(doc, remark, "outcome",
                             status_names[entry->status]);
            fmt_doc_put_text(doc, remark, "text",
                             assay_bytes_of(entry->remark));
            fmt_doc_add(doc, list, remark);
        }
    }
    return list;
}

enum cli_exit cli_summary_json(const struct cli_summary *summary)
{
    const struct import_job *job = summary->job;
    struct fmt_doc doc = {.has_failed = false};
    json_t *top = fmt_doc_begin(&doc, "assay-import/1");

    fmt_doc_put_word(&doc, top, "file_format", job->table.format);
    fmt_doc_put_id(&doc, top, "import", ASSAY_ID_RECORD,
                   summary->import != NULL ? summary->import->hash : NULL);
    fmt_doc_put_bool(&doc, top, "is_waiting", summary->waits);
    fmt_doc_put_number(&doc, top, "rows", job->table.row_count);
    for (size_t status = 0; status < IMPORT_ROW_STATUS_COUNT; status++) {
        fmt_doc_put_number(&doc, top, status_names[status],
                           job->counts[status]);
    }
    fmt_doc_put_number(&doc, top, "verdicts", job->verdict_count);
    fmt_doc_put(&doc, top, "columns", columns_of(&doc, &job->table));
    fmt_doc_put(&doc, top, "words", words_of(&doc, &summary->tally));
    fmt_doc_put(&doc, top, "remarks", remarks_of(&doc, job));
    fmt_doc_put_text(&doc, top, "refused_file",
                     assay_bytes_of(summary->refused_path));
    enum assay_err err = fmt_doc_write(&doc, top, stdout);
    return err == ASSAY_OK ? CLI_DONE : cli_report_err("the output", err, NULL);
}
