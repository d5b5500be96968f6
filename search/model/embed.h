/* SPDX-License-Identifier: Apache-2.0 */
/*
 * embed.h - asks the model's server for vectors, by POST /v1/embeddings.
 */
#ifndef ASSAY_SEARCH_MODEL_EMBED_H
#define ASSAY_SEARCH_MODEL_EMBED_H

#include "model.h"
#include "vector.h"

/* Texts in one request. A search may have to wait behind them. */
#define SEARCH_EMBED_MAX 8

enum search_patience {
    SEARCH_HURRIED,    /* An answer that a server owes. One asks at a time. */
    SEARCH_BACKGROUND, /* Waits longer, but not for the server to start. */
    SEARCH_PATIENT
};

/* Addresses and signs alone have no meaning for a model. */
bool search_embed_has_words(struct assay_bytes text);

/* Only the beginning of a long text counts, and no address in it. ASSAY_E_BUSY
 * if the server is starting, resting or slow, ASSAY_E_LIMIT if it refuses a
 * text, ASSAY_E_IO if it fails, ASSAY_E_MALFORMED for a wrong answer,
 * ASSAY_E_STOPPED, ASSAY_E_LIBRARY, ASSAY_E_NOMEM; each with a detail. */
ASSAY_MUST_CHECK
enum assay_err search_embed(struct search_model *model,
                            enum search_patience patience,
                            const struct assay_bytes *texts, size_t count,
                            struct search_vector *vectors_out);

/* Asks for a few sentences, and sets the choice's baseline. ASSAY_E_MALFORMED
 * also if the model can't tell which of them mean the same. */
ASSAY_MUST_CHECK enum assay_err search_embed_try(struct search_model *model);

#endif
