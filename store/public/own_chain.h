/* SPDX-License-Identifier: Apache-2.0 */
/*
 * own_chain.h - a check as its own desk has published it, for exports and lists
 * that have no room. Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_OWN_CHAIN_H
#define ASSAY_STORE_PUBLIC_OWN_CHAIN_H

#include "../chain/chain.h"

/* The chain of a claim for a desk, without drafts. Beside the desk, only the
 * claim's team counts. The errors of store_chain_walk. */
ASSAY_MUST_CHECK
enum assay_err store_own_chain(struct store_view *view,
                               const struct assay_id *claim,
                               const struct assay_id *desk,
                               struct store_chain **chain_out);

#endif
