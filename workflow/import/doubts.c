/* SPDX-License-Identifier: Apache-2.0 */
#include "doubts.h"

#include "cells.h"
#include "drafts.h"
#include "formats/text/display.h"
#include "headlines.h"
#include "own_checks.h"
#include "protocol/reading/ascii.h"
#include "rating_words.h"
#include "sheets.h"
#include "unread_columns.h"

#include <time.h>

/* It is tomorrow somewhere. */
#define DAY_S 86400

struct doubter {
    struct import_job *job;
    struct fmt_table *table;
    const struct import_words *words;
    /* The entries that may be in doubt. */
    struct import_entry **entries;
    size_t count;
};

static const char *name_of(const struct doubter *doubter,
                           const struct import_entry *entry,
                           enum fmt_field field)
{
    return fmt_table_name(doubter->table, entry->row, field);
}

static enum import_answer ask(const struct doubter *doubter,
                              enum import_doubt doubt, enum fmt_field field,
                              struct import_entry *entry)
{
    return import_question_ask(
        doubter->job,
        import_question_get(doubter->job, doubt, NULL,
                            name_of(doubter, entry, field)),
        entry);
}

static void doubt_columns(const struct doubter *doubter)
{
    for (size_t i = 0; i < doubter->count; i++) {
        if (doubter->entries[i]->row->is_guessed) {
            (void)ask(doubter, IMPORT_DOUBT_COLUMNS, FMT_FIELD_WORD,
                      doubter->entries[i]);
        }
    }
}

/* Whether a cell, or a part of a list or an address in it, is the name. */
static bool has_name(struct assay_bytes cell, const struct fmt_dictionary *name)
{
    for (size_t pos = 0; pos < cell.len;) {
        const size_t end = assay_ascii_until(cell, pos, ",;/&\n");

        if (fmt_dictionary_find(name, assay_ascii_slice(cell, pos, end)) != 0) {
            return true;
        }
        pos = end + 1;
    }
    return false;
}

static bool is_speaker_in_byline(const struct doubter *doubter,
                                 const bool *is_byline,
                                 const struct import_entry *entry)
{
    struct fmt_dictionary name = {.entries = NULL};
    bool is_found = false;

    fmt_dictionary_put(&name, entry->check.texts[FMT_CHECK_SPEAKER], 1);
    for (size_t i = 0;
         i < entry->row->count && i < doubter->table->header.count; i++) {
        is_found |= is_byline[i] &&
                    has_name(assay_bytes_of(entry->row->cells[i]), &name);
    }
    fmt_dictionary_clear(&name);
    return is_found;
}

/* Whether a column's name is a path to a part of the claim in markup. */
static bool is_of_claim_markup(struct assay_bytes name)
{
    return assay_ascii_contains(name, "creativework") ||
           assay_ascii_contains(name, "itemreviewed");
}

/* Scrapers and templates mix up the claim's author and the review's. */
static bool is_vague(const struct doubter *doubter,
                     const struct import_entry *entry)
{
    const struct assay_bytes name =
        assay_bytes_of(name_of(doubter, entry, FMT_FIELD_SPEAKER));

    return is_of_claim_markup(name) ||
           import_words_have(doubter->words, IMPORT_WORDS_VAGUE, name);
}

static bool is_written_as_byline(struct assay_bytes name)
{
    const size_t end = assay_ascii_until(name, 0, " ");

    return end < name.len &&
           fmt_dictionary_is_among("by|por|par|door|przez|oleh",
                                   assay_ascii_slice(name, 0, end));
}

struct speaker_counts {
    size_t named;
    size_t as_byline;
    size_t vague;    /* Under a name such as "Who". */
    size_t repeated; /* Of those. */
};

