/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lineage.h - every wording that a claim has ever had in public.
 *
 * ../fact_check/wordings.h says what a check consists of today. What was taken
 * from readers needs more: here a retracted link or wording still connects, and
 * there is no limit, so neither frees a wording by accident. Errors are the
 * view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_LINEAGE_H
#define ASSAY_STORE_CHAIN_LINEAGE_H

#include "../view.h"

enum store_direction { STORE_ALL_WORDINGS, STORE_EARLIER, STORE_LATER };

struct store_lineage_entry {
    struct assay_id id;
    size_t from_index; /* The entry from which it was reached, */
    uint64_t linked_s; /* and when that link was published, by its signer. */
};

struct store_lineage {
    struct store_lineage_entry *entries; /* The first was asked for. */
    size_t count;
};

/* Any record that is not a held claim is alone in its lineage. Clear the result
 * also after a failure. */
ASSAY_MUST_CHECK
enum assay_err store_lineage_find(struct store_view *view,
                                  const struct assay_id *id,
                                  enum store_direction direction,
                                  struct store_lineage *lineage_out);

bool store_lineage_has(const struct store_lineage *lineage,
                       const struct assay_id *id);

void store_lineage_clear(struct store_lineage *lineage);

#endif
