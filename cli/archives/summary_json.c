/* SPDX-License-Identifier: Apache-2.0 */
#include "summary.h"

#include "../capture/visit.h"
#include "../report.h"
#include "protocol/reading/ascii.h"
#include "question_texts.h"
#include "workflow/import/articles.h"
#include "workflow/import/cells.h"
#include "workflow/import/reasons.h"
#include "workflow/import/waits.h"

/* Bytes of a cell or a rationale that are enough to know it by. */
#define EXCERPT_MAX 300
#define EXAMPLE_ROWS 100
/* Of one question. A node takes a plan of at most 16 MiB. */
#define ASKED_ROWS_MAX 2000
/* Bytes that the rows of a plan share for the values of one changed field. */
#define CHANGES_SIZE ((size_t)1 << 20)

static const char *const status_names[IMPORT_ROW_STATUS_COUNT] = {
    "new",      "changed", "unchanged", "repeated",
    "kept_out", "skipped", "refused",   "waiting"};

/* No row is shown that may have removed words. */
static struct assay_bytes example_of(struct import_job *job, size_t column)
{
    struct fmt_table *table = &job->table;

    for (size_t i = 0; i < table->row_count && i < EXAMPLE_ROWS; i++) {
        const struct fmt_row *row = &table->rows[i];
        const struct import_entry *entry =
            job->entries != NULL ? &job->entries[i] : NULL;

        if (entry != NULL &&
            (entry->hides_page || entry->obstacle != IMPORT_NO_OBSTACLE ||
             entry->status == IMPORT_ROW_STATUS_KEPT_OUT ||
             (entry->pair != NULL && entry->pair->removal != 0))) {
            continue;
        }
        if (column < row->count && row->cells[column][0] != '\0') {
            return import_cells_shorten(
                table, assay_bytes_of(row->cells[column]), EXCERPT_MAX);
        }
    }
    return ASSAY_BYTES_NONE;
}

static json_t *columns_of(struct fmt_doc *doc, struct import_job *job)
{
    const struct fmt_table *table = &job->table;
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; table->separator != 0 && i < table->header.count; i++) {
        json_t *column = fmt_doc_object(doc);

        fmt_doc_put_text(doc, column, "name",
                         assay_bytes_of(table->header.cells[i]));
        fmt_doc_put_word(doc, column, "field", import_tally_field(table, i));
        fmt_doc_put_text(doc, column, "example", example_of(job, i));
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

static json_t *remarks_of(struct fmt_doc *doc, struct import_job *job)
{
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; job->entries != NULL && i < job->table.row_count; i++) {
        const struct import_entry *entry = &job->entries[i];

        if (entry->remark != NULL) {
            json_t *remark = fmt_doc_object(doc);

            fmt_doc_put_number(doc, remark, "row", entry->row->number);
            fmt_doc_put_word(doc, remark, "outcome",
                             status_names[entry->status]);
            fmt_doc_put_text(doc, remark, "text",
                             assay_bytes_of(entry->remark));
            fmt_doc_put_word(doc, remark, "place",
                             import_entry_place(job, entry));
            fmt_doc_add(doc, list, remark);
        }
    }
    return list;
}

static json_t *links_of(struct fmt_doc *doc, const struct import_job *job,
                        const struct import_entry *entry)
{
    json_t *list = fmt_doc_list(doc);
    struct assay_bytes rest = assay_bytes_of(entry->row->links);

    while (job->inputs[entry->row->file].saved != NULL && !entry->hides_page &&
           !entry->is_concealed &&
           !import_entry_is(entry, IMPORT_DIFFERENCE_MOVED) && rest.len > 0) {
        const struct assay_bytes url = assay_ascii_line(&rest);
        json_t *link = fmt_doc_object(doc);

        fmt_doc_put_text(doc, link, "url", url);
        fmt_doc_put_bool(doc, link, "is_taken",
                         import_article_takes_link(job, url));
        fmt_doc_add(doc, list, link);
    }
    return list;
}

static json_t *finding_of(struct fmt_doc *doc,
                          const struct import_earlier *finding)
{
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_text(doc, object, "claim", finding->claim);
    fmt_doc_put_word(doc, object, "rating",
                     finding->rating != 0 ? assay_rating_name(finding->rating)
                                          : NULL);
    fmt_doc_put_text(doc, object, "word",
                     finding->word.len > 0 ? finding->word : ASSAY_BYTES_NONE);
    return object;
}

