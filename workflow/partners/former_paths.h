/* SPDX-License-Identifier: Apache-2.0 */
/*
 * former_paths.h - the ways by which a team's corrections can still come, when
 * no tie brings its log (PROTOCOL 5.9): a peer that supplies the log all the
 * same, or else rooms to ask.
 */
#ifndef ASSAY_WORKFLOW_PARTNERS_FORMER_PATHS_H
#define ASSAY_WORKFLOW_PARTNERS_FORMER_PATHS_H

#include "store/teams/former.h"
#include "store/teams/known_nodes.h"

struct partners_path {
    char room[STORE_FORMER_ROOM_SIZE];
    bool is_second_hand; /* It is not the team's own. */
    bool allows_private;
    bool is_guess; /* Nothing says that it has ever had the team's records. */
};

/* What a ledger has, for all teams alike. Begins as zeros. */
struct partners_formers {
    struct assay_buffer teams;     /* Of struct store_former. */
    struct assay_buffer suppliers; /* Of struct store_supplier. */
    struct store_teams own;
    struct store_known_nodes kept;
    struct partners_path server; /* On a laptop; else its room is empty. */
    bool is_comparing; /* With a kept room, which may turn out a supplier. */
};

/* Set the first group, and has_had_any if that is known. */
struct partners_paths {
    const struct partners_formers *found;
    const struct store_former *former;
    const struct store_former_state *state;
    const struct assay_buffer *users; /* As in struct store_use. */

    struct assay_buffer rooms; /* Of struct partners_path, the best first. */
    /* A peer that names the records passes corrections on (5.7), and its room
     * can't or mayn't be asked whether it has any. */
    bool is_believed;
    bool has_had_any; /* The team's records have not only come in files. */
};

/* Whether a peer brings a team's log. If that is a kept room's node, path_out
 * gets the room. A team that has come from a room has no other suppliers, since
 * these may be the ledger's own readers. */
bool partners_is_supplied(const struct partners_formers *found,
                          const struct store_former *former,
                          const struct store_former_state *state,
                          struct partners_path *path_out);

/* Whether the ledger reads a room, and has lately compared records with it. */
bool partners_syncs_with(const struct partners_formers *found,
                         const char *room);

/* The view's errors, and ASSAY_E_NOMEM. The caller clears the rooms. */
ASSAY_MUST_CHECK
enum assay_err partners_paths_find(struct store_view *view,
                                   struct partners_paths *paths);

#endif
