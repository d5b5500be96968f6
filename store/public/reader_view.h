/* SPDX-License-Identifier: Apache-2.0 */
/*
 * reader_view.h - the ledger and its chains as the readers of a room get them.
 * Pages use it through present/readers/visit.h, and other programs through
 * check.h. Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_READER_VIEW_H
#define ASSAY_STORE_PUBLIC_READER_VIEW_H

#include "../chain/chain.h"
#include "visibility.h"

/* Wordings that are too many to be joined cost a chain each. The page at which
 * this limit is reached shows no rating, and links to the next wording. */
#define STORE_READER_WORDINGS_MAX 256

/* Begins a view that gives only the bodies that the room shows. The errors of
 * store_view_mask. */
ASSAY_MUST_CHECK
enum assay_err store_reader_view(struct store_visibility *room,
                                 uint64_t as_of_s,
                                 struct store_view **view_out);

/* The chain of a claim in such a view. ASSAY_E_NOT_FOUND also if the room does
 * not show the claim. Ignores the teams and the filter in the options. */
ASSAY_MUST_CHECK
enum assay_err store_reader_chain(struct store_visibility *room,
                                  struct store_view *view,
                                  const struct assay_id *claim,
                                  const struct store_check_options *options,
                                  struct store_chain **chain_out);

/* Finds the wording to which readers are led from that chain. False if its
 * claim is the one that is shown, and in a look at the past. */
bool store_reader_next_wording(struct store_visibility *room,
                               struct store_view *view,
                               const struct store_chain *chain,
                               struct assay_id *next_out);

#endif
