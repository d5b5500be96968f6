/* SPDX-License-Identifier: Apache-2.0 */
/*
 * rating_words.h - the rating words of a file, and what they come to.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_RATING_WORDS_H
#define ASSAY_WORKFLOW_IMPORT_RATING_WORDS_H

#include "job.h"
#include "telltale_words.h"

/* A bit for each rating whose phrase occurs in the text. */
unsigned import_ratings_in(const struct fmt_map *map, struct assay_bytes text);
bool import_ratings_have_side(unsigned ratings, int side);

/* For a rating that is unknown as a whole, but begins with a known phrase. If
 * the rest only explains it, as in "Incorrect. Only children ride free.", that
 * phrase becomes the entry's rating_phrase. Else the entry gets a
 * likely_rating. */
void import_rating_split(const struct import_job *job,
                         const struct import_words *words,
                         struct import_entry *entry);

/* Asks about the verdicts among the rows that have only a likely rating. */
void import_ratings_doubt(struct import_job *job,
                          const struct import_group *rows);

struct import_tally_word {
    struct assay_bytes word;
    const char *meaning; /* A rating's name or "skip"; NULL if it is unknown. */
    size_t count;
};

/* Unknown words first, then by how often they occur. The table has the memory.
 */
struct import_tally {
    struct import_tally_word *words;
    size_t count;
};

struct import_tally import_tally_of(struct import_job *job);

/* The name of the field in a column, counted from 0; NULL if it has none. */
const char *import_tally_field(const struct fmt_table *table, size_t index);

#endif
