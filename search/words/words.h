/* SPDX-License-Identifier: Apache-2.0 */
/*
 * words.h - splits a text into words, and folds them: capitals, accents, Arabic
 * and Hebrew vowel signs, and the forms of letters and digits make no
 * difference. In scripts without spaces, each letter with its marks is a word.
 * A number and its unit are two words, also without a space (spellings.h).
 *
 * A change of any result in this folder needs a new SEARCH_INDEX_FORMAT.
 */
#ifndef ASSAY_SEARCH_WORDS_WORDS_H
#define ASSAY_SEARCH_WORDS_WORDS_H

#include "protocol/buffer.h"

/* Folded bytes that count of a longer word. */
#define SEARCH_WORD_MAX 96

struct search_word {
    size_t begin; /* Offsets in the text. */
    size_t end;
    struct assay_bytes written; /* Borrows from the text. */
    bool is_unspaced;
    bool is_derived; /* A part of a word, or several: see forms.h. */
    size_t len;
    char folded[SEARCH_WORD_MAX + 1]; /* UTF-8 with a final zero. */
};

/* Moves to the first word from word->end on. False at the end of the text. */
bool search_word_next(struct assay_bytes text, struct search_word *word);

/* The bytes of the space at pos, such as a no-break space or a line's end; 0
 * without one. */
size_t search_space_len(struct assay_bytes text, size_t pos);

/* Whether a word is in a list that has a space before and after each entry. */
bool search_word_is_in(const struct search_word *word, const char *list);

/* The same for the word as it is written, with its capitals and accents. */
bool search_word_is_written_in(const struct search_word *word,
                               const char *list);

/* Adds the folded words of a text, each with a space before it. */
void search_words_fold(struct assay_bytes text, struct assay_buffer *out);

/* Whether two texts have the same words; without words, the same bytes. */
bool search_words_equal(struct assay_bytes a, struct assay_bytes b);

/* A quick hash that continues from seed. Anybody can make collisions. */
uint64_t search_words_mix(uint64_t seed, const void *data, size_t len);

/* The same over the folded words of a text. */
uint64_t search_words_hash(uint64_t seed, struct assay_bytes text);

#endif
