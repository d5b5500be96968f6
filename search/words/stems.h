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
    struct search_cached_stem *cache;
    size_t word_count; /* Before there was a cache. */
};

/* Loads libstemmer, once. It must succeed before any word is stemmed.
 * False stands for ASSAY_E_LIBRARY. */
bool search_stems_load(void);

/* The number of a BCP 47 tag's language, below SEARCH_LANGUAGES. It is that of
 * English, 0, without a tag or without rules for the language. */
unsigned search_stems_language(struct assay_bytes tag);

/* Whether a language writes its compounds as one word. */
bool search_stems_has_compounds(unsigned language);

/* The stem of the folded word, which is the same if accents are left out. A
 * month's abbreviation has the month's stem. It is lent until the next call.
 * None if memory ran out. */
struct assay_bytes search_stem(struct search_stemmers *stemmers,
                               unsigned language,
                               const struct search_word *word);

/* The same for any small letters. */
struct assay_bytes search_stem_bytes(struct search_stemmers *stemmers,
                                     unsigned language,
                                     struct assay_bytes letters);

/* Stems a word with its accents, which some rules expect, and then folds it.
 * Only the folded letters of the result are of use. False if there is none. */
bool search_stem_written(struct search_stemmers *stemmers, unsigned language,
                         const struct search_word *word,
                         struct search_word *stem_out);

void search_stemmers_clear(struct search_stemmers *stemmers);

#endif
