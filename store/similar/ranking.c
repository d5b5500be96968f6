/* SPDX-License-Identifier: Apache-2.0 */
#include "ranking.h"

#include "../catalog/postings.h"
#include "../words/array.h"

/* The textbook values of BM25. */
#define K1 1.2F
#define B 0.75F

#define LOG_BITS 24
#define COUNTS 4
#define LENGTHS 256

struct adding {
    float (*scores)[STORE_FAMILIES]; /* By wording, in whole blocks. */
    size_t block_count;
    size_t *ends; /* Of each block's part of list. */
    struct assay_buffer list;
    float gains[STORE_FAMILIES][COUNTS][LENGTHS];
};

/* The logarithm of a number from 1 on, bit by bit. Linking libm for this would
 * slow the start of every command. */
static float log2_of(float value)
{
    float result = 0;
    float bit = 1;

    for (int i = 0; i < LOG_BITS; i++) {
        while (value >= 2) {
            value /= 2;
            result += bit;
        }
        value *= value;
        bit /= 2;
    }
    return result;
}

static float gain(const struct store_catalog_state *state, size_t family,
                  uint64_t count, size_t length)
{
    const float usual =
        (float)(state->lengths[family] + 1) /
        (float)(state->wording_count > 0 ? state->wording_count : 1);

    return (float)count * (K1 + 1) /
           ((float)count + K1 * (1 - B + B * (float)length / usual));
}

static void fill_gains(struct adding *adding,
                       const struct store_catalog_state *state)
{
    for (size_t count = 0; count < COUNTS; count++) {
        for (size_t length = 0; length < LENGTHS; length++) {
            adding->gains[STORE_STEMS][count][length] =
                gain(state, STORE_STEMS, count + 1, length);
            adding->gains[STORE_PIECES][count][length] =
                gain(state, STORE_PIECES, count + 1, length);
        }
    }
}

/* Returns the term's weight: the rarer, the more. */
static float add_term(struct adding *adding, struct store_catalog *catalog,
                      uint64_t term)
{
    const size_t family = STORE_TERM_FAMILY(term);
    size_t at = 0;

    adding->list.len = 0;
    for (size_t block = 0; block < adding->block_count; block++) {
        assay_buffer_add(&adding->list,
                         store_postings_get(catalog, block, term));
        adding->ends[block] = adding->list.len;
    }
    const float found = (float)adding->list.len / STORE_POSTING_SIZE;
    const float weight =
        log2_of(((float)catalog->state.wording_count + 1) / (found + 0.5F));
    for (size_t block = 0; block < adding->block_count; block++) {
        for (; at + STORE_POSTING_SIZE <= adding->ends[block];
             at += STORE_POSTING_SIZE) {
            const struct store_posting posting =
                store_posting_read(adding->list.data + at);

            adding->scores[block << STORE_BLOCK_BITS | posting.index][family] +=
                weight *
                adding->gains[family][posting.count - 1][posting.length];
        }
    }
    return weight;
}

static void sift_down(struct store_ranking *ranking, size_t at)
{
    struct store_ranked *heap = ranking->heap;
    const struct store_ranked moved = heap[at];

    for (size_t child = 2 * at + 1; child < ranking->count;
         child = 2 * at + 1) {
        child += child + 1 < ranking->count &&
                 heap[child + 1].score > heap[child].score;
        if (heap[child].score <= moved.score) {
            break;
        }
        heap[at] = heap[child];
        at = child;
    }
    heap[at] = moved;
}

static void fill_heap(struct store_ranking *ranking,
                      const struct adding *adding, size_t count)
{
    float best[STORE_FAMILIES] = {0};

    for (size_t i = 0; i < count; i++) {
        store_ranking_raise(best, adding->scores[i]);
    }
    for (size_t i = 0; i < count; i++) {
        const float score = store_ranking_sum(adding->scores[i], best);

        ranking->heap[ranking->count] =
            (struct store_ranked){score, (uint32_t)i};
        ranking->count += score > 0;
    }
    for (size_t i = ranking->count / 2; i > 0; i--) {
        sift_down(ranking, i - 1);
    }
}

void store_ranking_init(struct store_ranking *ranking,
                        struct store_catalog *catalog,
                        const struct store_terms *question)
{
    const size_t count = (size_t)catalog->state.last_wording + 1;
    struct adding adding = {.block_count = (count >> STORE_BLOCK_BITS) + 1};

    *ranking = (struct store_ranking){.catalog = catalog, .question = question};
    ranking->weights = calloc(question->count + 1, sizeof(*ranking->weights));
    ranking->heap = calloc(count, sizeof(*ranking->heap));
    adding.scores =
        calloc(adding.block_count << STORE_BLOCK_BITS, sizeof(*adding.scores));
    adding.ends = calloc(adding.block_count, sizeof(*adding.ends));
    if (ranking->weights == NULL || ranking->heap == NULL ||
        adding.scores == NULL || adding.ends == NULL) {
        (void)store_sql_ok(&catalog->sql, ASSAY_E_NOMEM);
    } else {
        fill_gains(&adding, &catalog->state);
        for (size_t i = 0; i < question->count; i++) {
            ranking->weights[i] =
                add_term(&adding, catalog, question->list[i].hash);
        }
        (void)store_sql_ok(&catalog->sql, assay_buffer_err(&adding.list));
        fill_heap(ranking, &adding, count);
    }
    assay_buffer_clear(&adding.list);
    free(adding.scores);
    free(adding.ends);
}

void store_ranking_clear(struct store_ranking *ranking)
{
    free(ranking->weights);
    free(ranking->heap);
    memset(ranking, 0, sizeof(*ranking));
}

uint64_t store_ranking_next(struct store_ranking *ranking)
{
    uint64_t claim = 0;

    while (claim == 0 && ranking->count > 0) {
        claim =
            store_postings_claim(ranking->catalog, ranking->heap[0].wording);
        ranking->heap[0] = ranking->heap[--ranking->count];
        sift_down(ranking, 0);
    }
    return claim;
}

void store_ranking_score(const struct store_ranking *ranking,
                         const struct store_terms *terms,
                         float scores_out[STORE_FAMILIES])
{
    const struct store_terms *question = ranking->question;

    scores_out[STORE_STEMS] = scores_out[STORE_PIECES] = 0;
    for (size_t i = 0; i < question->count; i++) {
        const uint64_t count = store_terms_count(terms, question->list[i].hash);
        const size_t family = STORE_TERM_FAMILY(question->list[i].hash);

        scores_out[family] +=
            ranking->weights[i] * gain(&ranking->catalog->state, family, count,
                                       terms->lengths[family]);
    }
}

void store_ranking_raise(float best[STORE_FAMILIES],
                         const float scores[STORE_FAMILIES])
{
    for (size_t i = 0; i < STORE_FAMILIES; i++) {
        best[i] = scores[i] > best[i] ? scores[i] : best[i];
    }
}

float store_ranking_sum(const float scores[STORE_FAMILIES],
                        const float best[STORE_FAMILIES])
{
    float sum = 0;

    for (size_t i = 0; i < STORE_FAMILIES; i++) {
        sum += best[i] > 0 ? scores[i] / best[i] : 0;
    }
    return sum;
}
