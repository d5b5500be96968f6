/* SPDX-License-Identifier: Apache-2.0 */
/*
 * outages.h - the times in which a node could not get its partners' records.
 * They count for a day after their end, so a memo keeps them over a restart.
 * Not installed.
 */
#ifndef ASSAY_STORE_RECEIPTS_OUTAGES_H
#define ASSAY_STORE_RECEIPTS_OUTAGES_H

#include "../view.h"

/* More than a day has room for, at over an hour each. */
#define STORE_OUTAGES_MAX 32

struct store_outage {
    uint64_t from_s; /* 0: there was none. */
    uint64_t to_s;
};

struct store_outage_list {
    const char *memo;                            /* Its name; static. */
    struct store_outage list[STORE_OUTAGES_MAX]; /* The newest first. */
};

/* Begins as zeros. */
struct store_outages {
    struct store_outage down; /* Before the node started. */
    /* The long ones, also of earlier starts. */
    struct store_outage_list stopped;
    struct store_outage_list cut_off; /* Long times without any peer. */
    uint64_t alone_since_s;           /* 0: it has a peer. */
};

/* Loads the memos, and notes that the node has been down since it last heard a
 * peer. Stamps have a memo of their own, and need no peer. A missing or damaged
 * memo reads as empty. */
void store_outages_note_start(struct store_outages *outages,
                              struct store_ledger *ledger, bool is_for_stamps,
                              uint64_t now_s);

void store_outages_note_peers(struct store_outages *outages,
                              struct store_ledger *ledger, bool has_peer,
                              uint64_t now_s);

/* Whether a record is dated within such an outage, and came within a day of its
 * end. */
bool store_outages_was_stopped(const struct store_outages *outages,
                               const struct store_row *row);
bool store_outages_was_cut_off(const struct store_outages *outages,
                               const struct store_row *row);

#endif
