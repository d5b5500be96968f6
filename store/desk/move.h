/* SPDX-License-Identifier: Apache-2.0 */
/*
 * move.h - a desk on its way from one node to another (PROTOCOL 7.2).
 *
 *   old node   open ─► confirmed ───── copying ─────► moved
 *   new node   arriving ────────────── copying ─────────────► open
 *
 * Each step is one batch, so a kill loses nothing. Errors are those of views
 * and batches. Not installed.
 */
#ifndef ASSAY_STORE_DESK_MOVE_H
#define ASSAY_STORE_DESK_MOVE_H

#include "../write/batch.h"
#include "inventory.h"
#include "protocol/cbor.h"

/* A move record, and the retractions of a few desk records. */
#define STORE_MOVE_PLAN_MAX 8192

/* What the new node has found. */
struct store_move_progress {
    struct store_inventory_counts counts;
    bool is_complete;
    bool is_guest; /* At the new node. */
    /* Of the old node's lists, as they were held against the new ledger. */
    uint8_t inventory[ASSAY_HASH_SIZE];
    uint8_t decisions[ASSAY_HASH_SIZE];
};

/* A view lends the bytes. */
struct store_move {
    struct assay_id team;
    struct store_inventory_counts counts; /* Zeros before copying begins. */
    /* Only the old node has these. */
    struct assay_key node;
    struct assay_bytes address; /* Of the new node's room at the root. */
    /* Signed records that end the old node's part in the desk: envelopes and
     * bodies, each as a byte string of CBOR. They are stored with the move's
     * last step. */
    struct assay_bytes plan;
    bool is_restored; /* From a backup, so it may have been stopped since. */
};

void store_move_progress_write(struct assay_cbor_writer *writer,
                               const struct store_move_progress *progress);
bool store_move_progress_read(struct assay_bytes bytes,
                              struct store_move_progress *progress_out);

/* ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_move_find(struct store_view *view,
                               const struct assay_id *team,
                               struct store_move *move_out);

/* ASSAY_E_LIMIT. */
ASSAY_MUST_CHECK
enum assay_err store_move_put(struct store_batch *batch,
                              const struct store_move *move);

/* It is no error if there is none. */
ASSAY_MUST_CHECK
enum assay_err store_move_remove(struct store_batch *batch,
                                 const struct assay_id *team);

/* Marks the confirmed moves of a new copy as restored. */
ASSAY_MUST_CHECK enum assay_err
store_move_suspend_all(struct store_batch *batch);

/* Whether a restored move leads to this node, which then gets nothing that is
 * only for the desk. */
bool store_move_is_suspended(struct store_view *view,
                             const struct assay_id *team,
                             const struct assay_key *node);

/* Whether the value of an entry in the table local has the right form. */
bool store_move_is_entry(struct assay_bytes value);

/* A piece of decisions.h: the alliances that the whole ledger has joined and
 * that list the desk, as the desk's own. */
ASSAY_MUST_CHECK
enum assay_err store_move_list_alliances(struct store_view *view,
                                         const struct assay_id *desk,
                                         struct assay_buffer *piece);

/* For a restored ledger: whether a desk still works here although a signed move
 * has taken it from the node own. */
bool store_move_is_missed(struct store_view *view, const struct assay_key *own);

/* Marks one such desk as moved. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_move_follow(struct store_batch *batch,
                                 const struct assay_key *own,
                                 struct assay_id *team_out);

/* For the following, this thread must have no view open. */

/* Notes the counts of a move that is under way. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_move_note(struct store_ledger *ledger,
                               const struct assay_id *team,
                               const struct store_inventory_counts *counts,
                               uint64_t now_s);

/* The old node's last step. ASSAY_E_BUSY unless the node has all that this
 * ledger has of the desk at this very moment; ASSAY_E_NOT_FOUND unless the desk
 * wants to move to that node. */
ASSAY_MUST_CHECK
enum assay_err store_move_hand_over(struct store_ledger *ledger,
                                    const struct assay_id *team,
                                    const struct assay_key *node,
                                    const struct store_move_progress *progress,
                                    uint64_t now_s);

/* The new node's last step. ASSAY_E_NOT_FOUND unless the desk is arriving. */
ASSAY_MUST_CHECK
enum assay_err store_move_arrive(struct store_ledger *ledger,
                                 const struct assay_id *team, uint64_t now_s);

#endif
