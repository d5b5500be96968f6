/* SPDX-License-Identifier: Apache-2.0 */
/*
 * item.h - what is known of one record, with a memory of who speaks: the
 * records of a chain come from a few logs. Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_ITEM_H
#define ASSAY_STORE_CHAIN_ITEM_H

#include "../internal.h"
#include "chain.h"
#include "id_map.h"
#include "system/arena.h"

/* Names of teams by their ids, and who speaks by the grant. */
struct store_item_memo {
    struct store_kept kept; /* First: the view has this pointer. */
    struct store_view *view;
    struct assay_validity *validity;
    struct system_arena arena;
    struct store_id_map teams;
    struct store_id_map speakers;
};

/* Lends the memo of a view, which is not a batch's, until that ends; views of
 * the present hand it on to the next. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_item_memo_of(struct store_view *view,
                                  struct store_item_memo **memo_out);

/* As store_item_fill, through the memo. */
ASSAY_MUST_CHECK
enum assay_err store_item_fill_by(struct store_item_memo *memo,
                                  struct store_row *row, bool verify_signature,
                                  struct store_item *item_out);

#endif
