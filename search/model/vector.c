/* SPDX-License-Identifier: Apache-2.0 */
#include "vector.h"

#include <string.h>

void search_vector_round(const float *values, size_t count, int8_t *out)
{
    float largest = 0;

    for (size_t i = 0; i < count; i++) {
        const float size = values[i] < 0 ? -values[i] : values[i];

        largest = size > largest ? size : largest;
    }
    for (size_t i = 0; i < count; i++) {
        const float value = largest > 0 ? values[i] / largest * INT8_MAX : 0;

        out[i] = (int8_t)(value + (value < 0 ? -0.5F : 0.5F));
    }
}

float search_vector_cosine(const struct search_vector *a,
                           const struct search_vector *b)
{
    int32_t both = 0;
    int32_t of_a = 0;
    int32_t of_b = 0;

    for (size_t i = 0; a->count == b->count && i < a->count; i++) {
        both += a->values[i] * b->values[i];
        of_a += a->values[i] * a->values[i];
        of_b += b->values[i] * b->values[i];
    }
    return (float)both * search_vector_inverse_root((float)of_a * (float)of_b);
}

/* Newton's method, from a guess that halves the exponent. Linking libm for this
 * would slow the start of every command. */
float search_vector_inverse_root(float value)
{
    uint32_t bits = 0;
    float root = 0;

    if (value <= 0) {
        return 0;
    }
    memcpy(&bits, &value, sizeof(bits));
    bits = (UINT32_C(381) << 22) - (bits >> 1);
    memcpy(&root, &bits, sizeof(root));
    for (int i = 0; i < 4; i++) {
        root *= 1.5F - 0.5F * value * root * root;
    }
    return root;
}
