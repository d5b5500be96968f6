/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Turning the model on or off needs no restart of the node. Without a node,
 * each assay similar makes the vectors of the newest claims that lack one, and
 * assay model use makes the rest.
 */
#include "meaning.h"

#include "../index/embedding.h"
#include "../index/update.h"
#include "store/handle.h"
#include "system/array.h"

/* Steps of making vectors before a search: a second or two. */
#define TOP_UP_STEPS 8

/* All claims about one subject lie close together. What the nearest CROWD of
 * them share says nothing about which is meant, so most of it is taken away. */
#define CROWD 30
#define CROWD_SHARE 0.7F

/* So many of the nearest claims are compared word by word. */
#define FITTED 100

/* With a server, beside the lead: the scores of words as shares of the best
 * ones, and the share of the question's weight. docs/engineers/performance.md
 * has the method.
 */
#define WEIGHT_OF_STEMS 0.15F
#define WEIGHT_OF_PIECES 0.35F
#define WEIGHT_OF_SHARE 0.4F

/* With the table, beside the fit as a share of the best one. */
#define TABLE_WEIGHT_OF_LEAD 0.5F
#define TABLE_WEIGHT_OF_PIECES 0.36F

#define SERVER_LISTED_MIN 0.3F
#define SERVER_RELATED_MIN 0.55F
#define TABLE_LISTED_MIN 0.25F
#define TABLE_RELATED_MIN 0.4F

/* Which claims may pass the filters. */
struct passing {
    struct search_filter *filter;
    uint8_t *counts; /* By LSN: in how many of the filter's lists it is. */
};

static void top_up(struct search_filter *filter, struct search_model *model)
{
    struct search_embedding embedding = {.model = model,
                                         .patience = SEARCH_PATIENT};
    struct search_index *index = filter->index;

    search_sql_end(&index->sql);
    for (int i = 0;
         i < TOP_UP_STEPS &&
         (i == 0 || embedding.made_count == search_embed_count_max(model));
         i++) {
        search_embedding_step(index, filter->view, &embedding);
    }
    search_sql_script(&index->sql, "BEGIN");
    search_index_load(index);
}

static enum search_meaning_state ask(struct search_meaning *meaning,
                                     struct search_filter *filter,
                                     struct search_model *model, uint64_t claim)
{
    const struct search_query *query = filter->query;
    const bool is_hurried = filter->asker->has_budget;
    const bool is_table = search_model_is_table(model);
    struct search_index *index = filter->index;

    if (is_table && search_model_map(model, false) != ASSAY_OK) {
        return SEARCH_MEANING_UNAVAILABLE;
    }
    if (!search_embed_has_words(query->words)) {
        return SEARCH_MEANING_ON;
    }
    if (!is_hurried && !query->spares_model && !index->is_temporary &&
        search_embedding_is_behind(index, model)) {
        top_up(filter, model);
    }
    if (!search_embedding_fits(index, model)) {
        return SEARCH_MEANING_UNAVAILABLE;
    }
    if (!search_vectors_get(index, claim, &meaning->question) &&
        (query->spares_model ||
         search_embed(model, is_hurried ? SEARCH_HURRIED : SEARCH_PATIENT,
                      &query->words, 1, &meaning->question) != ASSAY_OK)) {
        meaning->question.count = 0;
        return SEARCH_MEANING_UNAVAILABLE;
    }
    return search_embedding_is_behind(index, model) ? SEARCH_MEANING_PARTIAL
                                                    : SEARCH_MEANING_ON;
}

static float share_of(float score, float best)
{
    return score > 0 ? score / best : 0;
}

static int compare_neighbours(const void *left, const void *right)
{
    const struct search_neighbour *a = left;
    const struct search_neighbour *b = right;

    if (a->score != b->score) {
        return a->score > b->score ? -1 : 1;
    }
    return system_array_order(a->claim, b->claim);
}

static float inverse_length(const struct search_vector *vector)
{
    int32_t sum = 0;

    for (size_t i = 0; i < vector->count; i++) {
        sum += vector->values[i] * vector->values[i];
    }
    return search_vector_inverse_root((float)sum);
}

/* The cosine as seen from a centre. */
static float lead_of(const struct search_vector *question,
                     const struct search_vector *vector, const float *centre)
{
    const float scales[] = {inverse_length(question), inverse_length(vector)};
    float both = 0;
    float squares[] = {0, 0};

    for (size_t i = 0; i < question->count; i++) {
        const float a = (float)question->values[i] * scales[0] - centre[i];
        const float b = (float)vector->values[i] * scales[1] - centre[i];

        both += a * b;
        squares[0] += a * a;
        squares[1] += b * b;
    }
    return both * search_vector_inverse_root(squares[0] * squares[1]);
}

