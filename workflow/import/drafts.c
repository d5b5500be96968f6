/* SPDX-License-Identifier: Apache-2.0 */
#include "drafts.h"

#include "cells.h"
#include "formats/text/characters.h"
#include "protocol/reading/ascii.h"

#define MARK_LEN_MAX 40
/* With more unknown values, a column is hardly about publishing. */
#define UNKNOWN_VALUES_MAX 3

struct finder {
    struct import_job *job;
    const struct import_words *words;
    size_t column;    /* Of the status, from 1; or 0. */
    bool is_left_out; /* By a map from before, which knew no status. */
    bool has_finished;
    bool needs_proof; /* Only a status that is known as finished passes. */
};

static struct assay_bytes status_of(const struct finder *finder,
                                    const struct fmt_row *row)
{
    return fmt_chars_trimmed(
        assay_bytes_of(finder->column > 0 && finder->column <= row->count
                           ? row->cells[finder->column - 1]
                           : ""));
}

static bool is_finished(const struct finder *finder, struct assay_bytes status)
{
    return import_words_occur(finder->words, IMPORT_WORDS_FINISHED, status) &&
           !import_words_occur(finder->words, IMPORT_WORDS_UNFINISHED, status);
}

static void survey(struct finder *finder)
{
    const struct fmt_table *table = &finder->job->table;
    const struct fmt_map *map = &finder->job->map;
    struct fmt_dictionary seen = {.entries = NULL};
    size_t count = 0;

    for (size_t i = 0;
         finder->column == 0 && map->is_from_before && i < table->header.count;
         i++) {
        finder->is_left_out =
            fmt_map_usual_field(map, table->header.cells[i]) ==
            FMT_FIELD_STATUS;
        finder->column = finder->is_left_out ? i + 1 : 0;
    }
    for (size_t i = 0; i < table->row_count && !finder->needs_proof; i++) {
        const struct assay_bytes status = status_of(finder, &table->rows[i]);

        finder->needs_proof = is_finished(finder, status);
        if (status.len > 0 && fmt_dictionary_find(&seen, status) == 0) {
            fmt_dictionary_put(&seen, status, ++count);
        }
    }
    finder->has_finished = finder->needs_proof;
    finder->needs_proof |= count > 1 && count <= UNKNOWN_VALUES_MAX;
    finder->needs_proof &= !finder->is_left_out;
    fmt_dictionary_clear(&seen);
}

/* Each mark has its own question, so that an answer never covers a new one. */
static void ask(struct import_job *job, struct assay_bytes mark,
                const char *column, struct import_entry *entry)
{
    struct fmt_table *table = &job->table;

    mark.len = assay_ascii_until(mark, 0, "=\"\r\n");
    mark = fmt_chars_trimmed(import_cells_shorten(table, mark, MARK_LEN_MAX));
    const char *name =
        mark.len > 0 ? fmt_table_keep(table, mark) : FMT_MAP_NO_WORD;
    if (import_questions_before(job, IMPORT_DOUBT_STATUS, name) >=
        IMPORT_STATUSES_MAX) {
        import_entry_refuse(entry, "The file has too many different statuses. "
                                   "Use one word for all published checks.");
        return;
    }
    (void)import_question_ask(
        job, import_question_get(job, IMPORT_DOUBT_STATUS, name, column),
        entry);
}

static bool says_withdrawn(const struct finder *finder, struct assay_bytes text)
{
    return !finder->is_left_out &&
           import_words_occur(finder->words, IMPORT_WORDS_WITHDRAWN, text);
}

/* In a column such as "Draft", yes is the mark. */
static void doubt_status(const struct finder *finder,
                         struct import_entry *entry)
{
    struct fmt_table *table = &finder->job->table;
    const struct assay_bytes status = status_of(finder, entry->row);
    const char *name =
        finder->is_left_out
            ? table->header.cells[finder->column - 1]
            : fmt_table_name(table, entry->row, FMT_FIELD_STATUS);
    const bool is_tick = fmt_dictionary_is_among("yes|no|true|false", status);
    const bool is_reversed = import_words_occur(
        finder->words, IMPORT_WORDS_DRAFTS, assay_bytes_of(name));
    bool is_draft =
        import_words_occur(finder->words, IMPORT_WORDS_UNFINISHED, status);

