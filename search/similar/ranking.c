/* SPDX-License-Identifier: Apache-2.0 */
#include "ranking.h"

#include "../index/posting_cache.h"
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

#define SET_BITS 64

#define LOG_BITS 24

/* Leaves room for errors of rounding. */
#define MARGIN 0.99F

/* A block's part of a term's postings, which follow it. */
struct run_head {
    uint32_t block;
    uint32_t len;
};

/* Where a term's runs are. */
struct term_runs {
    size_t begin;
    size_t end;
    size_t next; /* The first that is not added yet. */
};

struct search_sums {
    struct assay_buffer postings;  /* As load_postings adds them. */
    float found_weight;            /* Of the pieces that some wording has, */
    float added_weight;            /* and of those that are not common. */
    float scales[SEARCH_FAMILIES]; /* Make one score of two. */
    float gains[SEARCH_FAMILIES]
               [SEARCH_POSTING_COUNTS * SEARCH_POSTING_LENGTHS];
    float scores[SEARCH_FAMILIES][SEARCH_BLOCK_SIZE]; /* Of one block. */
    uint64_t above_bar[SEARCH_BLOCK_SIZE / SET_BITS]; /* A bit for each. */
    struct term_runs runs[]; /* For each term of the question. */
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
    static const float factors[] = {1, 0.5F};
    float result = 0;
    float bit = 1;

