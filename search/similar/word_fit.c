/* SPDX-License-Identifier: Apache-2.0 */
#include "word_fit.h"

#include "system/array.h"

/* Of a question; each counts once. */
#define WORDS_MAX 64

/* Words that have nothing to do with each other reach about this cosine. */
#define COSINE_MIN 0.15F

/* Each word of a text adds this to the divisor, which begins at 1. */
#define COST_OF_WORD 0.015F

/* The rarity of words that are too common to be indexed. */
#define RARITY_MIN 0.5F

/* No word is rarer than one in so many claims: it may be a slip of the pen. */
#define CLAIMS_MIN 3

struct asked {
    float direction[SEARCH_TABLE_DIMENSIONS];
    float weight;
    uint64_t hash;
};

/* That of the word's commonest stem, as the question's terms have it. */
static float rarity_of(const struct search_ranking *ranking,
                       struct assay_bytes word, struct search_terms *stems)
{
    struct search_index *index = ranking->index;
    struct search_shared shared = {};
    float rarity = search_ranking_weight(ranking, CLAIMS_MIN);

    search_terms_of(stems, &index->stemmers, index->state.languages, word);
    while (search_terms_next_shared(ranking->question, stems, &shared)) {
        const float weight = ranking->weights[shared.in_a];

        rarity = weight < rarity ? weight : rarity;
    }
    return stems->count > 0 && rarity > RARITY_MIN ? rarity : RARITY_MIN;
}

static bool is_asked(const struct search_fit *fit, uint64_t hash)
{
    const struct asked *asked = system_array_items(&fit->asked);

    for (size_t i = 0; i < fit->asked.len / sizeof(*asked); i++) {
        if (asked[i].hash == hash) {
            return true;
        }
    }
    return false;
}

void search_fit_begin(struct search_fit *fit, const struct search_table *table,
                      const struct search_ranking *ranking,
                      struct assay_bytes question)
{
    struct search_terms stems = {.skips_pieces = true};
    struct search_word_vector word;

    *fit = (struct search_fit){.reader.table = table};
    search_word_reader_begin(&fit->reader, question);
    while (ranking->weights != nullptr &&
           fit->asked.len < WORDS_MAX * sizeof(struct asked) &&
           search_word_reader_next(&fit->reader, &word)) {
        struct asked asked = {
            .hash = search_words_mix(0, word.text.data, word.text.len)};

        if (!is_asked(fit, asked.hash)) {
            asked.weight = rarity_of(ranking, word.text, &stems) * word.length *
                           search_vector_inverse_root(word.length);
            memcpy(asked.direction, word.direction, sizeof(asked.direction));
            SYSTEM_ARRAY_ADD(&fit->asked, asked);
        }
    }
    assay_buffer_clear_for(&stems.buffer, &fit->asked);
}

float search_fit_of(struct search_fit *fit, struct assay_bytes text)
{
    const struct asked *asked = system_array_items(&fit->asked);
    const size_t count = fit->asked.len / sizeof(*asked);
    struct search_word_vector word;
    float nearest[WORDS_MAX] = {};
    float word_count = 0;
    float sum = 0;

    if (count == 0) {
        return 0;
    }
    search_word_reader_begin(&fit->reader, text);
    while (search_word_reader_next(&fit->reader, &word)) {
        word_count++;
        for (size_t i = 0; i < count; i++) {
            const float lead =
                search_word_cosine(asked[i].direction, word.direction) -
                COSINE_MIN;

            nearest[i] = lead > nearest[i] ? lead : nearest[i];
        }
    }
    for (size_t i = 0; i < count; i++) {
        sum += asked[i].weight * nearest[i];
    }
    return sum / (1 + COST_OF_WORD * word_count);
}

void search_fit_end(struct search_fit *fit, struct search_index *index)
{
    (void)search_sql_ok(&index->sql, search_word_reader_end(&fit->reader));
    (void)search_sql_ok(&index->sql, assay_buffer_err(&fit->asked));
    assay_buffer_clear(&fit->asked);
}
