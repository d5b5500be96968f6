/* SPDX-License-Identifier: Apache-2.0 */
/*
 * verbatim.h - whether a claim is in its speaker's own words. Not installed.
 */
#ifndef ASSAY_STORE_FACT_CHECK_VERBATIM_H
#define ASSAY_STORE_FACT_CHECK_VERBATIM_H

#include "../chain/chain.h"

/* Whether a place quotes the claim's text from a saved page, where it stands as
 * far as the chain knows. */
bool store_claim_is_verbatim(const struct store_chain *chain);

#endif
