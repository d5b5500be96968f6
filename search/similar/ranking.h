/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ranking.h - scores all wordings against a question: BM25 on stems plus BM25
 * on pieces, each divided by its best score. Failures go to the index's
 * sql.err.
 *
 * The question's postings are read once, and added up one block at a time: a
 * block's scores fit into the processor's cache, and a ledger's don't. Only the
 * wordings above a floor are kept, in a heap. The few questions that use these
 * up add the postings again, with a lower floor.
 */
#ifndef ASSAY_SEARCH_SIMILAR_RANKING_H
#define ASSAY_SEARCH_SIMILAR_RANKING_H

#include "../index/index.h"

struct search_ranking {
    struct search_index *index;
    const struct search_terms *question; /* Borrowed. */
    float *weights;                      /* Of its terms. */
    float total;                         /* The weights of its pieces. */
    struct search_sums *sums;
    float best[SEARCH_FAMILIES];
    struct assay_buffer heap; /* Of the wordings with scores above floor. */
    size_t count;
    float floor;
};

/* Clear the ranking after a failure, too. */
void search_ranking_init(struct search_ranking *ranking,
                         struct search_index *index,
                         const struct search_terms *question);
void search_ranking_clear(struct search_ranking *ranking);

/* The weight of a term that so many wordings have: the rarer, the more. */
float search_ranking_weight(const struct search_ranking *ranking, float count);

/* The LSN of the next best claim; 0 at the end. */
uint64_t search_ranking_next(struct search_ranking *ranking);

/* The two scores of a claim as the index has it, not divided. */
void search_ranking_recall(const struct search_ranking *ranking, uint64_t claim,
                           float scores_out[SEARCH_FAMILIES]);

/* The two scores of any terms, not divided. */
void search_ranking_score(const struct search_ranking *ranking,
                          const struct search_terms *terms,
                          float scores_out[SEARCH_FAMILIES]);

/* Raises best to scores where these are higher. */
void search_ranking_raise(float best[SEARCH_FAMILIES],
                          const float scores[SEARCH_FAMILIES]);

/* Makes one of two scores. */
float search_ranking_sum(const float scores[SEARCH_FAMILIES],
                         const float best[SEARCH_FAMILIES]);

#endif
