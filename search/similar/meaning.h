/* SPDX-License-Identifier: Apache-2.0 */
/*
 * meaning.h - compares a question with claims by their vectors, and ranks by
 * meaning and words together. Failures of the index go to its sql.err.
 */
#ifndef ASSAY_SEARCH_SIMILAR_MEANING_H
#define ASSAY_SEARCH_SIMILAR_MEANING_H

#include "../index/vectors.h"
#include "../model/model.h"
#include "../query/filter.h"
#include "word_fit.h"

/* The best claims by words that are compared by meaning, too. */
#define SEARCH_MEANING_WORDED 64

struct search_neighbour {
    uint64_t claim;
    bool is_worded; /* Its words have found it. */
    bool has_vector;
    float nearness; /* The cosine, less what unrelated sentences have. */
    float lead;     /* The cosine without what all near claims share. */
    float fit;      /* Of its text, word by word; only with the table. */
    float words[SEARCH_FAMILIES];
    float score;
};

/* Begin with zeros. */
struct search_meaning {
    enum search_meaning_state state;
    struct search_model model;
    struct search_fit fit;
    /* The nearness from which a claim is listed, and from which it is not weak.
     */
    float listed_min;
    float related_min;
    struct search_filter *filter;
    struct search_vector question; /* Its count is 0 if it has none. */
    struct search_neighbour list[SEARCH_NEAREST_MAX + SEARCH_MEANING_WORDED];
    size_t count;
};

/* Gets the question's vector; claim is the question's LSN, or 0. The index is
 * being read. An asker without a budget first has a few missing vectors made.
 */
void search_meaning_begin(struct search_meaning *meaning,
                          struct search_filter *filter, uint64_t claim);

void search_meaning_end(struct search_meaning *meaning);

/* Adds a claim that words have found. */
void search_meaning_add(struct search_meaning *meaning, uint64_t claim);

/* Adds the nearest claims, and sorts the list, the best first. */
void search_meaning_rank(struct search_meaning *meaning,
                         const struct search_ranking *ranking);

/* Zeros for a claim that is not in the list. */
struct search_neighbour search_meaning_of(const struct search_meaning *meaning,
                                          uint64_t claim);

/* The best scores of some claims. */
struct search_best {
    float words[SEARCH_FAMILIES];
    float fit;
};

/* Makes one score of a lead, a fit and the two scores of words. */
float search_meaning_score(const struct search_meaning *meaning,
                           const struct search_ranking *ranking,
                           const struct search_neighbour *near,
                           const float scores[SEARCH_FAMILIES],
                           const struct search_best *best);

#endif
