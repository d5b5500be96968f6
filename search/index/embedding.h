/* SPDX-License-Identifier: Apache-2.0 */
/*
 * embedding.h - has the model make the vectors that the index lacks, the
 * newest claims first. Each step is one transaction.
 */
#ifndef ASSAY_SEARCH_INDEX_EMBEDDING_H
#define ASSAY_SEARCH_INDEX_EMBEDDING_H

#include "../model/embed.h"
#include "index.h"

/* Steps of one piece of work. The caller sets the first two members. */
struct search_embedding {
    struct search_model *model;
    enum search_patience patience;
    bool is_probed;     /* The model proved to be that of the vectors. */
    size_t made_count;  /* By the last step. */
    enum assay_err err; /* The model's, in the last step. */
};

/* Makes a few vectors; none if there is nothing to do. If the model has
 * changed, the first step drops all. The connection must have no transaction
 * open. */
void search_embedding_step(struct search_index *index, struct store_view *view,
                           struct search_embedding *embedding);

/* Whether the vectors were made by the chosen model. */
bool search_embedding_fits(struct search_index *index,
                           const struct search_model *model);

/* Whether there is work for a step. */
bool search_embedding_is_behind(struct search_index *index,
                                const struct search_model *model);

#endif
