/* SPDX-License-Identifier: Apache-2.0 */
/*
 * decisions.h - what a ledger has decided about one desk beside its records:
 * hidden, shown again, released, erased, the import marks of erased checks,
 * partners, alliances and readers' reports. They are listed and merged as
 * bytes (docs/engineers/store.md), which are for the desk's own nodes alone.
 *
 * Two ledgers that have merged each other's lists have the same digest, and
 * merging a list again changes nothing. Errors are those of views, batches and
 * files. Not installed.
 */
#ifndef ASSAY_STORE_DESK_DECISIONS_H
#define ASSAY_STORE_DESK_DECISIONS_H

#include "../teams/heard.h"
#include "../write/batch.h"
#include "protocol/buffer.h"

/* A piece fits into a message between nodes, and has room for any decision. */
#define STORE_DECISIONS_PIECE_MAX 60000

/* A place in the list; begin with zeros. It holds in later views, too. */
struct store_decisions_cursor {
    uint8_t sort;
    struct assay_id after;
    bool is_done;
};

/* Replaces the content of piece with the next decisions. The last piece may be
 * empty. */
ASSAY_MUST_CHECK
enum assay_err store_decisions_list(struct store_view *view,
                                    const struct assay_id *desk,
                                    struct store_decisions_cursor *cursor,
                                    struct assay_buffer *piece);

/* The same for what a desk takes along when it leaves this ledger: the omitted
 * teams, for a desk at home the trusted ones as its partners, and the marks of
 * its imports. They are no part of the digest. */
ASSAY_MUST_CHECK
enum assay_err store_decisions_list_trusted(
    struct store_view *view, const struct assay_id *desk,
    struct store_decisions_cursor *cursor, struct assay_buffer *piece);

/* The hash of a desk's list, and what it was made from. Begin with zeros, and
 * keep one for each desk. */
struct store_decisions_digest {
    uint8_t hash[ASSAY_HASH_SIZE];
    uint8_t stamp[ASSAY_HASH_SIZE];
    uint64_t last_lsn;
    uint64_t at_s;
};

/* Brings a digest up to date. That takes a few look-ups unless something was
 * decided. Ask after each commit, and every few seconds: reports are files. */
ASSAY_MUST_CHECK
enum assay_err store_decisions_digest(struct store_view *view,
                                      const struct assay_id *desk,
                                      uint64_t now_s,
                                      struct store_decisions_digest *digest);

/* Whether a piece has the right form: ASSAY_E_MALFORMED. */
ASSAY_MUST_CHECK enum assay_err store_decisions_check(struct assay_bytes piece);

/*
 * Merges a piece; the later decision wins. Decisions about the desk's own
 * records go into the ledger's lists, at once or when the record arrives. Those
 * about other records count only in the desk's room. Pieces may come in any
 * order. This thread must have no view open. ASSAY_E_MALFORMED, and nothing is
 * changed; ASSAY_E_LIMIT if the desk has too many decisions of some sort.
 */
ASSAY_MUST_CHECK
enum assay_err store_decisions_merge(struct store_ledger *ledger,
                                     const struct assay_id *desk,
                                     struct assay_bytes piece, uint64_t now_s);

/* The same for a piece from another node. What it erases is kept aside. */
ASSAY_MUST_CHECK
enum assay_err store_decisions_merge_from(struct store_ledger *ledger,
                                          const struct assay_id *desk,
                                          const struct assay_key *sender,
                                          struct assay_bytes piece,
                                          uint64_t now_s);

/* Whether merged decisions wait for records that have arrived by now. */
bool store_decisions_are_due(struct store_view *view);

/* Carries those out; erasure/tidy.h does so. This thread must have no view
 * open. */
ASSAY_MUST_CHECK
enum assay_err store_decisions_settle(struct store_ledger *ledger,
                                      uint64_t now_s);

/* The same for some thousand, in the batch that has brought their records. */
ASSAY_MUST_CHECK
enum assay_err store_decisions_settle_in(struct store_batch *batch);

#endif