static bool get(struct search_meaning *meaning, struct search_index *index,
                size_t at, struct search_vector *vector_out)
{
    if (!search_vectors_get(index, meaning->list[at].claim, vector_out)) {
        return false;
    }
    if (vector_out->count != meaning->question.count) {
        meaning->state = SEARCH_MEANING_UNAVAILABLE; /* A swapped model. */
    }
    return vector_out->count == meaning->question.count;
}

static void find_nearness(struct search_meaning *meaning,
                          struct search_index *index)
{
    struct search_vector vector;

    for (size_t i = 0; i < meaning->count; i++) {
        struct search_neighbour *one = &meaning->list[i];

        one->has_vector = get(meaning, index, i, &vector);
        if (one->has_vector) {
            one->nearness = (search_vector_cosine(&meaning->question, &vector) -
                             meaning->model.choice.baseline) /
                            (1 - meaning->model.choice.baseline);
        }
        one->score = one->nearness;
    }
    qsort(meaning->list, meaning->count, sizeof(meaning->list[0]),
          compare_neighbours);
}

static void find_leads(struct search_meaning *meaning,
                       struct search_index *index)
{
    float centre[SEARCH_DIMENSIONS_MAX] = {0};
    struct search_vector vector;

    for (size_t i = 0; i < meaning->count && i < CROWD; i++) {
        if (get(meaning, index, i, &vector)) {
            const float scale = inverse_length(&vector) * CROWD_SHARE / CROWD;

            for (size_t n = 0; n < vector.count; n++) {
                centre[n] += (float)vector.values[n] * scale;
            }
        }
    }
    for (size_t i = 0; i < meaning->count; i++) {
        if (get(meaning, index, i, &vector)) {
            meaning->list[i].lead =
                lead_of(&meaning->question, &vector, centre);
        }
    }
}

/* The list is in the order of nearness. Only a claim's own text counts here.
 * The titles of its reviews take longer to read, so they count only for the
 * best claims. */
static void find_fits(struct search_meaning *meaning, struct search_best *best)
{
    struct assay_claim claim;
    struct store_row row;

    for (size_t i = 0; i < meaning->count; i++) {
        struct search_neighbour *one = &meaning->list[i];

        if ((i < FITTED || one->is_worded) &&
            search_filter_row(meaning->filter, one->claim, &row) &&
            row.record.body.data != NULL &&
            assay_claim_read_into(row.record.body, &claim, NULL) == ASSAY_OK) {
            one->fit = search_fit_of(&meaning->fit, claim.text);
        }
        best->fit = one->fit > best->fit ? one->fit : best->fit;
    }
}

/* A claim that has no vector yet must not fall behind those with worse words.
 */
static void guess_leads(struct search_meaning *meaning,
                        const struct search_ranking *ranking,
                        const struct search_best *best)
{
    float lead = 0;

    for (size_t i = 0; i < meaning->count; i++) {
        struct search_neighbour *one = &meaning->list[i];

        search_ranking_recall(ranking, one->claim, one->words);
        one->score = search_meaning_score(
            meaning, ranking, &(struct search_neighbour){.fit = one->fit},
            one->words, best);
    }
    qsort(meaning->list, meaning->count, sizeof(meaning->list[0]),
          compare_neighbours);
    for (size_t i = meaning->count; i-- > 0;) {
        struct search_neighbour *one = &meaning->list[i];

        lead = one->lead > lead && one->score > 0 ? one->lead : lead;
        one->lead = one->has_vector ? one->lead : lead;
        one->score =
            search_meaning_score(meaning, ranking, one, one->words, best);
    }
}

static bool sees(struct search_filter *filter, uint64_t claim)
{
    struct store_row row;
    struct store_item item;

    return search_filter_row(filter, claim, &row) &&
           search_sql_ok(&filter->index->sql,
                         store_item_fill(filter->view, &row, false, &item)) &&
           search_filter_reads(filter, &item);
}

static bool may_pass(void *context, uint64_t claim)
{
    const struct passing *passing = context;
    struct search_filter *filter = passing->filter;

    return claim <= store_view_last_lsn(filter->view) &&
           (filter->facet_count == 0 ||
            passing->counts[claim] == filter->facet_count) &&
           sees(filter, claim);
}

/* One pass through each list is quicker than a look-up for each near claim. */
static void count_lists(struct passing *passing)
{
    const struct search_filter *filter = passing->filter;

    for (size_t i = 0; i < filter->facet_count; i++) {
        struct search_statement *rows = SEARCH_SQL(
            &filter->index->sql, "SELECT claim FROM lists WHERE facet = ?",
            filter->facets[i]);

        while (search_sql_next(rows)) {
            const uint64_t claim = search_sql_number(rows, 0);

            if (claim <= store_view_last_lsn(filter->view) &&
                passing->counts[claim] == i) {
                passing->counts[claim]++;
            }
        }
    }
}

