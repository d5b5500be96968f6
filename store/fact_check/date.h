/* SPDX-License-Identifier: Apache-2.0 */
/*
 * date.h - the date of a check: the one that its verdict states, or else when
 * that became public (protocol/rules/publication.h). Not installed.
 */
#ifndef ASSAY_STORE_FACT_CHECK_DATE_H
#define ASSAY_STORE_FACT_CHECK_DATE_H

#include "../chain/item.h"

struct store_date {
    uint64_t time_s;
    struct assay_bytes stated; /* Lent by the view; may be none. */
    struct assay_id by;        /* The record that made it public. */
};

/* The date of a claim or verdict. Other records have the time of signing, and a
 * reported check the date that it states. */
struct store_date store_date_of(const struct store_item *item);

/* The same without an item. The view's errors and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_date_find(struct store_view *view,
                               const struct assay_record *record,
                               struct store_date *date_out);

#endif
