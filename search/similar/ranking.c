/* SPDX-License-Identifier: Apache-2.0 */
#include "ranking.h"

#include "../index/postings.h"
#include "system/array.h"

/* The textbook values of BM25. */
#define K1 1.2F
#define B 0.75F

#define LOG_BITS 24
#define COUNTS 4
#define LENGTHS 256

struct adding {
    float (*scores)[SEARCH_FAMILIES]; /* By wording, in whole blocks. */
    size_t block_count;
    size_t *ends; /* Of each block's part of list. */
    struct assay_buffer list;
    float gains[SEARCH_FAMILIES][COUNTS][LENGTHS];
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

static float gain(const struct search_index_state *state, size_t family,
                  uint64_t count, size_t length)
{
    const float usual =
        (float)(state->lengths[family] + 1) /
        (float)(state->wording_count > 0 ? state->wording_count : 1);

    return (float)count * (K1 + 1) /
           ((float)count + K1 * (1 - B + B * (float)length / usual));
}

static void fill_gains(struct adding *adding,
                       const struct search_index_state *state)
{
    for (size_t count = 0; count < COUNTS; count++) {
        for (size_t length = 0; length < LENGTHS; length++) {
            adding->gains[SEARCH_STEMS][count][length] =
                gain(state, SEARCH_STEMS, count + 1, length);
            adding->gains[SEARCH_PIECES][count][length] =
                gain(state, SEARCH_PIECES, count + 1, length);
        }
    }
}

/* Returns the term's weight: the rarer, the more. */
static float add_term(struct adding *adding, struct search_index *index,
                      uint64_t term)
{
    const size_t family = SEARCH_TERM_FAMILY(term);
    size_t at = 0;

    adding->list.len = 0;
    for (size_t block = 0; block < adding->block_count; block++) {
        assay_buffer_add(&adding->list,
                         search_postings_get(index, block, term));
        adding->ends[block] = adding->list.len;
    }
    const float found = (float)adding->list.len / SEARCH_POSTING_SIZE;
    const float weight =
        log2_of(((float)index->state.wording_count + 1) / (found + 0.5F));
    for (size_t block = 0; block < adding->block_count; block++) {
        for (; at + SEARCH_POSTING_SIZE <= adding->ends[block];
             at += SEARCH_POSTING_SIZE) {
            const struct search_posting posting =
                search_posting_read(adding->list.data + at);

            adding
                ->scores[block << SEARCH_BLOCK_BITS | posting.index][family] +=
                weight *
                adding->gains[family][posting.count - 1][posting.length];
        }
    }
    return weight;
}

static void sift_down(struct search_ranking *ranking, size_t at)
{
    struct search_ranked *heap = ranking->heap;
    const struct search_ranked moved = heap[at];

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

static void fill_heap(struct search_ranking *ranking,
                      const struct adding *adding, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        search_ranking_raise(ranking->best, adding->scores[i]);
    }
    for (size_t i = 0; i < count; i++) {
        const float score =
            search_ranking_sum(adding->scores[i], ranking->best);

        ranking->heap[ranking->count] =
            (struct search_ranked){score, (uint32_t)i};
        ranking->count += score > 0;
    }
    for (size_t i = ranking->count / 2; i > 0; i--) {
        sift_down(ranking, i - 1);
    }
}

void search_ranking_init(struct search_ranking *ranking,
                         struct search_index *index,
                         const struct search_terms *question)
{
    const size_t count = (size_t)index->state.last_wording + 1;
    struct adding adding = {.block_count = (count >> SEARCH_BLOCK_BITS) + 1};

    *ranking = (struct search_ranking){.index = index, .question = question};
    ranking->weights = calloc(question->count + 1, sizeof(*ranking->weights));
    ranking->heap = calloc(count, sizeof(*ranking->heap));
    adding.scores =
        calloc(adding.block_count << SEARCH_BLOCK_BITS, sizeof(*adding.scores));
    adding.ends = calloc(adding.block_count, sizeof(*adding.ends));
    if (ranking->weights == NULL || ranking->heap == NULL ||
        adding.scores == NULL || adding.ends == NULL) {
        (void)search_sql_ok(&index->sql, ASSAY_E_NOMEM);
    } else {
        fill_gains(&adding, &index->state);
        for (size_t i = 0; i < question->count; i++) {
            ranking->weights[i] =
                add_term(&adding, index, question->list[i].hash);
            if (SEARCH_TERM_FAMILY(question->list[i].hash) == SEARCH_PIECES) {
                ranking->total += ranking->weights[i];
            }
        }
        (void)search_sql_ok(&index->sql, assay_buffer_err(&adding.list));
        fill_heap(ranking, &adding, count);
    }
    assay_buffer_clear(&adding.list);
    ranking->scores = adding.scores;
    free(adding.ends);
}

void search_ranking_clear(struct search_ranking *ranking)
{
    free(ranking->weights);
    free(ranking->scores);
    free(ranking->heap);
    memset(ranking, 0, sizeof(*ranking));
}

uint64_t search_ranking_next(struct search_ranking *ranking)
{
    uint64_t claim = 0;

    while (claim == 0 && ranking->count > 0) {
        claim = search_postings_claim(ranking->index, ranking->heap[0].wording);
        ranking->heap[0] = ranking->heap[--ranking->count];
        sift_down(ranking, 0);
    }
    return claim;
}

void search_ranking_recall(const struct search_ranking *ranking, uint64_t claim,
                           float scores_out[SEARCH_FAMILIES])
{
    const uint64_t wording = search_sql_value(
        SEARCH_SQL(&ranking->index->sql,
                   "SELECT id FROM wordings WHERE claim = ?", claim));
    const bool is_known =
        wording > 0 && wording <= ranking->index->state.last_wording;

    for (size_t i = 0; i < SEARCH_FAMILIES; i++) {
        scores_out[i] = is_known ? ranking->scores[wording][i] : 0;
    }
}

void search_ranking_score(const struct search_ranking *ranking,
                          const struct search_terms *terms,
                          float scores_out[SEARCH_FAMILIES])
{
    const struct search_terms *question = ranking->question;

    scores_out[SEARCH_STEMS] = scores_out[SEARCH_PIECES] = 0;
    for (size_t i = 0; i < question->count; i++) {
        const uint64_t count =
            search_terms_count(terms, question->list[i].hash);
        const size_t family = SEARCH_TERM_FAMILY(question->list[i].hash);

        scores_out[family] +=
            ranking->weights[i] *
            gain(&ranking->index->state, family, count, terms->lengths[family]);
    }
}

void search_ranking_raise(float best[SEARCH_FAMILIES],
                          const float scores[SEARCH_FAMILIES])
{
    for (size_t i = 0; i < SEARCH_FAMILIES; i++) {
        best[i] = scores[i] > best[i] ? scores[i] : best[i];
    }
}

float search_ranking_sum(const float scores[SEARCH_FAMILIES],
                         const float best[SEARCH_FAMILIES])
{
    float sum = 0;

    for (size_t i = 0; i < SEARCH_FAMILIES; i++) {
        sum += best[i] > 0 ? scores[i] / best[i] : 0;
    }
    return sum;
}
