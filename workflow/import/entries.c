/* SPDX-License-Identifier: Apache-2.0 */
#include "entries.h"

#include "articles.h"
#include "cells.h"
#include "doubts.h"
#include "identity.h"
#include "own_checks.h"
#include "protocol/reading/ascii.h"
#include "rating_words.h"
#include "reasons.h"
#include "store/url/archives.h"

/* What a record needs beside the texts that are counted here. */
#define CLAIM_ROOM (ASSAY_RECORD_MAX - 2048)

struct maker {
    struct import_job *job;
    const struct assay_profile *profile;
    struct fmt_dictionary team_words;
    struct import_words words;
    struct import_cell_rules rules;
};

/* Our own exports have the rating beside the word. */
static void take_stated_rating(struct import_job *job,
                               struct import_entry *entry)
{
    const char *cell =
        fmt_table_cell(&job->table, entry->row, FMT_FIELD_RATING);
    const enum assay_rating stated = (enum assay_rating)fmt_dictionary_find(
        &job->map.usual_words, assay_bytes_of(cell));

    if (cell[0] == '\0') {
        return;
    }
    if (stated == 0) {
        import_entry_refuse(
            entry,
            "The assay-rating is unknown. Correct it, or leave it empty.");
    } else if (entry->check.rating != 0 &&
               assay_rating_side(stated) *
                       assay_rating_side(entry->check.rating) <
                   0) {
        import_entry_refuse(entry,
                            "The word and the assay-rating contradict each "
                            "other. Correct one of them.");
    }
    entry->check.rating = stated;
    entry->likely_rating = 0;
    entry->is_rating_given = true;
}

static void rate(const struct maker *maker, struct import_entry *entry)
{
    const struct fmt_map *map = &maker->job->map;

    entry->rating_phrase = entry->check.texts[FMT_CHECK_WORD];
    if (fmt_dictionary_find(&maker->team_words, entry->rating_phrase) == 0) {
        import_rating_split(maker->job, &maker->words, entry);
    }
    const struct assay_bytes word = entry->rating_phrase;
    size_t rating = fmt_dictionary_find(
        &map->words, word.len > 0 ? word : assay_bytes_of(FMT_MAP_NO_WORD));

    if (rating == FMT_MAP_SKIP && entry->row->problem == NULL) {
        entry->status = IMPORT_ROW_STATUS_SKIPPED;
        entry->remark = NULL;
        return;
    }
    entry->is_rating_given = assay_rating_is_known(rating);
    if (!entry->is_rating_given) {
        rating = entry->check.is_verdict
                     ? fmt_dictionary_find(&maker->team_words, word)
                     : 0;
    }
    entry->check.rating = (enum assay_rating)(
        rating != 0 ? rating : fmt_dictionary_find(&map->usual_words, word));
    take_stated_rating(maker->job, entry);
    entry->has_unknown_word =
        entry->check.rating == 0 && entry->likely_rating == 0;
}

static void make(const struct maker *maker, struct import_entry *entry)
{
    struct import_job *job = maker->job;
    struct assay_bytes *claim = &entry->check.texts[FMT_CHECK_CLAIM];
    const bool is_skipped = entry->status == IMPORT_ROW_STATUS_SKIPPED;

    if (entry->row->problem != NULL) {
        import_entry_refuse(entry, entry->row->problem);
    }
    import_cells_read(job, &maker->rules, entry);
    import_article_fill(job, entry);
    if (claim->len == 0 && !entry->row->is_bare) {
        import_entry_refuse(
            entry, "The claim is missing. Add the statement that was checked.");
    } else if (claim->len > ASSAY_TEXT_MAX) {
        import_entry_refuse(
            entry,
            fmt_table_say(&job->table,
                          "The claim is longer than %d bytes. Shorten it.",
                          ASSAY_TEXT_MAX));
        *claim = ASSAY_BYTES_NONE;
    }
    entry->check.is_verdict = import_own_is_said(job, maker->profile, entry);
    rate(maker, entry);
    import_article_ask(job, maker->profile, entry);
    if (is_skipped) {
        entry->status = IMPORT_ROW_STATUS_SKIPPED;
        entry->remark = NULL;
    }
}

/* A claim's text is its key, also that of an erased one, so it stays as it is.
 */
