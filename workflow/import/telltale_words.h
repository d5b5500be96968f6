/* SPDX-License-Identifier: Apache-2.0 */
/*
 * telltale_words.h - words that give away a headline, a byline or a draft. The
 * lists are model-labelled, so they only ever raise a question.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_TELLTALE_WORDS_H
#define ASSAY_WORKFLOW_IMPORT_TELLTALE_WORDS_H

#include "formats/tables/dictionary.h"

/* Bytes of a text that are searched. A headline is shorter. */
#define IMPORT_WORDS_TEXT_MAX 400

enum import_word_list {
    IMPORT_WORDS_DENIAL,     /* "not", "fake" */
    IMPORT_WORDS_DEBUNKING,  /* "does not show" */
    IMPORT_WORDS_OPENING,    /* "No, ...", "Fact check: ..." */
    IMPORT_WORDS_ANNOUNCING, /* A rating, or the start of any: "Verified" */
    IMPORT_WORDS_CONTRAST,   /* "but" */
    IMPORT_WORDS_BYLINE,     /* In a column's name: "author" */
    IMPORT_WORDS_VAGUE,      /* A column's name: "who" */
    IMPORT_WORDS_ANONYMOUS,  /* In a speaker: "social media" */
    IMPORT_WORDS_FINISHED,   /* A status. */
    IMPORT_WORDS_UNFINISHED, /* In a status. */
    IMPORT_WORDS_WITHDRAWN,  /* Likewise: "Retracted" */
    IMPORT_WORDS_DRAFTS,     /* In the name of a sheet or a column. */
    IMPORT_WORDS_COUNT
};

struct import_words {
    struct fmt_dictionary lists[IMPORT_WORDS_COUNT];
};

/* False if memory ran out. Clear them in any case. */
bool import_words_init(struct import_words *words);
void import_words_clear(struct import_words *words);

/* Whether the whole text is on a list. */
bool import_words_have(const struct import_words *words,
                       enum import_word_list list, struct assay_bytes text);

/* Whether a word or phrase of a list occurs early in the text. */
bool import_words_occur(const struct import_words *words,
                        enum import_word_list list, struct assay_bytes text);
size_t import_words_count(const struct import_words *words,
                          enum import_word_list list, struct assay_bytes text);

/* Likewise for one phrase, as whole words. */
bool import_phrase_occurs(struct assay_bytes phrase, struct assay_bytes text);

/* The end of the next word. Where a script has no spaces, a letter is one. */
size_t import_word_end(struct assay_bytes text, size_t pos);

#endif
