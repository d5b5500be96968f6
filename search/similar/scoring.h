/* SPDX-License-Identifier: Apache-2.0 */
/*
 * scoring.h - reads a proposed claim from the asker's view, and scores it
 * against the question. Failures go to the index's sql.err.
 */
#ifndef ASSAY_SEARCH_SIMILAR_SCORING_H
#define ASSAY_SEARCH_SIMILAR_SCORING_H

#include "../index/wording.h"
#include "difference.h"
#include "meaning.h"

struct search_scored {
    struct search_hit hit;
    struct search_terms terms; /* Of the claim's text alone. */
    float scores[SEARCH_FAMILIES];
    float fit; /* Of its whole wording, once it is sorted by meaning. */
    float score;
    double share; /* Of its pieces, those that the question has. */
    bool is_same_text;
    bool is_ahead; /* Of many rivals, by its words. */
};

/* The caller sets the filter and except; the rest begins as zeros. */
struct search_scoring {
    struct search_filter filter;
    const struct assay_id *except;
    struct search_ranking ranking;
    struct search_meaning meaning;
    struct search_terms question;
    struct search_compared_text asked;
    struct search_wording wording; /* These two are of one claim. */
    struct search_terms terms;
    struct search_scored *list; /* The caller's, with room for what it adds. */
    size_t count;
};

enum search_outcome { SEARCH_ADDED, SEARCH_UNLIKE, SEARCH_LEFT_OUT };

/* Ranks by words, in an index that is being read. End it in any case. */
void search_scoring_begin(struct search_scoring *scoring);
void search_scoring_end(struct search_scoring *scoring);

/* Adds a claim to the list, unless it is there, does not pass the filter, or is
 * neither like the question nor near it. */
enum search_outcome search_scoring_add(struct search_scoring *scoring,
                                       uint64_t claim, bool is_near);

/* Sorts the list from an index on, the best first. */
void search_scoring_sort(struct search_scoring *scoring, size_t from,
                         bool by_meaning);

/* How alike the texts of two claims are, from 0 to 1. */
double search_scored_compare(const struct search_scored *a,
                             const struct search_scored *b);

void search_scored_clear(struct search_scored *scored);

#endif
