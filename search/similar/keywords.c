/* SPDX-License-Identifier: Apache-2.0 */
#include "keywords.h"

#include "../index/fields.h"
#include "../words/terms.h"

/* Two initials are found in most sentences by chance. */
#define INITIALS_MIN 3

struct claim_words {
    struct search_fields fields;
    struct search_stemmers stemmers;
    unsigned language;
};

static bool is_abbreviation(const struct search_word *word)
{
    for (size_t i = 0; i < word->written.len; i++) {
        if (word->written.data[i] < 'A' || word->written.data[i] > 'Z') {
            return false;
        }
    }
    return word->len >= INITIALS_MIN;
}

/* Whether the words of a text, from first on, have these initials. */
static bool has_initials(struct assay_bytes text,
                         const struct search_word *first, const char *initials)
{
    struct search_word word = *first;

    while (word.folded[0] == *initials) {
        initials++;
        if (*initials == '\0' || !search_word_next(text, &word)) {
            break;
        }
    }
    return *initials == '\0';
}

static uint64_t hash_stem(struct claim_words *claim,
                          const struct search_word *word)
{
    const struct assay_bytes stem =
        search_stem(&claim->stemmers, claim->language, word);

    return stem.len > 0 ? search_words_mix(0, stem.data, stem.len)
                        : search_words_mix(0, word->folded, word->len);
}

static bool has_word(struct claim_words *claim, const struct search_word *typed)
{
    const uint64_t stem = hash_stem(claim, typed);
    const bool is_short = is_abbreviation(typed);

    for (size_t i = 0; i < claim->fields.count; i++) {
        const struct search_field_text *field = &claim->fields.list[i];
        struct search_word word = {.end = 0};

        while (!SEARCH_FIELD_IS_ADDRESS(field->field) &&
               search_word_next(field->text, &word)) {
            if (hash_stem(claim, &word) == stem ||
                (is_short && has_initials(field->text, &word, typed->folded))) {
                return true;
            }
        }
    }
    return false;
}

enum assay_err search_keywords_count(struct assay_bytes typed,
                                     const struct assay_record *claim,
                                     struct search_keywords *keywords_out)
{
    struct claim_words words = {.language = 0};
    struct search_word word = {.end = 0};

    if (!search_stems_load()) {
        return ASSAY_E_LIBRARY;
    }
    search_fields_of(claim, &words.fields);
    words.language = search_stems_language(words.fields.lang);
    *keywords_out = (struct search_keywords){0, 0};
    while (search_word_next(typed, &word)) {
        if (!search_terms_skip(&word)) {
            keywords_out->count++;
            keywords_out->found += has_word(&words, &word);
        }
    }
    search_stemmers_clear(&words.stemmers);
    return ASSAY_OK;
}
