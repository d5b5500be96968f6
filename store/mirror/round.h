/* SPDX-License-Identifier: Apache-2.0 */
/*
 * round.h - what a mirror asks of its first node next (PROTOCOL 7.3). It
 * knows neither connections nor time. Errors are those of take.h; begin again
 * with store_mirror_forget. Not installed.
 */
#ifndef ASSAY_STORE_MIRROR_ROUND_H
#define ASSAY_STORE_MIRROR_ROUND_H

#include "../teams/restored.h"
#include "lists.h"
#include "protocol/buffer.h"

struct store_mirror_state {
    uint64_t last_lsn;
    uint64_t record_count;
    uint64_t record_bytes;
    uint64_t erasures;
    struct store_restored_shift shift;
    uint8_t choices[ASSAY_HASH_SIZE]; /* With the teams and the shift. */
};

enum store_mirror_outcome {
    STORE_MIRROR_GOES_ON,
    STORE_MIRROR_IN_STEP, /* It has all of the state that began the round. */
    STORE_MIRROR_AGAIN,   /* The first node has dropped rows meanwhile. */
    STORE_MIRROR_DIVERGED /* The ledger is marked as stale now. */
};

/* Set the ledger, and call store_mirror_forget. */
struct store_mirror {
    struct store_ledger *ledger;
    enum store_mirror_list list; /* That is being fetched. */
    /* As in take.h; the caller resets it to UINT64_MAX. */
    uint64_t capture_lsn;

    struct store_mirror_state theirs;
    struct store_mirror_state copied; /* By the last round. */
    bool has_same_origin; /* Its oldest row is the first node's, too. */
    bool has_copied;
    bool has_new_rows;
    uint64_t own_lsn;   /* When the round began. */
    uint64_t after_lsn; /* Of rows and bodies. */
    uint64_t asked_lsn; /* The last in a want for bodies. */
    struct store_mirror_entry place;
    struct assay_buffer teams;
    struct assay_buffer choices;
};

/* Frees what it holds. The next round fetches every list. */
void store_mirror_forget(struct store_mirror *mirror);

/* The data of the next want. */
ASSAY_MUST_CHECK
enum assay_err store_mirror_want(struct store_mirror *mirror,
                                 struct assay_cbor_writer *want);

/* Takes the answer to it. */
ASSAY_MUST_CHECK
enum assay_err store_mirror_take(struct store_mirror *mirror,
                                 struct assay_bytes piece, uint64_t now_s,
                                 enum store_mirror_outcome *outcome_out);

#endif