static size_t find_nearest(struct search_meaning *meaning,
                           uint64_t claims_out[SEARCH_NEAREST_MAX])
{
    struct search_filter *filter = meaning->filter;
    struct passing passing = {filter,
                              calloc(filter->facet_count > 0
                                         ? store_view_last_lsn(filter->view) + 1
                                         : 1,
                                     1)};

    if (passing.counts == NULL) {
        (void)search_sql_ok(&filter->index->sql, ASSAY_E_NOMEM);
        return 0;
    }
    count_lists(&passing);
    const size_t count = search_vectors_nearest(
        filter->index, &meaning->question,
        &(struct search_sight){may_pass, &passing}, claims_out);

    free(passing.counts);
    return count;
}

static void add(struct search_meaning *meaning, uint64_t claim, bool is_worded)
{
    if (meaning->count < sizeof(meaning->list) / sizeof(meaning->list[0]) &&
        search_meaning_of(meaning, claim).claim == 0) {
        meaning->list[meaning->count++] =
            (struct search_neighbour){.claim = claim, .is_worded = is_worded};
    }
}

void search_meaning_begin(struct search_meaning *meaning,
                          struct search_filter *filter, uint64_t claim)
{
    struct search_model *model = &meaning->model;
    const enum assay_err err =
        search_model_open(store_view_ledger(filter->view), false, model);
    const bool is_table = search_model_is_table(model);

    meaning->count = meaning->question.count = 0;
    meaning->filter = filter;
    meaning->listed_min = is_table ? TABLE_LISTED_MIN : SERVER_LISTED_MIN;
    meaning->related_min = is_table ? TABLE_RELATED_MIN : SERVER_RELATED_MIN;
    if (err == ASSAY_OK) {
        meaning->state = ask(meaning, filter, model, claim);
    } else {
        meaning->state = err == ASSAY_E_NOT_FOUND || err == ASSAY_E_VERSION
                             ? SEARCH_MEANING_OFF
                             : SEARCH_MEANING_UNAVAILABLE;
    }
}

void search_meaning_end(struct search_meaning *meaning)
{
    search_fit_end(&meaning->fit, meaning->filter->index);
    search_model_close(&meaning->model);
}

void search_meaning_add(struct search_meaning *meaning, uint64_t claim)
{
    if (meaning->question.count > 0 && sees(meaning->filter, claim)) {
        add(meaning, claim, true);
    }
}

void search_meaning_rank(struct search_meaning *meaning,
                         const struct search_ranking *ranking)
{
    uint64_t claims[SEARCH_NEAREST_MAX];
    const size_t count = find_nearest(meaning, claims);
    struct search_best best = {};

    for (size_t i = 0; i < count; i++) {
        add(meaning, claims[i], false);
    }
    find_nearness(meaning, ranking->index);
    find_leads(meaning, ranking->index);
    memcpy(best.words, ranking->best, sizeof(best.words));
    if (search_model_is_table(&meaning->model)) {
        search_fit_begin(&meaning->fit, &meaning->model.table, ranking,
                         meaning->filter->query->words);
        find_fits(meaning, &best);
    }
    guess_leads(meaning, ranking, &best);
    qsort(meaning->list, meaning->count, sizeof(meaning->list[0]),
          compare_neighbours);
}

struct search_neighbour search_meaning_of(const struct search_meaning *meaning,
                                          uint64_t claim)
{
    for (size_t i = 0; i < meaning->count; i++) {
        if (meaning->list[i].claim == claim) {
            return meaning->list[i];
        }
    }
    return (struct search_neighbour){.claim = 0};
}

float search_meaning_score(const struct search_meaning *meaning,
                           const struct search_ranking *ranking,
                           const struct search_neighbour *near,
                           const float scores[SEARCH_FAMILIES],
                           const struct search_best *best)
{
    const float stems =
        share_of(scores[SEARCH_STEMS], best->words[SEARCH_STEMS]);
    const float pieces =
        share_of(scores[SEARCH_PIECES], best->words[SEARCH_PIECES]);

    if (search_model_is_table(&meaning->model)) {
        return share_of(near->fit, best->fit) +
               TABLE_WEIGHT_OF_LEAD * near->lead +
               TABLE_WEIGHT_OF_PIECES * pieces;
    }
    return near->lead + WEIGHT_OF_STEMS * stems + WEIGHT_OF_PIECES * pieces +
           WEIGHT_OF_SHARE * share_of(scores[SEARCH_PIECES], ranking->total);
}
