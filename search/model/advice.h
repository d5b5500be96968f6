/* SPDX-License-Identifier: Apache-2.0 */
/*
 * advice.h - whether a desk should hear of the model.
 */
#ifndef ASSAY_SEARCH_MODEL_ADVICE_H
#define ASSAY_SEARCH_MODEL_ADVICE_H

#include "store/view.h"

/* Whether no model is on, and claims from all over the ledger have several
 * languages. A large ledger is only sampled. */
bool search_model_would_help(struct store_view *view);

/* The same, but true only once for a ledger. */
bool search_model_take_advice(struct store_view *view);

#endif
