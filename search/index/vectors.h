/* SPDX-License-Identifier: Apache-2.0 */
/*
 * vectors.h - the vector of each claim's text, and of nothing else, so that no
 * hidden verdict can lead to a claim.
 *
 * A search reads only the sign of each number, an eighth of the bytes, to
 * choose the vectors that are worth comparing.
 */
#ifndef ASSAY_SEARCH_INDEX_VECTORS_H
#define ASSAY_SEARCH_INDEX_VECTORS_H

#include "../model/vector.h"
#include "index.h"

/* The claims that are nearest by their signs, and the nearest in each language.
 */
#define SEARCH_NEAREST 200
#define SEARCH_LANGUAGE_MARKS 256
#define SEARCH_NEAREST_MAX (SEARCH_NEAREST + SEARCH_LANGUAGE_MARKS)

/* Notes that a claim needs a vector, or removes it. */
void search_vectors_note(struct search_index *index, uint64_t claim,
                         bool has_text);

/* Does nothing unless the claim still needs one: it may be erased by now. */
void search_vectors_put(struct search_index *index, uint64_t claim,
                        struct assay_bytes lang,
                        const struct search_vector *vector);

/* False if the claim has none. */
bool search_vectors_get(struct search_index *index, uint64_t claim,
                        struct search_vector *vector_out);

/* Makes all claims need a vector again. */
void search_vectors_drop(struct search_index *index);

/* Which claims an asker sees. The others take nobody's place. */
struct search_sight {
    bool (*sees)(void *context, uint64_t claim);
    void *context;
};

/* Gives LSNs in no order, some perhaps twice, and returns their count. */
size_t search_vectors_nearest(struct search_index *index,
                              const struct search_vector *vector,
                              const struct search_sight *sight,
                              uint64_t claims_out[SEARCH_NEAREST_MAX]);

/* One byte for a tag's language; "pt-BR" has that of "pt". */
uint8_t search_vectors_language(struct assay_bytes tag);

/* Reads a vector from a column. */
bool search_vectors_read(struct assay_bytes bytes,
                         struct search_vector *vector_out);

#endif
