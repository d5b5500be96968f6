/* SPDX-License-Identifier: Apache-2.0 */
/*
 * witnesses.h - who else had a record, by the receipts in a ledger. Errors
 * are the view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_RECEIPTS_WITNESSES_H
#define ASSAY_STORE_RECEIPTS_WITNESSES_H

#include "protocol/buffer.h"
#include "receipts.h"

/* Three desks and an authority. More would only lengthen pages and proofs. */
#define STORE_WITNESSES_MAX 4

/* Set the first three, and leave zeros in the others. */
struct store_witness_search {
    struct store_view *view;
    /* Whether a team may be named as a witness. */
    bool (*accepts)(void *context, const struct assay_id *team);
    void *context;

    bool has_desks;
    struct assay_buffer desks;
};

/* The earliest of each team and authority, those that vouch first. */
struct store_witnesses {
    size_t count;
    struct assay_witness list[STORE_WITNESSES_MAX];
    uint64_t rows[STORE_WITNESSES_MAX];
    uint64_t ranks[STORE_WITNESSES_MAX];
    struct assay_id desks[STORE_WITNESSES_MAX]; /* As in a testimony. */
};

/* Leaves out nodes that no other accepted team has named. */
ASSAY_MUST_CHECK
enum assay_err store_witnesses_find(struct store_witness_search *search,
                                    const struct assay_record *record,
                                    struct store_witnesses *witnesses_out);

void store_witness_search_clear(struct store_witness_search *search);

#endif
