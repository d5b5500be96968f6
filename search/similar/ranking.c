/* SPDX-License-Identifier: Apache-2.0 */
#include "ranking.h"

#include "../index/postings.h"
#include "system/array.h"

/* The textbook values of BM25. */
#define K1 1.2F
#define B 0.75F

/* A piece that so many wordings have tells little and costs the most. It
 * doesn't help to find candidates, but counts when these are scored. Its number
 * is estimated from the first blocks that have SAMPLE_MIN of them, so that its
 * cost doesn't grow with the ledger. */
#define COMMON_MIN 2000
#define SAMPLE_MIN 100

/* Each floor is a quarter of the last, which begins above all scores. Below
 * FLOOR_MIN, the heap gets all wordings. */
#define FLOOR_MAX 2.2F
#define FLOOR_MIN 0.2F

/* Wordings that are passed over together; a block has whole chunks. */
#define CHUNK 32

#define LOG_BITS 24
#define COUNTS 4
#define LENGTHS 256

/* A block's part of a term's postings. */
struct run {
    uint64_t block;
    size_t term; /* Its place in the question. */
    size_t begin;
    size_t end;
};

struct search_sums {
    struct assay_buffer postings;
    struct assay_buffer runs;      /* By block. */
    float found_weight;            /* Of the pieces that some wording has, */
    float added_weight;            /* and of those that are not common. */
    float scales[SEARCH_FAMILIES]; /* Make one score of two. */
    float gains[SEARCH_FAMILIES][COUNTS][LENGTHS];
    float scores[SEARCH_FAMILIES][SEARCH_BLOCK_SIZE]; /* Of one block. */
};

