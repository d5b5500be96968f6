/* SPDX-License-Identifier: Apache-2.0 */
/*
 * exchange.h - receipts between nodes (docs/engineers/protocol.md section
 * 7.4). The calling thread must have no view open. Errors are the ledger's. Not
 * installed.
 */
#ifndef ASSAY_STORE_RECEIPTS_EXCHANGE_H
#define ASSAY_STORE_RECEIPTS_EXCHANGE_H

#include "protocol/buffer.h"
#include "receipts.h"

/* How often a node tells its peers what it has, unless it signs more often. */
#define STORE_RECEIPTS_ROUND_S 60

static inline uint64_t store_receipts_round_s(uint64_t interval_s)
{
    return interval_s < STORE_RECEIPTS_ROUND_S ? interval_s
                                               : STORE_RECEIPTS_ROUND_S;
}

/* Finds the series that a ledger keeps, as struct store_series: those of the
 * nodes that its followed teams have named. A mirror names its first node, and
 * gets that one's stamps, too. Empties the buffer first. */
ASSAY_MUST_CHECK
enum assay_err store_receipts_wanted(struct store_ledger *ledger,
                                     const struct assay_key *first_node,
                                     uint64_t now_s,
                                     struct assay_buffer *wanted);

/* Writes how far the ledger has these series. With since_s, it lists only the
 * series that have grown since then. */
ASSAY_MUST_CHECK
enum assay_err store_receipts_write_want(struct store_ledger *ledger,
                                         const struct assay_buffer *wanted,
                                         uint64_t since_s,
                                         struct assay_cbor_writer *want);

/* Writes a want for the series in which a peer's want shows it to be ahead. */
ASSAY_MUST_CHECK
enum assay_err store_receipts_write_lacking(struct store_ledger *ledger,
                                            const struct assay_buffer *wanted,
                                            struct assay_bytes peers_want,
                                            struct assay_cbor_writer *want);

/* Whether two lists from store_receipts_wanted have the same series. */
bool store_receipts_wanted_equal(const struct assay_buffer *left,
                                 const struct assay_buffer *right);

/* Writes as many of the receipts that a peer lacks as fit. */
ASSAY_MUST_CHECK
enum assay_err store_receipts_answer(struct store_ledger *ledger,
                                     struct assay_bytes want,
                                     struct assay_cbor_writer *answer);

struct store_receipts_intake {
    const struct assay_buffer *wanted;
    /* The sender, if this is its mirror: its times of arrival are kept. */
    const struct assay_key *first_node;
    uint64_t now_s;

    size_t added_count;
    bool has_forgery; /* The rest of the answer was not read. */
};

/* Stores those receipts of an answer that continue a wanted series. */
ASSAY_MUST_CHECK
enum assay_err store_receipts_take(struct store_ledger *ledger,
                                   struct assay_bytes answer,
                                   struct store_receipts_intake *intake);

#endif
