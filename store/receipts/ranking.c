/* SPDX-License-Identifier: Apache-2.0 */
#include "ranking.h"

#include "../teams/ties.h"
#include "../teams/trust.h"
#include "../view_rules.h"
#include "exchange.h"
#include "protocol/rules/holding.h"
#include "system/array.h"

/* Up to so many desks, ranking would spare one receipt in five at most. */
#define SMALL_ROSTER_MAX 6

/* Three witnesses are shown, and one may be off. */
#define FIRST_TIER_SIZE 4

/* Twice the longest path among 200 nodes with five neighbours each. */
#define SPREAD_HOPS 10
/* With short rounds, a busy node takes longer than its round. */
#define SPREAD_MIN_S 30

struct alliance {
    struct assay_id keeper;
    bool is_large;
    uint64_t since_s; /* The roster's arrival or the joining: the later one. */
    bool has_seat;
    struct assay_key seat; /* The one that this node holds. */
    struct store_seats seats;
};

struct ranked_tie {
    struct assay_id team;
    struct assay_id keeper;
    struct assay_key node;
};

struct loading {
    struct store_view *view;
    const struct store_teams *desks;
    const struct assay_key *node;
    struct store_ranking *ranking;
};

static uint64_t later_of(uint64_t a_s, uint64_t b_s)
{
    return a_s > b_s ? a_s : b_s;
}

/* The node that holds the seat of a roster's entry; zeros if there is none.
 * The roster keeps the old node of a desk that has moved. */
static enum assay_err find_holder(struct store_view *view,
                                  const struct assay_roster_entry *entry,
                                  struct assay_key *holder_out)
{
    struct assay_desk_node node = {.cursor = 0};
    struct assay_validity *validity = NULL;
    unsigned best = 0;
    enum assay_err err = store_view_validity(view, &validity);

    *holder_out = (struct assay_key){{0}};
    while (err == ASSAY_OK &&
           (err = assay_desk_next(store_view_logs(view), validity, &entry->team,
                                  &node)) == ASSAY_OK) {
        const unsigned merit =
            1U + (assay_desk_address(&node.record).len > 0 ? 1U : 0U) +
            (assay_key_equal(&node.key, &entry->node) ? 2U : 0U);

        if (merit > best) {
            best = merit;
            *holder_out = node.key;
        }
    }
    return assay_allow_not_found(err);
}

static enum assay_err find_seat(const struct loading *loading,
                                const struct assay_roster *roster,
                                struct alliance *alliance)
{
    struct assay_key holder;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0;
         err == ASSAY_OK && !alliance->has_seat && i < roster->count; i++) {
        const struct assay_roster_entry *entry = &roster->entries[i];

        if (!store_teams_have(loading->desks, &entry->team)) {
            continue;
        }
        err = find_holder(loading->view, entry, &holder);
        if (err == ASSAY_OK && assay_key_equal(&holder, loading->node)) {
            alliance->has_seat = true;
            alliance->seat = entry->node;
        }
    }
    return err;
}

static enum assay_err add_alliance(const struct loading *loading,
                                   const struct assay_id *keeper)
{
    struct alliance alliance = {.keeper = *keeper};
    struct assay_alliance found;
    struct store_row row;
    enum assay_err err = store_alliance_find(loading->view, keeper, &found);

    if (err == ASSAY_OK) {
        err = store_view_by_id(loading->view, &found.record.id, &row);
    }
    if (err == ASSAY_OK && found.roster.count > SMALL_ROSTER_MAX) {
        alliance.is_large = true;
        alliance.since_s = row.received_s;
        err = find_seat(loading, &found.roster, &alliance);
    }
    SYSTEM_ARRAY_ADD(&loading->ranking->alliances, alliance);
    err = assay_allow_not_found(err);
    return err == ASSAY_OK ? assay_buffer_err(&loading->ranking->alliances)
                           : err;
}

static struct alliance *alliance_of(const struct store_ranking *ranking,
                                    const struct assay_id *keeper)
{
    struct alliance *all = system_array_items(&ranking->alliances);

    for (size_t i = 0; i < ranking->alliances.len / sizeof(*all); i++) {
        if (assay_id_equal(&all[i].keeper, keeper)) {
            return &all[i];
        }
    }
    return NULL;
}

static void add_seat(struct store_seats *seats, const struct assay_key *key)
{
    for (size_t i = 0; i < seats->count; i++) {
        if (assay_key_equal(&seats->keys[i], key)) {
            return;
        }
    }
    if (seats->count < ASSAY_ROSTER_MAX) {
        seats->keys[seats->count++] = *key;
    }
}

static void add_ranked(struct store_ranking *ranking, struct alliance *alliance,
                       const struct store_tie *tie)
{
    const struct ranked_tie ranked = {tie->team, tie->keeper, tie->node};

    SYSTEM_ARRAY_ADD(&ranking->ranked, ranked);
    alliance->since_s = later_of(alliance->since_s, tie->since_s);
    if (tie->sort == STORE_TIE_ALLY && !tie->has_left) {
        add_seat(&alliance->seats, &tie->node);
    }
}

static enum assay_err take_tie(void *context, const struct store_tie *tie)
{
    const struct loading *loading = context;
    struct store_ranking *ranking = loading->ranking;
    const bool is_partner = tie->sort == STORE_TIE_PARTNER;
    enum assay_err err = ASSAY_OK;

