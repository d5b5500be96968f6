/* SPDX-License-Identifier: Apache-2.0 */
/*
 * standby.h - the records for which a node may have to stand in as a witness
 * (ranking.h). The list is only in memory: a node that starts reads its ledger
 * again, and waits anew. Not installed.
 */
#ifndef ASSAY_STORE_RECEIPTS_STANDBY_H
#define ASSAY_STORE_RECEIPTS_STANDBY_H

#include "../teams/follows.h"
#include "protocol/buffer.h"
#include "receipts.h"

/* A record with so many witnesses needs no stand-in. */
#define STORE_WITNESSES_ENOUGH 3

/* The list is a buffer of these. A record may be added more than once. */
struct store_standby_entry {
    uint64_t lsn;
    uint64_t due_s;
};

struct store_standby_look {
    struct store_view *view;
    const struct store_series *series; /* This node's. */
    const struct store_teams *teams;   /* Those that count as witnesses. */
    uint64_t now_s;
    void (*name)(void *context, const struct store_row *row);
    void *context;

    bool has_more; /* Out: more is due than one look takes. */
};

/* Calls name for the records that are due and lack witnesses. They stay in the
 * list until the series has named them; the other due ones leave it. The view's
 * errors, and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_standby_look(struct assay_buffer *list,
                                  struct store_standby_look *look);

#endif
