/* SPDX-License-Identifier: Apache-2.0 */
/*
 * markup.h - finds the quotes that lack their page's markup, in a chain that
 * was walked without a look into its pages. Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_MARKUP_H
#define ASSAY_STORE_CHAIN_MARKUP_H

#include "chain.h"

/* Sets page_words in the places that may have the claim's very words, and in
 * those of the claim or source that quoting names; it may be NULL. A page that
 * can't be read is passed over. Give a chain as the walk has returned it. */
void store_chain_find_markup(struct store_view *view, struct store_chain *chain,
                             const struct assay_id *quoting);

/* The page_words of a source, which may be NULL, else the first of the claim;
 * or none. */
struct assay_bytes store_chain_page_words(const struct store_chain *chain,
                                          const struct assay_id *source);

/* Where such a chain lives. (chain.c) */
struct system_arena *store_chain_arena(struct store_chain *chain);

#endif
