/* SPDX-License-Identifier: Apache-2.0 */
#include "tally.h"

#include <stdlib.h>

static int compare(const void *first, const void *second)
{
    const struct cli_tally_word *a = first;
    const struct cli_tally_word *b = second;

    if ((a->meaning == NULL) != (b->meaning == NULL)) {
        return a->meaning == NULL ? -1 : 1;
    }
    if (a->count != b->count) {
        return a->count > b->count ? -1 : 1;
    }
    return memcmp(a->word.data, b->word.data,
                  a->word.len < b->word.len ? a->word.len : b->word.len);
}

static const char *meaning_of(const struct cli_entry *entry)
{
    if (entry->fate == CLI_FATE_SKIPPED) {
        return "skip";
    }
    return entry->check.rating != 0 ? assay_rating_name(entry->check.rating)
                                    : NULL;
}

struct cli_tally cli_tally_of(struct cli_job *job)
{
    const size_t count = job->entries != NULL ? job->table.row_count : 0;
    struct cli_tally tally = {
        cli_table_alloc(&job->table, count, sizeof(*tally.words)), 0};
    struct cli_dictionary seen = {.entries = NULL};

    if (tally.words == NULL) {
        return tally;
    }
    for (size_t i = 0; i < count; i++) {
        const struct cli_entry *entry = &job->entries[i];
        const struct assay_bytes word = entry->check.texts[WEB_CHECK_WORD];
        size_t number = cli_dictionary_find(&seen, word);

        if (word.len == 0 || entry->row->problem != NULL) {
            continue;
        }
        if (number == 0) {
            tally.words[tally.count] =
                (struct cli_tally_word){word, meaning_of(entry), 0};
            number = ++tally.count;
            cli_dictionary_put(&seen, word, number);
        }
        tally.words[number - 1].count++;
    }
    cli_dictionary_clear(&seen);
    qsort(tally.words, tally.count, sizeof(*tally.words), compare);
    return tally;
}

const char *cli_tally_field(const struct cli_table *table, size_t index)
{
    for (size_t field = 0; field < CLI_FIELD_COUNT; field++) {
        if (table->columns[field] == index + 1) {
            return cli_field_name((enum cli_field)field);
        }
    }
    return NULL;
}
