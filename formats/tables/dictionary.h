/* SPDX-License-Identifier: Apache-2.0 */
/*
 * dictionary.h - looks up short phrases, whatever their capitals, accents,
 * spaces and punctuation are.
 */
#ifndef ASSAY_FORMATS_TABLES_DICTIONARY_H
#define ASSAY_FORMATS_TABLES_DICTIONARY_H

#include "protocol/bytes.h"
#include "protocol/limits.h"

#include <jansson.h>

#define FMT_DICTIONARY_KEY_SIZE (2 * ASSAY_NAME_MAX + 1)

/* Zeros are an empty one. */
struct fmt_dictionary {
    json_t *entries;
    bool has_failed; /* Memory ran out. */
};

/* What is compared of a phrase: its first letters and digits, in one form. */
void fmt_dictionary_key(struct assay_bytes phrase,
                        char key[FMT_DICTIONARY_KEY_SIZE]);

/* Adds or replaces a phrase. value is not 0. */
void fmt_dictionary_put(struct fmt_dictionary *dictionary,
                        struct assay_bytes phrase, size_t value);

/* Adds phrases that are separated by "|". Each gets step more than the last. */
void fmt_dictionary_put_all(struct fmt_dictionary *dictionary,
                            const char *phrases, size_t value, size_t step);

/* 0 for an unknown phrase. */
size_t fmt_dictionary_find(const struct fmt_dictionary *dictionary,
                           struct assay_bytes phrase);

/* Looks through a few phrases that are separated by "|". */
bool fmt_dictionary_is_among(const char *phrases, struct assay_bytes phrase);

void fmt_dictionary_clear(struct fmt_dictionary *dictionary);

#endif
