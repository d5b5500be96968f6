/* SPDX-License-Identifier: Apache-2.0 */
#include "rating_words.h"

#include "protocol/reading/ascii.h"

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
    if (entry->status == IMPORT_ROW_STATUS_SKIPPED &&
        entry->questions == NULL) {
        return "skip";
    }
    return entry->check.rating != 0 ? assay_rating_name(entry->check.rating)
                                    : NULL;
}

static bool is_known(const struct fmt_map *map, struct assay_bytes word)
{
    const size_t said = fmt_dictionary_find(&map->words, word);

    return (said != 0 && said != FMT_MAP_OPEN) ||
           fmt_dictionary_find(&map->usual_words, word) != 0;
}

struct assay_bytes import_rating_word(const struct fmt_map *map,
                                      struct assay_bytes rating)
{
    static const char *const stops[] = {
        ". ",       ": ",       "! ",     "\n",     " - ",
        " \u2013 ", " \u2014 ", "\u3002", "\uff1a", "\u0964"};
    struct assay_bytes first = rating;

    for (size_t i = 0; i < sizeof(stops) / sizeof(stops[0]); i++) {
        first.len = assay_ascii_find(first, 0, stops[i]);
    }
    return first.len < rating.len && !is_known(map, rating) &&
                   is_known(map, first)
               ? first
               : rating;
}

struct import_tally import_tally_of(struct import_job *job)
{
    const size_t count =
        job->entries != NULL ? job->table.row_count - job->withdrawal_count : 0;
    struct import_tally tally = {
        fmt_table_alloc(&job->table, count, sizeof(*tally.words)), 0};
    struct fmt_dictionary seen = {.entries = NULL};

    if (tally.words == NULL) {
        return tally;
    }
    for (size_t i = 0; i < count; i++) {
        const struct import_entry *entry = &job->entries[i];
        const struct assay_bytes word =
            import_rating_word(&job->map, entry->check.texts[FMT_CHECK_WORD]);
        size_t number = fmt_dictionary_find(&seen, word);

        if (word.len == 0 || entry->row->problem != NULL ||
            entry->row->is_bare) {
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