static void note_html(struct import_entry *entry)
{
    static const char *const signs[] = {
        "</", "<p>", "<br", "&quot;", "&amp;", "&nbsp;", "&lt;", "quo;", "&#"};
    const struct assay_bytes claim = entry->check.texts[FMT_CHECK_CLAIM];
    const size_t first = assay_ascii_until(claim, 0, "<&");

    for (size_t i = 0; i < sizeof(signs) / sizeof(signs[0]); i++) {
        if (assay_ascii_find(claim, first, signs[i]) < claim.len) {
            import_entry_note(
                entry,
                "The claim has HTML, which readers will see as it is written. "
                "Remove it from the file or the article's markup.");
        }
    }
}

static size_t len_of(const struct fmt_check_texts *texts)
{
    size_t len = 0;

    for (size_t i = 0; i < texts->count; i++) {
        len += texts->items[i].len;
    }
    return len;
}

void import_entries_make(struct import_job *job,
                         const struct assay_profile *profile,
                         const struct import_formatting *formatting)
{
    struct fmt_table *table = &job->table;
    struct maker maker = {
        .job = job, .profile = profile, .rules = import_cell_rules_of(job)};

    for (size_t i = 1; i <= ASSAY_RATING_COUNT; i++) {
        if (profile->words[i].len > 0) {
            fmt_dictionary_put(&maker.team_words, profile->words[i], i);
        }
    }
    fmt_table_fail(table,
                   maker.team_words.has_failed ? ASSAY_E_NOMEM : ASSAY_OK);
    job->entries = fmt_table_alloc(table, table->row_count + job->spare_count,
                                   sizeof(*job->entries));
    fmt_table_fail(table,
                   import_words_init(&maker.words) ? ASSAY_OK : ASSAY_E_NOMEM);
    import_formatting_ask(job, formatting);
    for (size_t i = 0; i < table->row_count && import_job_goes_on(job); i++) {
        make(&maker, &job->entries[i]);
        job->done_count = i;
    }
    fmt_dictionary_clear(&maker.team_words);
    job->dates = maker.rules.published.order;
    import_doubts_raise(job, profile, &maker.words);
    import_words_clear(&maker.words);
    for (size_t i = 0; i < table->row_count && import_job_goes_on(job); i++) {
        struct import_entry *entry = &job->entries[i];

        import_reasons_make(job, entry);
        import_identity_keys(job, &entry->check, entry->keys);
    }
}

static const char *advice_on_address(const struct fmt_table *table)
{
    if (table->separator != 0 && table->columns[FMT_FIELD_URL] == 0) {
        return "No column is known to have the address of the check. Name it "
               "with --column url=NAME, or add --own if your desk made the "
               "check.";
    }
    return "The address of the check is missing. Add it, "
           "or add --own if your desk made the check.";
}

void import_entries_check(struct import_job *job, struct import_entry *entry)
{
    const struct fmt_check *check = &entry->check;
    const struct assay_bytes word = check->texts[FMT_CHECK_WORD];

    if (import_article_is_blank(entry)) {
        return;
    }
    if (!import_cells_are_exact(job, entry)) {
        note_html(entry);
    }
    if (word.len == 0 && check->rating == 0) {
        import_entry_refuse(entry,
                            "The rating word is missing, and a number alone is "
                            "not trusted. Add the word, such as False.");
    } else if (!check->is_verdict && check->texts[FMT_CHECK_URL].len == 0) {
        import_entry_refuse(entry, advice_on_address(&job->table));
    } else if (check->is_verdict && check->rating == 0 &&
               !import_entry_is_asked(entry, IMPORT_DOUBT_UNRATED)) {
        import_entry_refuse(
            entry,
            fmt_table_say(&job->table,
                          "The rating \"%.*s\" is unknown. Say what it means "
                          "in the map, or with --word RATING=WORD.",
                          (int)word.len, (const char *)word.data));
    } else if (check->texts[FMT_CHECK_CLAIM].len + len_of(&check->topics) +
                   len_of(&check->appearances) >
               CLAIM_ROOM) {
        import_entry_refuse(entry,
                            "The claim with its topics and appearances is "
                            "too long for a record. Remove some of them.");
    } else if (!check->is_verdict && check->texts[FMT_CHECK_DESK].len == 0 &&
               store_url_publisher(check->texts[FMT_CHECK_URL]).len == 0) {
        import_entry_note(entry,
                          "The archive's address doesn't say whose check this "
                          "is. To name the desk, add a column Desk.");
    }
}
