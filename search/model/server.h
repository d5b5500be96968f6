/* SPDX-License-Identifier: Apache-2.0 */
/*
 * server.h - asks an operator's server for vectors, by POST /v1/embeddings.
 */
#ifndef ASSAY_SEARCH_MODEL_SERVER_H
#define ASSAY_SEARCH_MODEL_SERVER_H

#include "model.h"
#include "vector.h"

/* Texts in one request. A search may have to wait behind them. */
#define SEARCH_SERVER_TEXTS_MAX 8

enum search_patience {
    SEARCH_HURRIED, /* An answer that a node owes. One asks at a time. */
    SEARCH_BACKGROUND,
    SEARCH_PATIENT
};

/* Only the beginning of a long text counts, and no address in it. ASSAY_E_BUSY
 * if the server is starting, resting or slow, ASSAY_E_LIMIT if it refuses a
 * text, ASSAY_E_IO if it fails, ASSAY_E_MALFORMED for a wrong answer,
 * ASSAY_E_STOPPED, ASSAY_E_LIBRARY, ASSAY_E_NOMEM; each with a detail. */
ASSAY_MUST_CHECK
enum assay_err search_server_ask(struct search_model *model,
                                 enum search_patience patience,
                                 const struct assay_bytes *texts, size_t count,
                                 struct search_vector *vectors_out);

#endif
