/* SPDX-License-Identifier: Apache-2.0 */
/*
 * former_paths.h - the ways by which a team's corrections can still come, when
 * no tie brings its log (PROTOCOL 5.9).
 *
 * A carrier is a peer from which the team's records came, and with which this
 * ledger still syncs. It passes corrections on by itself (5.7), as long as it
 * hears from the team. Only its room can tell whether it does; a carrier
 * without a room is believed. Once a tie or a trust has ended, there are no
 * carriers, since the peers may have the records only from here.
 */
#ifndef ASSAY_WORKFLOW_PARTNERS_FORMER_PATHS_H
#define ASSAY_WORKFLOW_PARTNERS_FORMER_PATHS_H

#include "store/teams/former.h"
#include "store/teams/known_nodes.h"

/* What a ledger has, for all teams alike. Begins as zeros. */
struct partners_formers {
    struct assay_buffer teams; /* Of struct store_former. */
    struct store_teams own;
    struct store_peer_states peers;
    struct store_known_nodes kept;
    bool has_other_source; /* It syncs with a node that is no kept room's. */
    bool has_missed_sync;  /* A command has not got in step with them all. */
};

struct partners_path {
    char room[STORE_FORMER_ROOM_SIZE];
    bool is_second_hand; /* It is not the team's own. */
    bool allows_private;
};

/* Set the first group, and leave the rest as zeros. */
struct partners_paths {
    const struct partners_formers *found;
    const struct store_former *former;
    const struct store_former_state *state;
    const struct assay_buffer *users; /* As in struct store_use. */

    struct assay_buffer carriers; /* Their rooms, as struct partners_path. */
    struct assay_buffer rooms;    /* All that can be asked, the best first. */
    bool has_unseen_carrier;      /* One whose room can't or mayn't be asked. */
    bool has_had_any; /* The team's records have not only come in files. */
};

/* The view's errors, and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err partners_paths_find(struct store_view *view,
                                   struct partners_paths *paths);

void partners_paths_clear(struct partners_paths *paths);

#endif
