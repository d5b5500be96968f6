/* SPDX-License-Identifier: Apache-2.0 */
/*
 * tracked.h - the corrections and removals of a team whose way to other desks
 * is followed.
 *
 * The parts of this folder: this one says what to ask about, needs.h which
 * records to ask for, and recipients.h whom to ask. answers.h keeps what they
 * said, and report.h sums it up for people. The node asks
 * (node/peers/delivery.h); everybody else only reads.
 *
 * Only public records are tracked, so a question reveals no draft. Errors are
 * the view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_DELIVERY_TRACKED_H
#define ASSAY_STORE_DELIVERY_TRACKED_H

#include "../view.h"
#include "protocol/buffer.h"

/* Of a team; older ones make room. It bounds the cost of a mass correction. */
#define STORE_TRACKED_MAX 256

/* How long other desks are asked. */
#define STORE_TRACKED_S ((uint64_t)7 * 86400)

/* The numbers are stored. If one act has several sorts, the last names it. */
enum store_tracked_sort {
    STORE_TRACKED_VERSION, /* An update, a new wording, or a comeback. */
    STORE_TRACKED_CORRECTION,
    STORE_TRACKED_REMOVAL
};

struct store_tracked {
    struct assay_id id;
    struct assay_id claim; /* Zeros for a saved page, which is on no claim. */
    enum store_tracked_sort sort;
    uint64_t since_s; /* When it became public in this ledger. */
};

static inline bool store_tracked_is_asked(const struct store_tracked *tracked,
                                          uint64_t now_s)
{
    return now_s < tracked->since_s + STORE_TRACKED_S;
}

/* "version", "correction" or "removal". */
const char *store_tracked_word(enum store_tracked_sort sort);

struct store_tracked_search {
    const struct assay_id *team;
    uint64_t after_lsn;
    uint64_t now_s;
    struct assay_buffer found; /* Of struct store_tracked, the oldest first. */
    size_t read_count;         /* The team's records that it had to read. */
};

/* Finds those that have become public after an LSN and within the week. One may
 * come more than once. The caller clears found. */
ASSAY_MUST_CHECK
enum assay_err store_tracked_find(struct store_view *view,
                                  struct store_tracked_search *search);

#endif