static struct speaker_counts count_speakers(const struct doubter *doubter,
                                            const bool *is_byline)
{
    struct fmt_dictionary seen = {.entries = NULL};
    struct speaker_counts counts = {.named = 0};

    for (size_t i = 0; i < doubter->count; i++) {
        const struct import_entry *entry = doubter->entries[i];
        const struct assay_bytes speaker =
            entry->check.texts[FMT_CHECK_SPEAKER];

        if (speaker.len == 0 ||
            import_words_occur(doubter->words, IMPORT_WORDS_ANONYMOUS,
                               speaker)) {
            continue;
        }
        counts.named++;
        counts.as_byline += is_written_as_byline(speaker) ||
                            is_speaker_in_byline(doubter, is_byline, entry);
        if (is_vague(doubter, entry)) {
            counts.vague++;
            counts.repeated += fmt_dictionary_find(&seen, speaker);
            fmt_dictionary_put(&seen, speaker, 1);
        }
    }
    fmt_dictionary_clear(&seen);
    return counts;
}

static void drop_speaker(struct import_entry *entry)
{
    if (entry->check.texts[FMT_CHECK_SPEAKER].len > 0) {
        entry->check.texts[FMT_CHECK_SPEAKER] = ASSAY_BYTES_NONE;
        entry->has_no_speaker = true;
    }
}

static void drop_speakers_of_sheets(const struct doubter *doubter)
{
    for (size_t i = 0; i < doubter->count; i++) {
        if (import_answer_for(doubter->entries[i], IMPORT_DOUBT_SHEET) ==
            IMPORT_ANSWER_DROP) {
            drop_speaker(doubter->entries[i]);
        }
    }
}

/* A desk has few checkers, who come up again and again. An answer also holds
 * for a later file with too few rows to show that. */
static void doubt_speakers(const struct doubter *doubter, const bool *is_byline)
{
    const size_t rows_min = 5;
    const struct speaker_counts counts = count_speakers(doubter, is_byline);
    const bool is_answered =
        fmt_map_said(
            &doubter->job->map, "answer",
            assay_bytes_of(import_doubt_name(IMPORT_DOUBT_SPEAKERS))) != NULL;
    const bool are_all = 4 * counts.as_byline > counts.named ||
                         (is_answered && counts.vague == 0);
    const bool are_vague = is_answered || (counts.vague >= rows_min &&
                                           3 * counts.repeated >= counts.vague);

    for (size_t i = 0; (are_all || are_vague) && i < doubter->count; i++) {
        struct import_entry *entry = doubter->entries[i];

        if (entry->check.texts[FMT_CHECK_SPEAKER].len > 0 &&
            (are_all || is_vague(doubter, entry)) &&
            ask(doubter, IMPORT_DOUBT_SPEAKERS, FMT_FIELD_SPEAKER, entry) ==
                IMPORT_ANSWER_DROP) {
            drop_speaker(entry);
        }
    }
}

/* Only as far as both go: a year is not after a day in it. */
static bool is_after(struct assay_bytes a, struct assay_bytes b)
{
    const size_t len = a.len < b.len ? a.len : b.len;

    return len > 0 && memcmp(a.data, b.data, len) > 0;
}

static void settle_dates(const struct doubter *doubter, bool is_common,
                         struct import_entry *entry)
{
    struct assay_bytes *texts = entry->check.texts;
    const struct assay_bytes said = texts[FMT_CHECK_SAID];
    const enum import_answer answer =
        is_common ? ask(doubter, IMPORT_DOUBT_DATES, FMT_FIELD_SAID, entry)
                  : IMPORT_ANSWER_DROP;

    if (answer == IMPORT_ANSWER_SWAP) {
        texts[FMT_CHECK_SAID] = texts[FMT_CHECK_PUBLISHED];
        texts[FMT_CHECK_PUBLISHED] = said;
    } else if (answer == IMPORT_ANSWER_DROP) {
        texts[FMT_CHECK_SAID] = ASSAY_BYTES_NONE;
    }
    if (!is_common) {
        import_entry_note(entry, "The claim's date is left out: it is later "
                                 "than the check.");
    }
}

