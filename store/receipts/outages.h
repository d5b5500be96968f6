/* SPDX-License-Identifier: Apache-2.0 */
/*
 * outages.h - the times in which a node could not get its partners' records.
 * They count for a day after their end, so a memo keeps them over a restart.
 * Not installed.
 */
#ifndef ASSAY_STORE_RECEIPTS_OUTAGES_H
#define ASSAY_STORE_RECEIPTS_OUTAGES_H

#include "../ledger.h"

/* More than a day has room for, at over an hour each. */
#define STORE_OUTAGES_MAX 32

struct store_outage {
    uint64_t from_s; /* 0: there was none. */
    uint64_t to_s;
};

struct store_outages {
    const char *memo;                            /* Its name; static. */
    struct store_outage list[STORE_OUTAGES_MAX]; /* The newest first. */
};

/* A missing or damaged memo reads as empty. */
void store_outages_load(struct store_ledger *ledger, const char *memo,
                        struct store_outages *outages_out);

/* Adds one, or prolongs the newest if both begin together, and saves all. */
void store_outages_add(struct store_ledger *ledger,
                       struct store_outages *outages,
                       struct store_outage outage);

#endif
