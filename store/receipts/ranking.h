/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ranking.h - chooses who witnesses a team's records in a large alliance
 * (docs/engineers/records.md section 14.6).
 *
 * Every member stores all members' receipts. If all of them signed, a verdict
 * would cost each node a receipt for each ally. So the members take turns, in
 * an order that each of them works out from the roster, without a message.
 *
 * Each node on the roster is a seat. For each team, the seats are sorted by a
 * hash, which spreads the work evenly, and moves few seats when the roster
 * changes. The order is cut into tiers that double in size:
 *
 *   position   1-4       5-8   9-16   17-32  ...  129-200   no seat
 *   tier       0         1     2      3           6         7
 *              at once   stand-ins: each tier waits longer than the last
 *
 * A stand-in signs only if a record still lacks witnesses after its wait
 * (standby.h). A tier is as large as all before it, so it is likely to have
 * about as many running nodes as those had together, which were too few. So
 * about four nodes sign, whether all members are running or only a few.
 *
 * Partners, trusted teams and small alliances are not ranked: their tier is 0.
 * Not installed.
 */
#ifndef ASSAY_STORE_RECEIPTS_RANKING_H
#define ASSAY_STORE_RECEIPTS_RANKING_H

#include "../teams/follows.h"
#include "protocol/buffer.h"
#include "protocol/hash.h"
#include "protocol/kinds/roster.h"

/* The tier of a desk node without a seat, such as a laptop. */
#define STORE_TIER_LAST 7

/* The seats of one alliance, each once. */
struct store_seats {
    struct assay_key keys[ASSAY_ROSTER_MAX];
    size_t count;
};

/* One node's place in its alliances. With zeros, no team is ranked. */
struct store_ranking {
    struct assay_buffer alliances;
    struct assay_buffer ranked;   /* Each tie through a large alliance. */
    struct assay_buffer unranked; /* The teams with any other tie. */
};

/* When a node signs for a team. */
struct store_turn {
    bool is_ranked;
    unsigned tier; /* 0: at once. */
    /* Of a stand-in: since when it has surely been following the team. */
    uint64_t since_s;
};

/* Fills a zeroed ranking for the node of these desks. Clear it in any case.
 * The view's errors, and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_ranking_load(struct store_view *view,
                                  const struct store_teams *desks,
                                  const struct assay_key *node,
                                  struct store_ranking *ranking);
void store_ranking_clear(struct store_ranking *ranking);

/* Adds all that the tiers depend on. */
void store_ranking_hash(const struct store_ranking *ranking,
                        struct assay_hasher *hasher);

struct store_turn store_ranking_turn(const struct store_ranking *ranking,
                                     struct store_view *view,
                                     const struct assay_id *team);

/* The tier of a seat for the team of a roster's entry. */
unsigned store_ranking_tier(const struct store_seats *seats,
                            const struct assay_roster_entry *author,
                            const struct assay_key *seat);

/* How long a tier waits on a node that signs once in an interval. */
uint64_t store_ranking_wait_s(unsigned tier, uint64_t interval_s);

#endif