/* A few impossible dates are slips. More of them mean a wrong column. */
static void doubt_dates(const struct doubter *doubter)
{
    const size_t share = 5;
    const time_t tomorrow_s = (time_t)(doubter->job->now_s + DAY_S);
    char day[FMT_TIME_MAX] = "";
    struct import_group future = import_group_for(doubter->job);
    struct tm parts;
    size_t dated = 0;
    size_t impossible = 0;

    if (gmtime_r(&tomorrow_s, &parts) != NULL) {
        (void)strftime(day, sizeof(day), "%Y-%m-%d", &parts);
    }
    for (size_t i = 0; i < doubter->count; i++) {
        const struct assay_bytes *texts = doubter->entries[i]->check.texts;

        dated += texts[FMT_CHECK_SAID].len > 0;
        impossible +=
            is_after(texts[FMT_CHECK_SAID], texts[FMT_CHECK_PUBLISHED]);
    }
    for (size_t i = 0; future.entries != NULL && i < doubter->count; i++) {
        struct import_entry *entry = doubter->entries[i];
        const struct assay_bytes *texts = entry->check.texts;

        if (is_after(texts[FMT_CHECK_SAID], texts[FMT_CHECK_PUBLISHED])) {
            settle_dates(doubter, impossible > 1 && impossible * share >= dated,
                         entry);
        }
        if (is_after(texts[FMT_CHECK_PUBLISHED], assay_bytes_of(day)) ||
            is_after(texts[FMT_CHECK_SAID], assay_bytes_of(day))) {
            future.entries[future.count++] = entry;
            future.column = name_of(doubter, entry, FMT_FIELD_PUBLISHED);
        }
    }
    (void)import_group_ask(doubter->job, IMPORT_DOUBT_FUTURE, &future);
}

/* The columns, but the speaker's, that name who wrote the check. */
static bool *find_bylines(const struct doubter *doubter)
{
    struct fmt_table *table = doubter->table;
    bool *is_byline =
        fmt_table_alloc(table, table->header.count + 1, sizeof(*is_byline));

    for (size_t i = 0; is_byline != NULL && i < table->header.count; i++) {
        const struct assay_bytes name = assay_bytes_of(table->header.cells[i]);

        is_byline[i] =
            i + 1 != table->columns[FMT_FIELD_SPEAKER] &&
            !is_of_claim_markup(name) &&
            import_words_occur(doubter->words, IMPORT_WORDS_BYLINE, name);
    }
    return is_byline;
}

void import_doubts_raise(struct import_job *job,
                         const struct assay_profile *profile,
                         const struct import_words *words)
{
    struct fmt_table *table = &job->table;
    struct doubter doubter = {
        .job = job,
        .table = table,
        .words = words,
        .entries = (struct import_entry **)fmt_table_alloc(
            table, table->row_count, sizeof(struct import_entry *))};

    const bool *is_byline = find_bylines(&doubter);
    for (size_t i = 0; i < table->row_count && table->err == ASSAY_OK; i++) {
        struct import_entry *entry = &job->entries[i];

        if (entry->status == IMPORT_ROW_STATUS_NEW &&
            !import_cells_are_exact(job, entry)) {
            doubter.entries[doubter.count++] = entry;
        }
    }
    if (table->err == ASSAY_OK) {
        const struct import_group rows = {.entries = doubter.entries,
                                          .count = doubter.count};

        doubt_columns(&doubter);
        import_sheets_doubt(job, &rows);
        import_unread_doubt(job, &rows);
        import_headlines_doubt(job, words, &rows);
        drop_speakers_of_sheets(&doubter);
        doubt_speakers(&doubter, is_byline);
        import_own_doubt(job, profile, is_byline);
        import_drafts_doubt(job, words);
        import_ratings_doubt(job, &rows);
        doubt_dates(&doubter);
    }
}
