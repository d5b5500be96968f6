/* SPDX-License-Identifier: Apache-2.0 */
#include "rating_tally.h"

#include <stdlib.h>

static int compare(const void *first, const void *second)
{
    const struct import_tally_word *a = first;
    const struct import_tally_word *b = second;

    if ((a->meaning == NULL) != (b->meaning == NULL)) {
        return a->meaning == NULL ? -1 : 1;
    }
    if (a->count != b->count) {
        return a->count > b->count ? -1 : 1;
    }
    return memcmp(a->word.data, b->word.data,
                  a->word.len < b->word.len ? a->word.len : b->word.len);
}

static const char *meaning_of(const struct import_entry *entry)
{
    if (entry->status == IMPORT_ROW_STATUS_SKIPPED) {
        return "skip";
    }
    return entry->check.rating != 0 ? assay_rating_name(entry->check.rating)
                                    : NULL;
}

struct import_tally import_tally_of(struct import_job *job)
{
    const size_t count = job->entries != NULL ? job->table.row_count : 0;
    struct import_tally tally = {
        fmt_table_alloc(&job->table, count, sizeof(*tally.words)), 0};
    struct fmt_dictionary seen = {.entries = NULL};

    if (tally.words == NULL) {
        return tally;
    }
    for (size_t i = 0; i < count; i++) {
        const struct import_entry *entry = &job->entries[i];
        const struct assay_bytes word = entry->check.texts[FMT_CHECK_WORD];
        size_t number = fmt_dictionary_find(&seen, word);

        if (word.len == 0 || entry->row->problem != NULL) {
            continue;
        }
        if (number == 0) {
            tally.words[tally.count] =
                (struct import_tally_word){word, meaning_of(entry), 0};
            number = ++tally.count;
            fmt_dictionary_put(&seen, word, number);
        }
        tally.words[number - 1].count++;
    }
    fmt_dictionary_clear(&seen);
    qsort(tally.words, tally.count, sizeof(*tally.words), compare);
    return tally;
}

const char *import_tally_field(const struct fmt_table *table, size_t index)
{
    for (size_t field = 0; field < FMT_FIELD_COUNT; field++) {
        if (table->columns[field] == index + 1) {
            return fmt_field_name((enum fmt_field)field);
        }
    }
    return NULL;
}
