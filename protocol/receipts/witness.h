/* SPDX-License-Identifier: Apache-2.0 */
/*
 * witness.h - what a receipt says about one record: who else had it, by
 * when, and whether that counts (docs/engineers/records.md section 14.2). None
 * of this changes a standing.
 */
#ifndef ASSAY_PROTOCOL_RECEIPTS_WITNESS_H
#define ASSAY_PROTOCOL_RECEIPTS_WITNESS_H

#include "../rules/validity.h"
#include "receipt.h"

/* The first three vouch for a time. */
enum assay_witness_state {
    ASSAY_WITNESS_SOUND,
    ASSAY_WITNESS_FORMER, /* The node is no longer part of that desk. */
    ASSAY_WITNESS_STAMP,  /* The caller checks the token. */
    ASSAY_WITNESS_CLOCK,  /* Its clock or the author's is wrong. */
    ASSAY_WITNESS_OWN,    /* The author's own node. */
    ASSAY_WITNESS_UNKNOWN /* No desk has named the node. */
};

struct assay_witness {
    enum assay_witness_state state;
    enum assay_receipt_sort sort;
    struct assay_key node;
    bool has_team;
    struct assay_id team;
    struct assay_bytes name; /* The team's or the authority's; or none. */
    uint64_t time_s;
    struct assay_id own_desk; /* The record that makes it the author's own. */
};

/* How a record's own date compares with its first witness. */
enum assay_dating {
    ASSAY_DATING_PLAIN, /* Nothing is to be said. */
    ASSAY_DATING_OLDER, /* From before the receipts, or from an archive. */
    ASSAY_DATING_LATE   /* A witness was watching, and got it much later. */
};

/* A receipt whose signature is right, with what a ledger or proof adds. */
struct assay_testimony {
    struct assay_receipt receipt;
    struct assay_key node;
    struct assay_id desk; /* A desk record that names the node; or zeros. */
    uint64_t received_s;
};

/* Judges a receipt that names a record. The name borrows from the view or the
 * receipt. Errors are the view's and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err assay_witness_judge(const struct assay_log_view *view,
                                   struct assay_validity *validity,
                                   const struct assay_testimony *testimony,
                                   const struct assay_record *record,
                                   struct assay_witness *witness_out);

static inline bool assay_witness_vouches(const struct assay_witness *witness)
{
    return witness->state <= ASSAY_WITNESS_STAMP;
}

enum assay_dating assay_dating_of(const struct assay_record *record,
                                  const struct assay_witness *witnesses,
                                  size_t count);

/* For programs; static. The name of ASSAY_DATING_PLAIN is NULL. */
const char *assay_witness_state_name(enum assay_witness_state state);
const char *assay_dating_name(enum assay_dating dating);

/* Whether a kind's records get receipts of their own. */
static inline bool assay_kind_is_witnessed(uint64_t kind)
{
    return kind == ASSAY_KIND_VERDICT || kind == ASSAY_KIND_CAPTURE;
}

/* Whether a stated time is far before another one. */
static inline bool assay_time_is_far_before(uint64_t stated_s, uint64_t seen_s)
{
    return stated_s + UINT64_C(86400) < seen_s;
}

#endif