    if (is_tick || (is_reversed && status.len == 0)) {
        is_draft = is_finished(finder, status) == is_reversed;
    } else if (finder->needs_proof && entry->row->names != NULL) {
        is_draft = name[0] != '\0' && !is_finished(finder, status);
    }
    if (is_draft || says_withdrawn(finder, status)) {
        ask(finder->job,
            is_tick ? assay_bytes_of(fmt_table_say(table, "%s: %.*s", name,
                                                   (int)status.len,
                                                   (const char *)status.data))
                    : status,
            finder->is_left_out ? name : NULL, entry);
        const enum import_answer answer =
            import_answer_for(entry, IMPORT_DOUBT_STATUS);

        /* A word that Assay doesn't know may mean "published". */
        entry->is_withdrawn |=
            status.len > 0 && answer != IMPORT_ANSWER_IMPORT &&
            (is_tick || finder->has_finished || answer == IMPORT_ANSWER_SKIP ||
             import_words_occur(finder->words, IMPORT_WORDS_UNFINISHED,
                                status));
    }
}

static void doubt_rating(struct import_job *job, struct import_entry *entry)
{
    const struct assay_bytes word = entry->check.texts[FMT_CHECK_WORD];

    if (entry->check.rating != 0 && word.len > 1 &&
        assay_ascii_until(word, 0, "?") < word.len &&
        entry->rating_phrase.len == word.len) {
        ask(job, word, fmt_table_name(&job->table, entry->row, FMT_FIELD_WORD),
            entry);
    }
}

/* "[Draft] The ferry is free", "The ferry is free (do not publish)" */
static void doubt_claim(const struct finder *finder, struct import_entry *entry)
{
    const struct assay_bytes claim = entry->check.texts[FMT_CHECK_CLAIM];
    const size_t sign = assay_ascii_until(claim, 0, "[(");
    const size_t begin = sign + (sign < claim.len);
    const struct assay_bytes mark =
        assay_ascii_slice(claim, begin, assay_ascii_until(claim, begin, "])"));

    if (mark.len > 0 &&
        import_words_have(finder->words, IMPORT_WORDS_DRAFTS, mark)) {
        ask(finder->job, mark, NULL, entry);
    }
}

/* Of "2024/drafts.csv" or of a.xlsx, sheet "Drafts", the last name counts. */
static void doubt_file(const struct finder *finder, struct import_entry *entry)
{
    const struct import_job *job = finder->job;

    if (job->table.file_count < 2 || entry->row->names == NULL) {
        return;
    }
    struct assay_bytes name =
        assay_bytes_of(job->table.files[entry->row->file].name);
    for (size_t end = assay_ascii_until(name, 0, "/\""); end + 1 < name.len;
         end = assay_ascii_until(name, 0, "/\"")) {
        name = assay_ascii_slice(name, end + 1, name.len);
    }
    if (import_words_occur(finder->words, IMPORT_WORDS_DRAFTS, name)) {
        ask(finder->job, name, NULL, entry);
    }
}

void import_drafts_doubt(struct import_job *job,
                         const struct import_words *words)
{
    struct finder finder = {.job = job,
                            .words = words,
                            .column = job->table.columns[FMT_FIELD_STATUS]};

    survey(&finder);
    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        struct import_entry *entry = &job->entries[i];

        entry->is_withdrawn =
            import_words_have(words, IMPORT_WORDS_WITHDRAWN,
                              entry->check.texts[FMT_CHECK_WORD]) ||
            says_withdrawn(&finder, status_of(&finder, entry->row));
        if (entry->status == IMPORT_ROW_STATUS_NEW &&
            !import_cells_are_exact(job, entry)) {
            doubt_status(&finder, entry);
            doubt_rating(job, entry);
            doubt_claim(&finder, entry);
            doubt_file(&finder, entry);
        }
    }
}
