/* SPDX-License-Identifier: Apache-2.0 */
/*
 * forms.h - the other forms of a word. A typed word and a word of a claim are
 * forms of each other if they have a key in common.
 */
#ifndef ASSAY_SEARCH_WORDS_FORMS_H
#define ASSAY_SEARCH_WORDS_FORMS_H

#include "stems.h"

#define SEARCH_KEYS_MAX 16

/* In the index, these stand before a key and before a piece of a compound. */
#define SEARCH_KEY_SIGN "_"
#define SEARCH_PIECE_SIGN "__"

/* Letters of such a piece, and of the shortest part that is found. */
#define SEARCH_PIECE_LEN 4

/* Whose words are read. */
struct search_reader {
    struct search_stemmers *stemmers;
    unsigned language;
    bool is_typed; /* A search, not a claim. */
};

/* The word itself comes first. */
struct search_keys {
    size_t count;
    char list[SEARCH_KEYS_MAX][SEARCH_WORD_MAX + 1];
};

typedef void search_form_fn(void *context, const struct search_word *word,
                            bool is_compound);

/* Visits the words of a text. "10 000" is one, and "covid19" and "#OldBridge"
 * are two. Of a claim, the words of search_word_next come as well. */
void search_forms_read(const struct search_reader *reader,
                       struct assay_bytes text, search_form_fn *visit,
                       void *context);

/* The word, with ue for ü, without articles, and the stems of these. */
void search_forms_keys(const struct search_reader *reader,
                       const struct search_word *word,
                       struct search_keys *keys_out);

/* Whether a typed key is a part of a compound's key. */
bool search_forms_is_part(const char *part, const char *compound);

/* Adds what the index needs beside the folded words of a claim's text. */
void search_forms_index(const struct search_reader *reader,
                        struct assay_bytes text, struct assay_buffer *out);

#endif
