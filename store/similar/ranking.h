/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ranking.h - scores all wordings against a question: BM25 on stems plus BM25
 * on pieces, each divided by its best score. Failures go to the catalog's
 * sql.err.
 */
#ifndef ASSAY_STORE_SIMILAR_RANKING_H
#define ASSAY_STORE_SIMILAR_RANKING_H

#include "../catalog/catalog.h"

struct store_ranked {
    float score;
    uint32_t wording;
};

struct store_ranking {
    struct store_catalog *catalog;
    const struct store_terms *question; /* Borrowed. */
    float *weights;                     /* Of its terms. */
    struct store_ranked *heap;
    size_t count;
};

/* Clear the ranking after a failure, too. */
void store_ranking_init(struct store_ranking *ranking,
                        struct store_catalog *catalog,
                        const struct store_terms *question);
void store_ranking_clear(struct store_ranking *ranking);

/* The LSN of the next best claim; 0 at the end. */
uint64_t store_ranking_next(struct store_ranking *ranking);

/* The two scores of any terms, not divided. */
void store_ranking_score(const struct store_ranking *ranking,
                         const struct store_terms *terms,
                         float scores_out[STORE_FAMILIES]);

/* Raises best to scores where these are higher. */
void store_ranking_raise(float best[STORE_FAMILIES],
                         const float scores[STORE_FAMILIES]);

/* Makes one of two scores. */
float store_ranking_sum(const float scores[STORE_FAMILIES],
                        const float best[STORE_FAMILIES]);

#endif
