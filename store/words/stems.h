/* SPDX-License-Identifier: Apache-2.0 */
/*
 * stems.h - the stems of words, by the Snowball rules of libstemmer.
 */
#ifndef ASSAY_STORE_WORDS_STEMS_H
#define ASSAY_STORE_WORDS_STEMS_H

#include "words.h"

#define STORE_LANGUAGES 28

/* For one thread. Begin with zeros. */
struct store_stemmers {
    struct sb_stemmer *of[STORE_LANGUAGES];
};

/* Loads libstemmer, once. It must succeed before any word is stemmed. */
bool store_stems_load(void);

/* The number of a BCP 47 tag's language, below STORE_LANGUAGES. It is that of
 * English, 0, without a tag or without rules for the language. */
unsigned store_stems_language(struct assay_bytes tag);

/* The stem, lent until the next call. None if memory ran out. */
struct assay_bytes store_stem(struct store_stemmers *stemmers,
                              unsigned language, const struct store_word *word);

void store_stemmers_clear(struct store_stemmers *stemmers);

#endif
