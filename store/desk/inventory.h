/* SPDX-License-Identifier: Apache-2.0 */
/*
 * inventory.h - the records, bodies and files that a ledger has of a desk, so
 * that the desk's new node can tell what it lacks (PROTOCOL 7.2). It also lists
 * what other teams add to the desk's room, but nothing that waits in their
 * desks. Errors are the view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_DESK_INVENTORY_H
#define ASSAY_STORE_DESK_INVENTORY_H

#include "../log.h"
#include "protocol/buffer.h"
#include "protocol/hash.h"

#define STORE_INVENTORY_PIECE_MAX 60000

/* A place in the list; begin with zeros. It holds in later views, too. */
struct store_inventory_cursor {
    struct assay_id team; /* Zeros: the desk, which comes first. */
    uint64_t after_log;
    struct store_log_cursor row;
};

/* Replaces the content of piece with the next items. ASSAY_E_NOT_FOUND if that
 * is the last piece. */
ASSAY_MUST_CHECK
enum assay_err store_inventory_list(struct store_view *view,
                                    const struct assay_id *desk,
                                    struct store_inventory_cursor *cursor,
                                    struct assay_buffer *piece);

/* The hash of the desk's own items. */
ASSAY_MUST_CHECK
enum assay_err store_inventory_hash(struct store_view *view,
                                    const struct assay_id *desk,
                                    uint8_t hash_out[ASSAY_HASH_SIZE]);

struct store_inventory_counts {
    uint64_t records; /* The desk's own, and how many of them are lacking. */
    uint64_t records_lacking;
    uint64_t files;
    uint64_t files_lacking;
    uint64_t others_lacking; /* Records and files of other teams. */
};

/* As many as a session fetches at once. */
#define STORE_INVENTORY_WANTED_MAX 256

/* Another ledger's list, held against this one. */
struct store_inventory_check {
    struct store_inventory_counts counts;
    struct assay_hasher hasher; /* Ends as store_inventory_hash does there. */
    struct assay_id wanted[STORE_INVENTORY_WANTED_MAX]; /* Lacking records. */
    size_t wanted_count;
};

void store_inventory_check_init(struct store_inventory_check *check);

/* ASSAY_E_MALFORMED. */
ASSAY_MUST_CHECK
enum assay_err store_inventory_check_piece(struct store_view *view,
                                           struct assay_bytes piece,
                                           struct store_inventory_check *check);

#endif
