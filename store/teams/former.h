/* SPDX-License-Identifier: Apache-2.0 */
/*
 * former.h - the teams whose records a ledger holds, and whose logs no
 * partnership or alliance brings: the tie has ended, whichever side has ended
 * it, or there was none. They are found anew each time.
 * workflow/partners/ask_former.h makes sure that their corrections still
 * arrive, and notes here what pages need to know of that.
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
    struct assay_id keeper; /* Of an alliance that a desk shared; or zeros. */
    char address[ASSAY_ADDRESS_MAX + 1]; /* From a link or roster; or empty. */
    bool allows_private;
    bool is_chosen; /* The operator trusts it, or has its room show it. */
    bool was_tied;  /* As a partner or ally. */
    bool is_tied;   /* It has ended the tie, but the desks still count it. */
    bool refuses;   /* Its nodes keep this one out. */
};

/* Fills an empty array, sorted by team. With peers, a team that refuses this
 * node is among them, and a partner then until it is connected again. */
ASSAY_MUST_CHECK
enum assay_err store_former_list(struct store_view *view,
                                 const struct store_teams *desks,
                                 const struct store_peer_states *peers,
                                 struct assay_buffer *formers);

/* A team of that array; or nullptr. */
const struct store_former *store_former_in(const struct assay_buffer *formers,
                                           const struct assay_id *team);

/* Its room, with a final slash; empty if none is known. */
void store_former_room(struct store_view *view,
                       const struct store_former *former,
                       char room_out[STORE_FORMER_ROOM_SIZE]);

/* What is noted of such a team. */
struct store_former_state {
    struct assay_id team;
    bool is_unasked;    /* The tie had ended before Assay asked rooms. */
    bool is_shown;      /* Its words are in use, and no peer brings its log. */
    bool is_tied;       /* As above. */
    bool has_counted;   /* A room has brought it, or a trust in it has ended. */
    bool was_read;      /* The first of these. */
    uint64_t cut_off_s; /* Since when its corrections are not learnt; or 0. */
    /* Where they were last learnt, or else the team's own room. */
    char room[STORE_FORMER_ROOM_SIZE];
    bool is_second_hand; /* That room is another desk's. */
    bool is_detour;      /* It may have its knowledge from here. */
    bool allows_private;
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
