/* SPDX-License-Identifier: Apache-2.0 */
/*
 * alike.h - finds the forms in which people and addresses write a name: without
 * accents or spaces, with dots, in another case or order, with escapes, or with
 * another ending. It guesses, so its results are only ever shown; phrases.h
 * finds what is removed.
 *
 * Both sides become bare letters that know where their words begin. The shorter
 * a name is, the closer it must lie to the edges of a word.
 * tests/vectors/private.json has the examples, also for the desk app's
 * core/alike.js.
 */
#ifndef ASSAY_FORMATS_QUOTE_ALIKE_H
#define ASSAY_FORMATS_QUOTE_ALIKE_H

#include "fold.h"
#include "protocol/hash.h"

/* What a desk may remember of a name without its words: the hash of its bare
 * letters. All zeros stand for no name. */
struct fmt_alike_key {
    uint32_t letter_count;
    uint32_t word_count;
    uint8_t hash[ASSAY_HASH_SIZE];
};

/* Adds the ranges of the whole words that have a form of a name to an array, in
 * order. The name as it is typed counts, too. Failures are the array's. */
void fmt_alike_find(struct assay_bytes text, struct assay_bytes name,
                    struct assay_buffer *ranges);

/* Zeros for a sentence, and if memory ran out. */
struct fmt_alike_key fmt_alike_key_of(struct assay_bytes name);

/* As fmt_alike_find, for an array of keys, in no order. A hash can't tell a
 * middle name, or a changed ending other than the name's last vowel. */
void fmt_alike_find_keys(struct assay_bytes text,
                         const struct assay_buffer *keys,
                         struct assay_buffer *ranges);

#endif
