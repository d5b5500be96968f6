/* SPDX-License-Identifier: Apache-2.0 */
/*
 * stems.h - the stems of words, by the Snowball rules of libstemmer.
 */
#ifndef ASSAY_SEARCH_WORDS_STEMS_H
#define ASSAY_SEARCH_WORDS_STEMS_H

#include "words.h"

#define SEARCH_LANGUAGES 28

/* For one thread. Begin with zeros. */
struct search_stemmers {
    struct sb_stemmer *of[SEARCH_LANGUAGES];
};

/* Loads libstemmer, once. It must succeed before any word is stemmed. */
bool search_stems_load(void);

/* The number of a BCP 47 tag's language, below SEARCH_LANGUAGES. It is that of
 * English, 0, without a tag or without rules for the language. */
unsigned search_stems_language(struct assay_bytes tag);

/* The stem, lent until the next call. None if memory ran out. */
struct assay_bytes search_stem(struct search_stemmers *stemmers,
                               unsigned language,
                               const struct search_word *word);

void search_stemmers_clear(struct search_stemmers *stemmers);

#endif