static void put_difference(struct fmt_doc *doc, json_t *check,
                           const struct import_job *job,
                           const struct import_entry *entry)
{
    const struct import_difference *difference = &entry->difference;
    const char *obstacle = import_entry_is_written(entry)
                               ? NULL
                               : import_obstacle_name(entry->obstacle);
    json_t *removed = fmt_doc_list(doc);

    for (const struct import_loss *loss = difference->losses; loss != NULL;
         loss = loss->next) {
        json_t *part = fmt_doc_object(doc);

        fmt_doc_put_word(doc, part, "part", loss->part);
        fmt_doc_put_text(doc, part, "text", loss->text);
        fmt_doc_add(doc, removed, part);
    }
    fmt_doc_put_word(doc, check, "page",
                     job->is_site && !entry->hides_page
                         ? job->table.files[entry->row->file].name
                         : NULL);
    fmt_doc_put_word(doc, check, "difference",
                     import_entry_difference(job, entry));
    fmt_doc_put_word(doc, check, "obstacle", obstacle);
    fmt_doc_put_word(doc, check, "why",
                     obstacle != NULL ? entry->remark : NULL);
    fmt_doc_put_text(doc, check, "named_url", difference->named_url);
    fmt_doc_put_text(doc, check, "earlier_url", difference->earlier_url);
    fmt_doc_put_text(doc, check, "note", difference->note);
    fmt_doc_put(doc, check, "is_update", json_boolean(difference->is_update));
    fmt_doc_put(doc, check, "removed", removed);
}

/* In a large plan, long values are cut so that the node takes it. */
static json_t *changes_of(struct fmt_doc *doc, struct import_job *job,
                          const struct import_entry *entry)
{
    const struct import_earlier *earlier = entry->earlier;
    const size_t count = job->counts[IMPORT_ROW_STATUS_CHANGED] +
                         job->counts[IMPORT_ROW_STATUS_WAITING] + 1;
    const size_t len_max = EXCERPT_MAX + CHANGES_SIZE / count;
    const struct assay_bytes *values =
        earlier != NULL && earlier->values != NULL && !entry->is_concealed
            ? import_preview_values(job, &entry->check)
            : NULL;
    json_t *list = fmt_doc_list(doc);

    for (enum fmt_field i = 0; values != NULL && i < FMT_FIELD_COUNT; i++) {
        const struct assay_bytes old = earlier->values[i];
        const struct assay_bytes now =
            i == FMT_FIELD_SOURCES ? earlier->new_sources : values[i];

        /* A row that waits doesn't have the fields that it would inherit. */
        if (!assay_bytes_equal(old, now) &&
            (now.len > 0 || import_entry_is_written(entry))) {
            json_t *change = fmt_doc_object(doc);

            fmt_doc_put_word(doc, change, "field", fmt_field_name(i));
            fmt_doc_put_text(doc, change, "old",
                             import_cells_shorten(&job->table, old, len_max));
            fmt_doc_put_text(doc, change, "new",
                             import_cells_shorten(&job->table, now, len_max));
            fmt_doc_add(doc, list, change);
        }
    }
    return list;
}

static json_t *check_of(struct fmt_doc *doc, struct import_job *job,
                        const struct import_entry *entry)
{
    const struct assay_bytes *texts = entry->check.texts;
    json_t *check = finding_of(
        doc, &(struct import_earlier){.claim = texts[FMT_CHECK_CLAIM],
                                      .word = texts[FMT_CHECK_WORD],
                                      .rating = entry->check.rating});

    fmt_doc_put_word(doc, check, "place", import_entry_place(job, entry));
    fmt_doc_put_word(doc, check, "outcome", status_names[entry->status]);
    fmt_doc_put_bool(doc, check, "is_verdict", entry->check.is_verdict);
    fmt_doc_put_bool(doc, check, "is_unmarked", entry->row->is_bare);
    fmt_doc_put_text(doc, check, "speaker", texts[FMT_CHECK_SPEAKER]);
    fmt_doc_put_text(doc, check, "said", texts[FMT_CHECK_SAID]);
    fmt_doc_put_text(doc, check, "desk", texts[FMT_CHECK_DESK]);
    fmt_doc_put_text(doc, check, "url", texts[FMT_CHECK_URL]);
    fmt_doc_put_text(doc, check, "published", texts[FMT_CHECK_PUBLISHED]);
    fmt_doc_put_text(doc, check, "rationale",
                     import_cells_shorten(
                         &job->table, import_reasons_words(job, &entry->check),
                         EXCERPT_MAX));
    fmt_doc_put(doc, check, "links", links_of(doc, job, entry));
    fmt_doc_put_number(doc, check, "omitted_links",
                       entry->row->omitted_link_count);
    fmt_doc_put(doc, check, "earlier",
                entry->earlier != NULL ? finding_of(doc, entry->earlier)
                                       : json_null());
    fmt_doc_put(doc, check, "changes", changes_of(doc, job, entry));
    put_difference(doc, check, job, entry);
    return check;
}