    while (value >= 2) {
        value /= 2;
        result += bit;
    }
    /* No branch, since the processor can't predict the bits. */
    for (int i = 1; i < LOG_BITS; i++) {
        const float square = value * value;
        const int is_set = square >= 2;

        bit /= 2;
        value = square * factors[is_set];
        result += bit * (float)is_set;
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
    for (size_t count = 1; count <= SEARCH_POSTING_COUNTS; count++) {
        for (size_t length = 0; length < SEARCH_POSTING_LENGTHS; length++) {
            const size_t shape = SEARCH_POSTING_SHAPE(count, length);

            sums->gains[SEARCH_STEMS][shape] =
                gain(state, SEARCH_STEMS, count, length);
            sums->gains[SEARCH_PIECES][shape] =
                gain(state, SEARCH_PIECES, count, length);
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

/* Adds a term's runs, and then as a float how many wordings have it. For a
 * common piece that is an estimate, and no runs are kept. */
static void load_postings(struct search_index *index, uint64_t term,
                          struct assay_buffer *out)
{
    struct search_lists lists = {.index = index, .term = term};
    const size_t begin = out->len;
    size_t count = 0;
    float estimate =
        estimate_common(&index->state, search_postings_recall(index, term), 0);

    while (estimate == 0 && search_lists_next(&lists)) {
        const struct run_head head = {(uint32_t)lists.block,
                                      (uint32_t)lists.list.len};

        count += lists.list.len / SEARCH_POSTING_SIZE;
        if (SEARCH_TERM_FAMILY(term) == SEARCH_PIECES) {
            estimate = estimate_common(&index->state, count, lists.block);
        }
        if (estimate > 0 && lists.block == 0) {
            search_postings_remember(index, term, count);
        }
        SYSTEM_ARRAY_ADD(out, head);
        assay_buffer_add(out, lists.list);
    }
    const float found = estimate > 0 ? estimate : (float)count;

    out->len = estimate > 0 ? begin : out->len;
    SYSTEM_ARRAY_ADD(out, found);
}

/* Returns how many wordings have the term. */
static float read_postings(struct search_ranking *ranking, size_t at)
{
    struct search_index *index = ranking->index;
    struct assay_buffer *postings = &ranking->sums->postings;
    const uint64_t version = index->state.postings_version;
    const uint64_t term = ranking->question->list[at].hash;
    const size_t begin = postings->len;
    const bool is_cached =
        search_posting_cache_get(index->posting_cache, version, term, postings);
    float found = 0;

    if (!is_cached) {
        load_postings(index, term, postings);
    }
    if (!search_sql_ok(&index->sql, assay_buffer_err(postings))) {
        return 0;
    }
    if (!is_cached) {
        search_posting_cache_put(index->posting_cache, version, term,
                                 (struct assay_bytes){postings->data + begin,
                                                      postings->len - begin});
    }
    postings->len -= sizeof(found);
    memcpy(&found, postings->data + postings->len, sizeof(found));
    ranking->sums->runs[at] = (struct term_runs){begin, postings->len, begin};
    return found;
}

float search_ranking_weight(const struct search_ranking *ranking, float count)
{
    return log2_of(((float)ranking->index->state.wording_count + 1) /
                   (count + 0.5F));
}

static void read_term(struct search_ranking *ranking, size_t term)
{
    struct search_sums *sums = ranking->sums;
    const size_t len = sums->postings.len;
    const float found = read_postings(ranking, term);
    const float weight = search_ranking_weight(ranking, found);

    ranking->weights[term] = weight;
    if (family_at(ranking, term) == SEARCH_PIECES) {
        ranking->total += weight;
        sums->found_weight += found > 0 ? weight : 0;
        sums->added_weight += sums->postings.len > len ? weight : 0;
    }
}

/* Moves behind a term's run for a block, and returns its postings. */
static struct assay_bytes take_run(const struct search_sums *sums,
                                   struct term_runs *runs, uint64_t block)
{
    while (runs->next < runs->end) {
        const uint8_t *run = sums->postings.data + runs->next;
        struct run_head head;

        memcpy(&head, run, sizeof(head));
        if (head.block > block) {
            break;
        }
        runs->next += sizeof(head) + head.len;
        if (head.block == block) {
            return (struct assay_bytes){run + sizeof(head), head.len};
        }
    }
    return assay_bytes_of("");
}

/* The pieces count for less if only some of them were added. The square is from
 * trials with bench_similar.py --pad. */
static float worth_of_pieces(const struct search_sums *sums)
{
    const float share =
        sums->found_weight > 0 ? sums->added_weight / sums->found_weight : 0;

    return share * share;
}

/* A wording is above the floor only if one of its scores is above that family's
 * bar. */
static float bar_of(const struct search_ranking *ranking, size_t family)
{
    return MARGIN * ranking->floor * ranking->best[family] /
           (1 + worth_of_pieces(ranking->sums));
}

static void add_run(struct search_ranking *ranking, size_t term, uint64_t block,
                    const float bars[SEARCH_FAMILIES])
{
    struct search_sums *sums = ranking->sums;
    const struct assay_bytes run = take_run(sums, &sums->runs[term], block);
    const uint8_t *end = run.data + run.len - run.len % SEARCH_POSTING_SIZE;
    const size_t family = family_at(ranking, term);
    const float weight = ranking->weights[term];
    const float bar = bars[family];
    const float *gains = sums->gains[family];
    float *scores = sums->scores[family];
    float best = ranking->best[family];

    for (const uint8_t *at = run.data; at < end; at += SEARCH_POSTING_SIZE) {
        const struct search_posting posting = search_posting_read(at);
        const float score =
            scores[posting.index] + weight * gains[posting.shape];

        scores[posting.index] = score;
        if (__builtin_expect(score > bar, false)) {
            sums->above_bar[posting.index / SET_BITS] |=
                UINT64_C(1) << posting.index % SET_BITS;
            best = score > best ? score : best;
        }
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

static void set_scales(struct search_ranking *ranking)
{
    struct search_sums *sums = ranking->sums;

    if (ranking->best[SEARCH_STEMS] > 0) {
        sums->scales[SEARCH_STEMS] = 1 / ranking->best[SEARCH_STEMS];
    }
    if (ranking->best[SEARCH_PIECES] > 0) {
        sums->scales[SEARCH_PIECES] =
            worth_of_pieces(sums) / ranking->best[SEARCH_PIECES];
    }
}

static float scaled(const struct search_sums *sums, float stems, float pieces)
{
    return stems * sums->scales[SEARCH_STEMS] +
           pieces * sums->scales[SEARCH_PIECES];
}

static void offer(struct search_ranking *ranking, uint64_t block, size_t index)
{
    const struct search_sums *sums = ranking->sums;
    const struct ranked ranked = {
        .stems = sums->scores[SEARCH_STEMS][index],
        .pieces = sums->scores[SEARCH_PIECES][index],
        .wording = (uint32_t)(block * SEARCH_BLOCK_SIZE + index)};

    if (scaled(sums, ranked.stems, ranked.pieces) > ranking->floor) {
        SYSTEM_ARRAY_ADD(&ranking->heap, ranked);
    }
}

/* A later block can only lower the scales, so no wording is missed. */
static void end_block(struct search_ranking *ranking, uint64_t block)
{
    struct search_sums *sums = ranking->sums;

    set_scales(ranking);
    for (size_t first = 0; first < SEARCH_BLOCK_SIZE; first += SET_BITS) {
        for (uint64_t bits = sums->above_bar[first / SET_BITS]; bits != 0;
             bits &= bits - 1) {
            offer(ranking, block, first + (size_t)__builtin_ctzll(bits));
        }
    }
    memset(sums->scores, 0, sizeof(sums->scores));
    memset(sums->above_bar, 0, sizeof(sums->above_bar));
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
    struct term_runs *runs = ranking->sums->runs;
    const size_t count = ranking->question->count;
    const uint64_t last =
        ranking->index->state.last_wording / SEARCH_BLOCK_SIZE;
    const float ceiling = ranking->floor;

    ranking->floor = ceiling > FLOOR_MIN ? ceiling / 4 : 0;
    ranking->heap.len = 0;
    for (uint64_t block = 0; block <= last; block++) {
        const float bars[] = {bar_of(ranking, SEARCH_STEMS),
                              bar_of(ranking, SEARCH_PIECES)};

        for (size_t i = 0; i < count; i++) {
            add_run(ranking, i, block, bars);
        }
        end_block(ranking, block);
    }
    for (size_t i = 0; i < count; i++) {
        runs[i].next = runs[i].begin;
    }
    (void)search_sql_ok(&ranking->index->sql, assay_buffer_err(&ranking->heap));
    make_heap(ranking, ceiling);
}

void search_ranking_init(struct search_ranking *ranking,
                         struct search_index *index,
                         const struct search_terms *question)
{
    struct search_sums *sums =
        calloc(1, sizeof(*sums) + question->count * sizeof(sums->runs[0]));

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
    ranking->floor = FLOOR_MAX;
    fill_heap(ranking);
}

void search_ranking_clear(struct search_ranking *ranking)
{
    if (ranking->sums != NULL) {
        assay_buffer_clear(&ranking->sums->postings);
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

static void recall_term(const struct search_ranking *ranking, size_t term,
                        uint64_t wording, float scores[SEARCH_FAMILIES])
{
    struct term_runs runs = ranking->sums->runs[term];
    const struct assay_bytes run =
        take_run(ranking->sums, &runs, wording / SEARCH_BLOCK_SIZE);
    const uint64_t index = wording % SEARCH_BLOCK_SIZE;
    const size_t family = family_at(ranking, term);
    const uint8_t *found =
        bsearch(&index, run.data, run.len / SEARCH_POSTING_SIZE,
                SEARCH_POSTING_SIZE, compare_posting);

    if (found != NULL) {
        scores[family] +=
            ranking->weights[term] *
            ranking->sums->gains[family][search_posting_read(found).shape];
    }
}

void search_ranking_recall(const struct search_ranking *ranking, uint64_t claim,
                           float scores_out[SEARCH_FAMILIES])
{
    const uint64_t wording = search_sql_value(
        SEARCH_SQL(&ranking->index->sql,
                   "SELECT id FROM wordings WHERE claim = ?", claim));

    scores_out[SEARCH_STEMS] = scores_out[SEARCH_PIECES] = 0;
    for (size_t i = 0; wording != 0 && i < ranking->question->count; i++) {
        recall_term(ranking, i, wording, scores_out);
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