    if (!is_partner && alliance_of(ranking, &tie->keeper) == NULL) {
        err = add_alliance(loading, &tie->keeper);
    }
    struct alliance *alliance =
        is_partner ? NULL : alliance_of(ranking, &tie->keeper);
    const bool is_large = alliance != NULL && alliance->is_large;

    if (is_large) {
        add_ranked(ranking, alliance, tie);
    }
    if (!is_large || store_trust_has(loading->view, &tie->team)) {
        SYSTEM_ARRAY_ADD(&ranking->unranked, tie->team);
    }
    return err;
}

static void hash_seat(const struct assay_id *team, const struct assay_key *seat,
                      uint8_t hash_out[ASSAY_HASH_SIZE])
{
    uint8_t both[ASSAY_ID_SIZE + ASSAY_KEY_SIZE];

    memcpy(both, team->hash, ASSAY_ID_SIZE);
    memcpy(both + ASSAY_ID_SIZE, seat->bytes, ASSAY_KEY_SIZE);
    assay_hash((struct assay_bytes){both, sizeof(both)}, hash_out);
}

static struct store_turn turn_by(const struct store_ranking *ranking,
                                 const struct ranked_tie *tie)
{
    const struct alliance *alliance = alliance_of(ranking, &tie->keeper);
    const struct assay_roster_entry author = {.team = tie->team,
                                              .node = tie->node};
    struct store_turn turn = {.is_ranked = true,
                              .tier = STORE_TIER_LAST,
                              .since_s = alliance->since_s};

    if (alliance->has_seat) {
        turn.tier =
            store_ranking_tier(&alliance->seats, &author, &alliance->seat);
    }
    return turn;
}

enum assay_err store_ranking_load(struct store_view *view,
                                  const struct store_teams *desks,
                                  const struct assay_key *node,
                                  struct store_ranking *ranking)
{
    struct loading loading = {view, desks, node, ranking};
    enum assay_err err = store_ties_walk_all(view, desks, take_tie, &loading);

    (void)system_array_unique(&ranking->unranked, ASSAY_ID_SIZE,
                              assay_id_compare);
    if (err == ASSAY_OK) {
        err = assay_buffer_err(&ranking->ranked);
    }
    return err == ASSAY_OK ? assay_buffer_err(&ranking->unranked) : err;
}

void store_ranking_clear(struct store_ranking *ranking)
{
    assay_buffer_clear(&ranking->alliances);
    assay_buffer_clear(&ranking->ranked);
    assay_buffer_clear(&ranking->unranked);
}

void store_ranking_hash(const struct store_ranking *ranking,
                        struct assay_hasher *hasher)
{
    const struct alliance *all = system_array_items(&ranking->alliances);

    for (size_t i = 0; i < ranking->alliances.len / sizeof(*all); i++) {
        const struct store_seats *seats = &all[i].seats;

        assay_hasher_add(
            hasher, (struct assay_bytes){all[i].seat.bytes, ASSAY_KEY_SIZE});
        assay_hasher_add(hasher,
                         (struct assay_bytes){(const uint8_t *)seats->keys,
                                              seats->count * ASSAY_KEY_SIZE});
    }
    assay_hasher_add(hasher, assay_buffer_bytes(&ranking->ranked));
    assay_hasher_add(hasher, assay_buffer_bytes(&ranking->unranked));
}

struct store_turn store_ranking_turn(const struct store_ranking *ranking,
                                     struct store_view *view,
                                     const struct assay_id *team)
{
    const struct ranked_tie *ties = system_array_items(&ranking->ranked);
    struct store_turn best = {.tier = 0};
    struct store_row found;

    if (system_array_has(&ranking->unranked, team, sizeof(*team),
                         assay_id_compare)) {
        return best;
    }
    for (size_t i = 0; i < ranking->ranked.len / sizeof(*ties); i++) {
        if (assay_id_equal(&ties[i].team, team)) {
            const struct store_turn turn = turn_by(ranking, &ties[i]);

            best = best.is_ranked && best.tier <= turn.tier ? best : turn;
        }
    }
    if (best.tier > 0 && store_view_by_id(view, team, &found) == ASSAY_OK) {
        best.since_s = later_of(best.since_s, found.received_s);
    }
    return best;
}

unsigned store_ranking_tier(const struct store_seats *seats,
                            const struct assay_roster_entry *author,
                            const struct assay_key *seat)
{
    uint8_t own[ASSAY_HASH_SIZE];
    uint8_t other[ASSAY_HASH_SIZE];
    size_t ahead_count = 0;
    unsigned tier = 0;

    hash_seat(&author->team, seat, own);
    for (size_t i = 0; i < seats->count; i++) {
        hash_seat(&author->team, &seats->keys[i], other);
        ahead_count += memcmp(other, own, sizeof(own)) < 0 &&
                       !assay_key_equal(&seats->keys[i], &author->node);
    }
    for (size_t end = FIRST_TIER_SIZE; ahead_count >= end; end *= 2) {
        tier++;
    }
    return tier;
}

/* The nodes of a tier sign at any time within an interval. Their receipts then
 * have to reach the next tier. */
uint64_t store_ranking_wait_s(unsigned tier, uint64_t interval_s)
{
    const uint64_t spread_s = later_of(
        SPREAD_HOPS * store_receipts_round_s(interval_s), SPREAD_MIN_S);
    const uint64_t interval_count =
        1 + (spread_s + interval_s - 1) / interval_s;

    return tier * interval_count * interval_s;
}
