/* SPDX-License-Identifier: Apache-2.0 */
/*
 * vectors.h - makes the vectors of claims, with progress, and says what is
 * wrong with a model.
 */
#ifndef ASSAY_CLI_QUERY_VECTORS_H
#define ASSAY_CLI_QUERY_VECTORS_H

#include "../context.h"
#include "search/index/maintenance.h"

/* Makes all that are missing. Ctrl-C stops it, and what is made stays. */
enum cli_exit cli_vectors_make(struct cli_context *context,
                               struct search_model *model);

/* The same if the ledger has a model. If that fails, words are left. */
enum cli_exit cli_vectors_make_if_on(struct cli_context *context);

/* Brings the index up to date, and counts. */
enum cli_exit cli_vectors_count(struct cli_context *context,
                                struct search_vector_counts *counts);

/* Reports why the model gave no vectors, and returns the exit code. */
enum cli_exit cli_vectors_report(const struct search_model *model,
                                 enum assay_err err);

#endif
