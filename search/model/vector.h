/* SPDX-License-Identifier: Apache-2.0 */
/*
 * vector.h - what a model makes of a text: a direction, in 8 bits for each
 * dimension.
 */
#ifndef ASSAY_SEARCH_MODEL_VECTOR_H
#define ASSAY_SEARCH_MODEL_VECTOR_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The largest sentence models have so many. */
#define SEARCH_DIMENSIONS_MAX 4096

struct search_vector {
    size_t count;
    int8_t values[SEARCH_DIMENSIONS_MAX];
};

/* Rounds numbers so that the largest becomes 127. */
void search_vector_round(const float *values, size_t count, int8_t *out);

/* From -1 to 1; 0 if one is all zeros, or their counts differ. */
float search_vector_cosine(const struct search_vector *a,
                           const struct search_vector *b);

/* 1 / sqrt(value); 0 for 0. */
float search_vector_inverse_root(float value);

#endif
