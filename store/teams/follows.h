/* SPDX-License-Identifier: Apache-2.0 */
/*
 * follows.h - the teams whose records a ledger wants: those that it trusts,
 * its own with their partners and allies, and those that they vouch for.
 */
#ifndef ASSAY_STORE_TEAMS_FOLLOWS_H
#define ASSAY_STORE_TEAMS_FOLLOWS_H

#include "../view.h"
#include "protocol/sync/frontier.h"

/* More teams than a peer can be told of are not followed. */
#define STORE_TEAMS_MAX ASSAY_FOLLOWS_MAX

/* Teams, sorted bytewise, each once; STORE_TEAMS_MAX at most. */
struct store_teams {
    struct assay_id *ids; /* malloc'ed; NULL where there are none. */
    size_t count;
};

/* The teams in which a key of the keyring has a grant that stands and has
 * signed under it: who was only made a member did not ask for that. Also the
 * hosted ones, and in a mirror those of the first node.
 * ASSAY_E_NOMEM and the codes of keyring and view. */
ASSAY_MUST_CHECK
enum assay_err store_own_teams(struct store_ledger *ledger,
                               struct store_view *view,
                               struct store_teams *teams_out);

/*
 * The own teams with their partners and allies, the trusted ones and those of
 * more, and the teams that all these vouch for within steps steps (0: none), by
 * vouches that stand. Where there are too many, those stay that come first in
 * this order, and of a step those who were vouched for first here. Walks all
 * vouches once a step. Errors as above. Last come the teams of which a repair
 * has lost records.
 */
ASSAY_MUST_CHECK
enum assay_err store_followed_teams(struct store_ledger *ledger,
                                    struct store_view *view,
                                    const struct store_teams *more,
                                    unsigned steps,
                                    struct store_teams *teams_out);

bool store_teams_have(const struct store_teams *teams,
                      const struct assay_id *team);

/* Frees the ids; accepts a zeroed one. */
void store_teams_clear(struct store_teams *teams);

#endif
