/* SPDX-License-Identifier: Apache-2.0 */
/*
 * follow_rounds.h - visits what the open desks follow (follow.h), one address
 * at a time, each in a child "assay imports visit". Nothing is signed.
 */
#ifndef ASSAY_WEB_DESK_FOLLOW_ROUNDS_H
#define ASSAY_WEB_DESK_FOLLOW_ROUNDS_H

#include "desk.h"
#include "store/ledger.h"

#include <sys/types.h>

/* Begins with the ledger, the limits, and zeros. For one thread at a time. */
struct web_rounds {
    struct store_ledger *ledger;
    struct web_desk_limits limits;
    struct web_round *rounds;
    size_t count;
    uint64_t commits; /* Of the ledger, when its notes were read. */
    uint64_t stepped_s;
    uint64_t pruned_s;
    pid_t child; /* 0: none. */
    size_t child_index;
    unsigned step_count; /* Since it began. */
    /* Set when a visit could not be made or has crashed; the caller resets it.
     */
    bool has_failed;
};

/* Call it about once a second. It does what is due, and doesn't wait for a
 * child. The thread must have no view open, and must outlive the child. */
void web_rounds_step(struct web_rounds *rounds, uint64_t now_s);

/* Ends the visit that is running, and frees the list. */
void web_rounds_clear(struct web_rounds *rounds);

#endif
