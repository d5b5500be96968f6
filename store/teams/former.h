/* SPDX-License-Identifier: Apache-2.0 */
/*
 * former.h - the teams that a desk has worked with, and whose corrections no
 * longer come from their nodes: former partners and allies, whichever side has
 * ended it. They are found from the ended entries, the separations and the old
 * rosters each time. workflow/partners/ask_former.h asks their rooms, and notes
 * here what pages and the inbox need to know of that.
 *
 * Errors are the view's, the batch's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_FORMER_H
#define ASSAY_STORE_TEAMS_FORMER_H

#include "../write/batch.h"
#include "follows.h"
#include "peer_state.h"
#include "protocol/buffer.h"
#include "protocol/kinds/roster.h"

/* A node's address, the folder of the desks and a team's id. */
#define STORE_FORMER_ROOM_SIZE (ASSAY_ADDRESS_MAX + 16 + ASSAY_ID_TEXT_MAX)

struct store_former {
    struct assay_id team;
    char address[ASSAY_ADDRESS_MAX +
                 1]; /* From its link or a roster; or empty. */
    bool allows_private;
    bool is_tied; /* It has ended the tie, but the desks still count it. */
    bool
        is_indirect; /* It had no tie; its records came through another team. */
};

/* Adds the former partners and allies of some desks to an empty array, each
 * once. With peers, a team also counts as former while it refuses this node,
 * and a partner then until it is connected again. */
ASSAY_MUST_CHECK
enum assay_err store_former_list(struct store_view *view,
                                 const struct store_teams *desks,
                                 const struct store_peer_states *peers,
                                 struct assay_buffer *formers);

/* Whether the ledger holds the signed end of two teams' partnership. */
bool store_former_have_parted(struct store_view *view,
                              const struct assay_id *one,
                              const struct assay_id *other);

/* Its room, with a final slash; empty if none is known. */
void store_former_room(struct store_view *view,
                       const struct store_former *former,
                       char room_out[STORE_FORMER_ROOM_SIZE]);

/* What is noted of a former partner. */
struct store_former_state {
    struct assay_id team;
    bool is_unasked;    /* The tie had ended before Assay asked rooms. */
    bool is_shown;      /* Rooms here may have its words. */
    bool is_tied;       /* As above. */
    uint64_t cut_off_s; /* Since when its corrections are not learnt; or 0. */
    char room[STORE_FORMER_ROOM_SIZE];
};

/* Fills in the state of its team. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_former_state_get(struct store_view *view,
                                      struct store_former_state *state);

/* Moves to the next state; begin with zeros. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_former_state_next(struct store_view *view,
                                       struct store_former_state *state);

ASSAY_MUST_CHECK
enum assay_err store_former_state_write(struct store_batch *batch,
                                        const struct store_former_state *state);

/* The following write only if something changes. The thread must have no view.
 */
ASSAY_MUST_CHECK
enum assay_err store_former_state_put(struct store_ledger *ledger,
                                      uint64_t now_s,
                                      const struct store_former_state *state);
ASSAY_MUST_CHECK
enum assay_err store_former_state_remove(struct store_ledger *ledger,
                                         uint64_t now_s,
                                         const struct assay_id *team);

/* The node's settings, which commands obey, too. */
struct store_former_settings {
    bool is_off;
    bool allows_private;
};

struct store_former_settings store_former_settings(struct store_view *view);
ASSAY_MUST_CHECK
enum assay_err
store_former_settings_put(struct store_ledger *ledger, uint64_t now_s,
                          const struct store_former_settings *settings);

#endif
