/* SPDX-License-Identifier: Apache-2.0 */
/*
 * moves.h - where a desk's signed moves say that it is
 * (docs/engineers/records.md section 15.3). ../desk/move.h copies a desk.
 * Errors are the view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_MOVES_H
#define ASSAY_STORE_TEAMS_MOVES_H

#include "hosted.h"

struct store_signed_move {
    struct assay_id id;
    struct assay_key node;
    struct assay_bytes
        address; /* Of its room at the root; the view lends it. */
};

/* The server that a move record names. ASSAY_E_NOT_FOUND unless that is in a
 * desk record of the team, with an address. */
ASSAY_MUST_CHECK
enum assay_err store_moves_read(struct store_view *view,
                                const struct assay_id *team,
                                const struct assay_record *record,
                                struct store_signed_move *move_out);

/* Whether it is a move of the team in force, which none supersedes. */
bool store_moves_is_latest(struct store_view *view, const struct assay_id *team,
                           const struct assay_record *record);

/* The team's current move. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_moves_current(struct store_view *view,
                                   const struct assay_id *team,
                                   struct store_signed_move *move_out);

/* Moves to the next server that the team has left by a signed move; the id is
 * that of its desk record. Begin with *lsn at 0. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_moves_next_left(struct store_view *view,
                                     const struct assay_id *team, uint64_t *lsn,
                                     struct store_signed_move *server_out);

/* Whether a desk has moved away, and readers and members may be sent after it.
 * They may not if the move was signed and is no longer in force. */
bool store_moves_lead_on(struct store_view *view,
                         const struct store_hosting *hosting);

#endif