static json_t *checks_of(struct fmt_doc *doc, struct import_job *job,
                         const struct import_entry *const *entries,
                         size_t count)
{
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < count; i++) {
        fmt_doc_add(doc, list, check_of(doc, job, entries[i]));
    }
    return list;
}

static const char *answer_or_null(enum import_answer answer)
{
    return answer != IMPORT_ANSWER_OPEN ? import_answer_name(answer) : NULL;
}

static size_t count_rows(const struct import_question *question)
{
    size_t count = 0;

    for (const struct import_asked *asked = question->rows; asked != NULL;
         asked = asked->next) {
        count++;
    }
    return question->codes != NULL ? count : 0;
}

/* If there are too many, answered rows give way to open ones. */
static void put_rows(struct fmt_doc *doc, json_t *object,
                     struct import_job *job,
                     const struct import_question *question)
{
    const size_t count = count_rows(question);
    const bool takes_answered =
        count <= ASKED_ROWS_MAX || !import_question_is_open(question);
    json_t *examples = fmt_doc_list(doc);
    json_t *rows = fmt_doc_list(doc);

    for (const struct import_asked *asked = question->rows; asked != NULL;
         asked = asked->next) {
        if (asked->answer == question->answer &&
            json_array_size(examples) < IMPORT_EXAMPLES_MAX) {
            fmt_doc_add(doc, examples, check_of(doc, job, asked->entry));
        }
        if (count > 0 && json_array_size(rows) < ASKED_ROWS_MAX &&
            (takes_answered || asked->answer == IMPORT_ANSWER_OPEN)) {
            json_t *row = fmt_doc_object(doc);

            fmt_doc_put_word(doc, row, "key", import_asked_key(job, asked));
            fmt_doc_put_word(doc, row, "answer", answer_or_null(asked->answer));
            fmt_doc_put_bool(doc, row, "is_standing",
                             asked->standing != IMPORT_STANDING_NONE);
            fmt_doc_put(doc, row, "check", check_of(doc, job, asked->entry));
            fmt_doc_add(doc, rows, row);
        }
    }
    fmt_doc_put(doc, object, "checks", examples);
    const size_t omitted = count - json_array_size(rows);
    fmt_doc_put(doc, object, "rows", rows);
    fmt_doc_put_number(doc, object, "omitted_rows", omitted);
}

static json_t *question_of(struct fmt_doc *doc, struct import_job *job,
                           const struct import_question *question)
{
    json_t *object = fmt_doc_object(doc);
    json_t *answers = fmt_doc_list(doc);

    for (enum import_answer answer = 0; answer < IMPORT_ANSWER_COUNT;
         answer++) {
        if (import_question_offers(question, answer)) {
            fmt_doc_add_text(doc, answers,
                             assay_bytes_of(import_answer_name(answer)));
        }
    }
    fmt_doc_put_word(doc, object, "key", question->key);
    fmt_doc_put_word(doc, object, "doubt", import_doubt_name(question->doubt));
    fmt_doc_put_word(doc, object, "subject", question->subject);
    fmt_doc_put_word(doc, object, "speaker_column", question->speaker_column);
    fmt_doc_put_word(doc, object, "text", cli_question_text(job, question));
    fmt_doc_put(doc, object, "answers", answers);
    fmt_doc_put_word(doc, object, "answer", answer_or_null(question->answer));
    fmt_doc_put_number(doc, object, "count", question->count);
    put_rows(doc, object, job, question);
    fmt_doc_put_bool(doc, object, "takes_always",
                     import_doubt_takes_always(question->doubt));
    return object;
}

