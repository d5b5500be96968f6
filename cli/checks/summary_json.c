/* SPDX-License-Identifier: Apache-2.0 */
#include "summary.h"

#include "../report.h"
#include "web/json/doc.h"

static const char *const fate_names[CLI_FATE_COUNT] = {
    "new",      "changed", "unchanged", "repeated",
    "kept_out", "skipped", "refused"};

static json_t *columns_of(struct web_doc *doc, const struct cli_table *table)
{
    json_t *list = web_doc_list(doc);

    for (size_t i = 0; table->separator != 0 && i < table->header.count; i++) {
        json_t *column = web_doc_object(doc);

        web_doc_put_text(doc, column, "name",
                         assay_bytes_of(table->header.cells[i]));
        web_doc_put_word(doc, column, "field", cli_tally_field(table, i));
        web_doc_add(doc, list, column);
    }
    return list;
}

static json_t *words_of(struct web_doc *doc, const struct cli_tally *tally)
{
    json_t *list = web_doc_list(doc);

    for (size_t i = 0; i < tally->count; i++) {
        json_t *word = web_doc_object(doc);

        web_doc_put_text(doc, word, "word", tally->words[i].word);
        web_doc_put_word(doc, word, "rating", tally->words[i].meaning);
        web_doc_put_number(doc, word, "count", tally->words[i].count);
        web_doc_add(doc, list, word);
    }
    return list;
}

static json_t *remarks_of(struct web_doc *doc, const struct cli_job *job)
{
    json_t *list = web_doc_list(doc);

    for (size_t i = 0; i < job->table.row_count; i++) {
        const struct cli_entry *entry = &job->entries[i];

        if (entry->remark != NULL) {
            json_t *remark = web_doc_object(doc);

            web_doc_put_number(doc, remark, "row", entry->row->number);
            web_doc_put_word(doc, remark, "outcome", fate_names[entry->fate]);
            web_doc_put_text(doc, remark, "text",
                             assay_bytes_of(entry->remark));
            web_doc_add(doc, list, remark);
        }
    }
    return list;
}

enum cli_exit cli_summary_json(const struct cli_summary *summary)
{
    const struct cli_job *job = summary->job;
    struct web_doc doc = {.has_failed = false};
    json_t *top = web_doc_begin(&doc, "assay-import/1");

    web_doc_put_word(&doc, top, "file_format", job->table.format);
    web_doc_put_id(&doc, top, "import", ASSAY_ID_RECORD,
                   summary->import != NULL ? summary->import->hash : NULL);
    web_doc_put_bool(&doc, top, "is_waiting", summary->waits);
    web_doc_put_number(&doc, top, "rows", job->table.row_count);
    for (size_t fate = 0; fate < CLI_FATE_COUNT; fate++) {
        web_doc_put_number(&doc, top, fate_names[fate], job->counts[fate]);
    }
    web_doc_put_number(&doc, top, "verdicts", job->verdict_count);
    web_doc_put(&doc, top, "columns", columns_of(&doc, &job->table));
    web_doc_put(&doc, top, "words", words_of(&doc, &summary->tally));
    web_doc_put(&doc, top, "remarks", remarks_of(&doc, job));
    web_doc_put_text(&doc, top, "refused_file",
                     assay_bytes_of(summary->refused_path));
    enum assay_err err = web_doc_write(&doc, top, stdout);
    return err == ASSAY_OK ? CLI_DONE : cli_report_err("the output", err, NULL);
}
