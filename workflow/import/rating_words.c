/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The rating comes from the whole phrase, never from a number beside it.
 * Another desk's check with an unknown phrase is imported with the words but no
 * rating.
 *
 * A known phrase may be followed by an explanation that has no other rating in
 * it, as in "Incorrect. Only children ride free." After true or mostly true,
 * the explanation must be one plain sentence without a denial or a "but".
 * Anything else, such as "Verified: fake", raises the question ratings for the
 * desk's own check, unless the map names the whole phrase.
 */
#include "rating_words.h"

#include "protocol/reading/ascii.h"

#include <stdlib.h>

/* As in "não é bem assim". */
#define PHRASE_WORDS_MAX 4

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
    const enum assay_rating rating =
        entry->own_rating != 0 ? entry->own_rating : entry->check.rating;

    return rating != 0 && entry->likely_rating == 0 ? assay_rating_name(rating)
                                                    : NULL;
}

/* A rating or FMT_MAP_SKIP; 0 for an unknown phrase. */
static size_t look_up(const struct fmt_map *map, struct assay_bytes phrase)
{
    const size_t said = fmt_dictionary_find(&map->words, phrase);

    return said != 0 && said != FMT_MAP_OPEN
               ? said
               : fmt_dictionary_find(&map->usual_words, phrase);
}

static struct assay_bytes lead_of(struct assay_bytes rating)
{
    static const char *const stops[] = {
        ". ",       ": ",       "! ",     "\n",     " - ",
        " \u2013 ", " \u2014 ", "\u3002", "\uff1a", "\u0964"};

    for (size_t i = 0; i < sizeof(stops) / sizeof(stops[0]); i++) {
        rating.len = assay_ascii_find(rating, 0, stops[i]);
    }
    return rating;
}

/* Calling a rumour true does the most harm. So only one whole sentence without
 * a turn in it may follow. rest begins with the sign after the lead. */
static bool may_turn_true(const struct import_words *words,
                          struct assay_bytes lead, struct assay_bytes rest)
{
    const struct assay_bytes sentence =
        assay_ascii_slice(rest, import_word_end(rest, 0), rest.len);

    return import_words_have(words, IMPORT_WORDS_ANNOUNCING, lead) ||
           import_words_occur(words, IMPORT_WORDS_DENIAL, rest) ||
           import_words_occur(words, IMPORT_WORDS_CONTRAST, rest) ||
           sentence.len < 2 || sentence.data[sentence.len - 1] != '.' ||
           lead_of(sentence).len < sentence.len ||
           assay_ascii_contains(sentence, ", ") ||
           assay_ascii_until(sentence, 0, ";?(") < sentence.len;
}

/* "Verified: fake" is false, and "True: the photo. False: the date" mixed. */
static enum assay_rating likely_of(const struct fmt_map *map,
                                   enum assay_rating first,
                                   struct assay_bytes rest)
{
    const size_t second = look_up(map, rest);

    if (assay_rating_side(first) <= 0) {
        return first;
    }
    if (assay_rating_is_known(second)) {
        return (enum assay_rating)second;
    }
    return import_ratings_have_side(import_ratings_in(map, rest), -1)
               ? ASSAY_RATING_MIXED
               : first;
}

/* The longest phrase counts: "not true" has no "true" in it. */
unsigned import_ratings_in(const struct fmt_map *map, struct assay_bytes text)
{
    unsigned ratings = 0;

    for (size_t begin = 0; begin < text.len;) {
        size_t next = import_word_end(text, begin);
        unsigned longest = 0;

        for (size_t i = 0, end = begin; i < PHRASE_WORDS_MAX && end < text.len;
             i++) {
            end = import_word_end(text, end);
            const size_t found =
                look_up(map, assay_ascii_slice(text, begin, end));
            if (assay_rating_is_known(found)) {
                longest = 1U << found;
                next = end;
            }
        }
        ratings |= longest;
        begin = next;
    }
    return ratings;
}

bool import_ratings_have_side(unsigned ratings, int side)
{
    for (unsigned rating = 1; rating <= ASSAY_RATING_COUNT; rating++) {
        if ((ratings & 1U << rating) != 0 &&
            assay_rating_side((enum assay_rating)rating) == side) {
            return true;
        }
    }
    return false;
}

void import_rating_split(const struct import_job *job,
                         const struct import_words *words,
                         struct import_entry *entry)
{
    const struct fmt_map *map = &job->map;
    const struct assay_bytes whole = entry->check.texts[FMT_CHECK_WORD];
    const struct assay_bytes lead = lead_of(whole);
    const struct assay_bytes rest =
        assay_ascii_slice(whole, lead.len, whole.len);
    const size_t first = rest.len > 0 ? look_up(map, lead) : 0;

    if (first == 0 || look_up(map, whole) != 0) {
        return;
    }
    /* The word may be a shortened cell. */
    const struct assay_bytes cell =
        assay_bytes_of(fmt_table_cell(&job->table, entry->row, FMT_FIELD_WORD));
    const unsigned ratings =
        import_ratings_in(map, rest) |
        (cell.len > whole.len ? import_ratings_in(map, cell) : 0);
    if (first != FMT_MAP_SKIP &&
        ((ratings & ~(1U << first)) != 0 ||
         (assay_rating_side((enum assay_rating)first) > 0 &&
          may_turn_true(words, lead, rest)))) {
        entry->likely_rating = likely_of(map, (enum assay_rating)first, rest);
    } else {
        entry->rating_phrase = lead;
    }
}

void import_ratings_doubt(struct import_job *job,
                          const struct import_group *rows)
{
    struct import_group group = import_group_for(job);

    for (size_t i = 0; group.entries != NULL && i < rows->count; i++) {
        struct import_entry *entry = rows->entries[i];

        if (entry->likely_rating != 0 && entry->check.is_verdict) {
            entry->check.rating = entry->likely_rating;
            group.entries[group.count++] = entry;
        }
    }
    (void)import_group_ask(job, IMPORT_DOUBT_RATINGS, &group);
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
        const struct assay_bytes word = entry->rating_phrase;
        size_t number = fmt_dictionary_find(&seen, word);
        /* The rating of one article doesn't say what its word always means. */
        const bool is_rated_alone =
            job->is_site && entry->has_unknown_word && entry->check.rating != 0;

        if (word.len == 0 || is_rated_alone || entry->row->problem != NULL ||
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