static void put_questions(struct fmt_doc *doc, json_t *top,
                          struct import_job *job)
{
    json_t *asked = fmt_doc_list(doc);

    for (size_t i = 0; i < job->question_count; i++) {
        const struct import_question *question = &job->questions[i];

        if (question->count > 0 &&
            question->standing != IMPORT_STANDING_IMPLIED) {
            fmt_doc_add(doc, asked, question_of(doc, job, question));
        }
    }
    fmt_doc_put(doc, top, "questions", asked);
    fmt_doc_put(doc, top, "unconfirmed", fmt_doc_list(doc));
}

static json_t *files_of(struct fmt_doc *doc, struct import_job *job)
{
    const struct fmt_table *table = &job->table;
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < table->file_count; i++) {
        json_t *file = fmt_doc_object(doc);

        fmt_doc_put_word(doc, file, "name",
                         cli_inputs_hide_page(job, i) ? IMPORT_HIDDEN_PAGE
                                                      : table->files[i].name);
        fmt_doc_put_number(doc, file, "rows", table->files[i].row_count);
        fmt_doc_put_word(doc, file, "problem", table->files[i].problem);
        fmt_doc_add(doc, list, file);
    }
    return list;
}

static void put_preview(struct fmt_doc *doc, json_t *top,
                        const struct cli_import *import)
{
    const struct import_preview *preview = &import->preview;
    json_t *speakers = fmt_doc_list(doc);

    for (size_t i = 0; i < preview->speaker_count; i++) {
        json_t *speaker = fmt_doc_object(doc);

        fmt_doc_put_text(doc, speaker, "name", preview->speakers[i].name);
        fmt_doc_put_number(doc, speaker, "count", preview->speakers[i].count);
        fmt_doc_add(doc, speakers, speaker);
    }
    fmt_doc_put(
        doc, top, "checks",
        checks_of(doc, import->job, preview->checks, preview->check_count));
    fmt_doc_put(doc, top, "speakers", speakers);
    fmt_doc_put_text(doc, top, "date_cell", preview->date_cell);
    fmt_doc_put_text(doc, top, "date", preview->date);
    fmt_doc_put_hash(doc, top, "digest", preview->digest);
}

enum cli_exit cli_summary_json(const struct cli_import *import)
{
    struct import_job *job = import->job;
    struct fmt_doc doc = {.has_failed = false};
    json_t *top = fmt_doc_begin(&doc, "assay-import/1");

    fmt_doc_put_word(&doc, top, "file_format", job->table.format);
    fmt_doc_put_id(&doc, top, "import", ASSAY_ID_RECORD,
                   import->is_written ? import->id.hash : NULL);
    fmt_doc_put_bool(&doc, top, "is_waiting", import->waits);
    fmt_doc_put_number(&doc, top, "rows", job->table.row_count);
    for (size_t status = 0; status < IMPORT_ROW_STATUS_COUNT; status++) {
        fmt_doc_put_number(&doc, top, status_names[status],
                           job->counts[status]);
    }
    fmt_doc_put_number(&doc, top, "verdicts", job->verdict_count);
    fmt_doc_put(&doc, top, "columns", columns_of(&doc, job));
    fmt_doc_put(&doc, top, "words", words_of(&doc, &import->tally));
    fmt_doc_put(&doc, top, "remarks", remarks_of(&doc, job));
    fmt_doc_put_word(&doc, top, "refused_file", import->refused_path);
    fmt_doc_put_word(&doc, top, "lacks", cli_import_lacks(import));
    fmt_doc_put_word(&doc, top, "encoding_sample", import->inputs.sample);
    fmt_doc_put(&doc, top, "files", files_of(&doc, job));
    put_questions(&doc, top, job);
    put_preview(&doc, top, import);
    fmt_doc_put_null(&doc, top, "website");
    enum assay_err err =
        import->inputs.site != NULL
            ? cli_visit_put_status(&doc, top, import->inputs.site)
            : ASSAY_OK;
    doc.has_failed |= err != ASSAY_OK;
    const enum assay_err written = fmt_doc_write(&doc, top, stdout);
    err = err != ASSAY_OK ? err : written;
    return err == ASSAY_OK ? CLI_DONE : cli_report_err("the output", err, NULL);
}
