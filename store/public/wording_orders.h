/* SPDX-License-Identifier: Apache-2.0 */
/*
 * wording_orders.h - how an operator's order to hide or erase one wording of a
 * claim passes to the others (docs/engineers/store.md). It passes forward to
 * the wordings that it has not kept, and a hiding also passes back in a desk's
 * own room. A black-out changes neither: a copy shares the orders, and the
 * exceptions, of its originals. Failures are noted in the visibility. Not
 * installed.
 */
#ifndef ASSAY_STORE_PUBLIC_WORDING_ORDERS_H
#define ASSAY_STORE_PUBLIC_WORDING_ORDERS_H

#include "visibility.h"

struct store_passed_order {
    bool is_found;
    struct assay_id wording; /* The one from which it has passed. */
    uint64_t at_s;
    bool is_late;        /* It has terms, and has passed forward. */
    bool is_replaced;    /* It has passed back. */
    bool is_on_original; /* The claim is a copy of a hidden wording. */
};

/* Whether a claim is hidden or erased by an order that may pass on. */
bool store_wording_order_exists(struct store_visibility *visibility,
                                const struct assay_id *claim);

/* Finds an order that has passed to a claim from another of its wordings. */
struct store_passed_order
store_wording_order_find(struct store_visibility *visibility,
                         const struct assay_id *claim);

/* Finds an order that has passed to a blacked-out copy from an original. */
struct store_passed_order
store_wording_order_find_on_original(struct store_visibility *visibility,
                                     const struct assay_id *copy);

/* Whether a claim is a draft that nothing published has replaced, and is hidden
 * by an order that will hide its blacked-out copy, too. */
bool store_wording_order_is_on_last_draft(struct store_visibility *visibility,
                                          const struct assay_record *claim);

#endif