struct ranked {
    float stems;
    float pieces;
    float score;
    uint32_t wording;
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

static void fill_gains(struct search_sums *sums,
                       const struct search_index_state *state)
{
    for (size_t count = 0; count < COUNTS; count++) {
        for (size_t length = 0; length < LENGTHS; length++) {
            sums->gains[SEARCH_STEMS][count][length] =
                gain(state, SEARCH_STEMS, count + 1, length);
            sums->gains[SEARCH_PIECES][count][length] =
                gain(state, SEARCH_PIECES, count + 1, length);
        }
    }
}

static size_t family_at(const struct search_ranking *ranking, size_t term)
{
    return SEARCH_TERM_FAMILY(ranking->question->list[term].hash);
}

/* How many wordings have a piece, if its postings up to a block show that it is
 * common; else 0. */
static float estimate_common(const struct search_index_state *state,
                             size_t count, uint64_t block)
{
    const uint64_t seen = (block + 1) * SEARCH_BLOCK_SIZE;
    const float estimate =
        (float)count * (float)state->wording_count / (float)seen;

    return seen < state->last_wording && count > SAMPLE_MIN &&
                   estimate > COMMON_MIN
               ? estimate
               : 0;
}

/* Returns how many wordings have the term. For a common piece that is an
 * estimate, and no postings are kept. */
static float read_postings(struct search_ranking *ranking, size_t term)
{
    struct search_index *index = ranking->index;
    struct search_lists lists = {.index = index,
                                 .term = ranking->question->list[term].hash};
    struct search_sums *sums = ranking->sums;
    const size_t postings_len = sums->postings.len;
    const size_t runs_len = sums->runs.len;
    size_t count = 0;
    float estimate = estimate_common(
        &index->state, search_postings_recall(index, lists.term), 0);

    while (estimate == 0 && search_lists_next(&lists)) {
        const struct run run = {lists.block, term, sums->postings.len,
                                sums->postings.len + lists.list.len};

        count += lists.list.len / SEARCH_POSTING_SIZE;
        if (family_at(ranking, term) == SEARCH_PIECES) {
            estimate = estimate_common(&index->state, count, lists.block);
        }
        if (estimate > 0 && lists.block == 0) {
            search_postings_remember(index, lists.term, count);
        }
        assay_buffer_add(&sums->postings, lists.list);
        if (!sums->postings.has_failed) {
            SYSTEM_ARRAY_ADD(&sums->runs, run);
        }
    }
    if (estimate == 0) {
        return (float)count;
    }
    sums->postings.len = postings_len;
    sums->runs.len = runs_len;
    return estimate;
}

float search_ranking_weight(const struct search_ranking *ranking, float count)
{
    return log2_of(((float)ranking->index->state.wording_count + 1) /
                   (count + 0.5F));
}

static void read_term(struct search_ranking *ranking, size_t term)
{
    struct search_sums *sums = ranking->sums;
    const size_t runs_len = sums->runs.len;
    const float found = read_postings(ranking, term);
    const float weight = search_ranking_weight(ranking, found);

    ranking->weights[term] = weight;
    if (family_at(ranking, term) == SEARCH_PIECES) {
        ranking->total += weight;
        sums->found_weight += found > 0 ? weight : 0;
        sums->added_weight += sums->runs.len > runs_len ? weight : 0;
    }
}

/* Orders the runs by block, and keeps the order of the terms in each. */
static void sort_runs(struct search_ranking *ranking)
{
    struct assay_buffer *runs = &ranking->sums->runs;
    const struct run *list = system_array_items(runs);
    const size_t count = runs->len / sizeof(*list);
    const size_t block_count =
        ranking->index->state.last_wording / SEARCH_BLOCK_SIZE + 1;
    size_t *starts = calloc(block_count + 1, sizeof(*starts));
    struct run *sorted = malloc(runs->len + 1);

    if (starts == NULL || sorted == NULL) {
        runs->has_failed = true;
    } else {
        for (size_t i = 0; i < count; i++) {
            starts[list[i].block + 1]++;
        }
        for (size_t i = 1; i < block_count; i++) {
            starts[i] += starts[i - 1];
        }
        for (size_t i = 0; i < count; i++) {
            sorted[starts[list[i].block]++] = list[i];
        }
        runs->len = 0;
        assay_buffer_add(runs, (struct assay_bytes){(const uint8_t *)sorted,
                                                    count * sizeof(*sorted)});
    }
    free(starts);
    free(sorted);
}

static float gain_of(const struct search_sums *sums, size_t family,
                     struct search_posting posting)
{
    return sums->gains[family][posting.count - 1][posting.length];
}

static void add_run(struct search_ranking *ranking, const struct run *run)
{
    struct search_sums *sums = ranking->sums;
    const size_t family = family_at(ranking, run->term);
    const float weight = ranking->weights[run->term];
    float best = ranking->best[family];

    for (size_t at = run->begin; at + SEARCH_POSTING_SIZE <= run->end;
         at += SEARCH_POSTING_SIZE) {
        const struct search_posting posting =
            search_posting_read(sums->postings.data + at);
        float *score = &sums->scores[family][posting.index];

        *score += weight * gain_of(sums, family, posting);
        best = *score > best ? *score : best;
    }
    ranking->best[family] = best;
}

static void sift_down(struct search_ranking *ranking, size_t at)
{
    struct ranked *heap = system_array_items(&ranking->heap);
    const struct ranked moved = heap[at];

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

/* The pieces count for less if only some of them were added. The square is from
 * trials with bench_similar.py --pad. */
static void set_scales(struct search_ranking *ranking)
{
    struct search_sums *sums = ranking->sums;

    if (ranking->best[SEARCH_STEMS] > 0) {
        sums->scales[SEARCH_STEMS] = 1 / ranking->best[SEARCH_STEMS];
    }
    if (ranking->best[SEARCH_PIECES] > 0) {
        const float share = sums->added_weight / sums->found_weight;

        sums->scales[SEARCH_PIECES] =
            share * share / ranking->best[SEARCH_PIECES];
    }
}

static float scaled(const struct search_sums *sums, float stems, float pieces)
{
    return stems * sums->scales[SEARCH_STEMS] +
           pieces * sums->scales[SEARCH_PIECES];
}

static bool is_above(const struct search_sums *sums, size_t at, float floor)
{
    return scaled(sums, sums->scores[SEARCH_STEMS][at],
                  sums->scores[SEARCH_PIECES][at]) > floor;
}

/* Without a branch, so that the compiler tests several wordings at once. */
static bool is_any_above(const struct search_sums *sums, size_t first,
                         float floor)
{
    int count = 0;

    for (size_t i = 0; i < CHUNK; i++) {
        count += is_above(sums, first + i, floor);
    }
    return count > 0;
}

/* A later block can only lower the scales, so no wording is missed. */
static void end_block(struct search_ranking *ranking, uint64_t block)
{
    struct search_sums *sums = ranking->sums;

    set_scales(ranking);
    for (size_t first = 0; first < SEARCH_BLOCK_SIZE; first += CHUNK) {
        if (!is_any_above(sums, first, ranking->floor)) {
            continue;
        }
        for (size_t i = first; i < first + CHUNK; i++) {
            if (is_above(sums, i, ranking->floor)) {
                const struct ranked ranked = {
                    .stems = sums->scores[SEARCH_STEMS][i],
                    .pieces = sums->scores[SEARCH_PIECES][i],
                    .wording = (uint32_t)(block * SEARCH_BLOCK_SIZE + i)};

                SYSTEM_ARRAY_ADD(&ranking->heap, ranked);
            }
        }
    }
    memset(sums->scores, 0, sizeof(sums->scores));
}

/* The wordings above the ceiling were in an earlier heap. */
static void make_heap(struct search_ranking *ranking, float ceiling)
{
    struct ranked *heap = system_array_items(&ranking->heap);

    ranking->count = 0;
    for (size_t i = 0; i < ranking->heap.len / sizeof(*heap); i++) {
        heap[i].score = scaled(ranking->sums, heap[i].stems, heap[i].pieces);
        if (heap[i].score > ranking->floor && heap[i].score <= ceiling) {
            heap[ranking->count++] = heap[i];
        }
    }
    for (size_t i = ranking->count / 2; i > 0; i--) {
        sift_down(ranking, i - 1);
    }
}

static void fill_heap(struct search_ranking *ranking)
{
    const struct run *runs = system_array_items(&ranking->sums->runs);
    const size_t count = ranking->sums->runs.len / sizeof(*runs);
    const float ceiling = ranking->floor;

    ranking->floor = ceiling > FLOOR_MIN ? ceiling / 4 : 0;
    ranking->heap.len = 0;
    for (size_t i = 0; i < count; i++) {
        add_run(ranking, &runs[i]);
        if (i + 1 == count || runs[i + 1].block != runs[i].block) {
            end_block(ranking, runs[i].block);
        }
    }
    (void)search_sql_ok(&ranking->index->sql, assay_buffer_err(&ranking->heap));
    make_heap(ranking, ceiling);
}

void search_ranking_init(struct search_ranking *ranking,
                         struct search_index *index,
                         const struct search_terms *question)
{
    struct search_sums *sums = calloc(1, sizeof(*sums));

    *ranking = (struct search_ranking){
        .index = index, .question = question, .sums = sums};
    ranking->weights = calloc(question->count + 1, sizeof(*ranking->weights));
    if (ranking->weights == NULL || sums == NULL) {
        (void)search_sql_ok(&index->sql, ASSAY_E_NOMEM);
        return;
    }
    fill_gains(sums, &index->state);
    for (size_t i = 0; i < question->count; i++) {
        read_term(ranking, i);
    }
    sort_runs(ranking);
    (void)search_sql_ok(&index->sql, assay_buffer_err(&sums->postings));
    (void)search_sql_ok(&index->sql, assay_buffer_err(&sums->runs));
    ranking->floor = FLOOR_MAX;
    fill_heap(ranking);
}

void search_ranking_clear(struct search_ranking *ranking)
{
    if (ranking->sums != NULL) {
        assay_buffer_clear(&ranking->sums->postings);
        assay_buffer_clear(&ranking->sums->runs);
    }
    free(ranking->sums);
    free(ranking->weights);
    assay_buffer_clear(&ranking->heap);
    memset(ranking, 0, sizeof(*ranking));
}

uint64_t search_ranking_next(struct search_ranking *ranking)
{
    uint64_t claim = 0;

    while (claim == 0 && (ranking->count > 0 || ranking->floor > 0)) {
        struct ranked *heap = system_array_items(&ranking->heap);

        if (ranking->count == 0) {
            fill_heap(ranking);
            continue;
        }
        claim = search_postings_claim(ranking->index, heap[0].wording);
        heap[0] = heap[--ranking->count];
        sift_down(ranking, 0);
    }
    return claim;
}

static int compare_posting(const void *index, const void *posting)
{
    return system_array_order(*(const uint64_t *)index,
                              search_posting_read(posting).index);
}

static void recall_run(const struct search_ranking *ranking,
                       const struct run *run, uint64_t index,
                       float scores[SEARCH_FAMILIES])
{
    const size_t family = family_at(ranking, run->term);
    const uint8_t *found = bsearch(
        &index, assay_buffer_bytes(&ranking->sums->postings).data + run->begin,
        (run->end - run->begin) / SEARCH_POSTING_SIZE, SEARCH_POSTING_SIZE,
        compare_posting);

    if (found != NULL) {
        scores[family] +=
            ranking->weights[run->term] *
            gain_of(ranking->sums, family, search_posting_read(found));
    }
}

void search_ranking_recall(const struct search_ranking *ranking, uint64_t claim,
                           float scores_out[SEARCH_FAMILIES])
{
    const uint64_t wording = search_sql_value(
        SEARCH_SQL(&ranking->index->sql,
                   "SELECT id FROM wordings WHERE claim = ?", claim));

    scores_out[SEARCH_STEMS] = scores_out[SEARCH_PIECES] = 0;
    if (wording == 0) {
        return;
    }
    const struct run *runs = system_array_items(&ranking->sums->runs);

    for (size_t i = 0; i < ranking->sums->runs.len / sizeof(*runs); i++) {
        if (runs[i].block == wording / SEARCH_BLOCK_SIZE) {
            recall_run(ranking, &runs[i], wording % SEARCH_BLOCK_SIZE,
                       scores_out);
        }
    }
}

void search_ranking_score(const struct search_ranking *ranking,
                          const struct search_terms *terms,
                          float scores_out[SEARCH_FAMILIES])
{
    const struct search_terms *question = ranking->question;
    struct search_shared shared = {0};

    scores_out[SEARCH_STEMS] = scores_out[SEARCH_PIECES] = 0;
    while (search_terms_next_shared(question, terms, &shared)) {
        const uint64_t count = terms->list[shared.in_b].count;
        const size_t family = family_at(ranking, shared.in_a);

        scores_out[family] +=
            ranking->weights[shared.in_a] *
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
