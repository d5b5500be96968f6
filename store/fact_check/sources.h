/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sources.h - the sources that readers get with a check. Not installed.
 */
#ifndef ASSAY_STORE_FACT_CHECK_SOURCES_H
#define ASSAY_STORE_FACT_CHECK_SOURCES_H

#include "../chain/chain.h"

/* Goes through the sources of joined claims by stance, each once. Begin with
 * whole and zeros. */
struct store_source_walk {
    const struct store_chain *whole;
    const struct store_source *source;
    size_t stance_index;
    size_t chain_index;
    size_t index;
};

bool store_source_next(struct store_source_walk *walk);

#endif
