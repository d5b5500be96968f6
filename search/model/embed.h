/* SPDX-License-Identifier: Apache-2.0 */
/*
 * embed.h - the vectors of texts, from the table or from a server.
 */
#ifndef ASSAY_SEARCH_MODEL_EMBED_H
#define ASSAY_SEARCH_MODEL_EMBED_H

#include "server.h"

/* How many texts the model takes at once. */
size_t search_embed_count_max(const struct search_model *model);

/* Addresses and signs alone have no meaning for a model. */
bool search_embed_has_words(struct assay_bytes text);

/* The errors are those of search_server_ask and search_model_map. */
ASSAY_MUST_CHECK
enum assay_err search_embed(struct search_model *model,
                            enum search_patience patience,
                            const struct assay_bytes *texts, size_t count,
                            struct search_vector *vectors_out);

/* Reads all of the table. Or it asks the server for a few sentences, and sets
 * the choice's baseline; ASSAY_E_MALFORMED then also means that the model can't
 * tell which of them mean the same. */
ASSAY_MUST_CHECK enum assay_err search_embed_try(struct search_model *model);

#endif
