/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Neighbours among the members of alliances (PROTOCOL 6.5).
 *
 * A roster takes the place of the passive view: it names every member, so no
 * walk is needed, and no member is ever forgotten. Only members pass on an
 * alliance's records, so each alliance needs neighbours of its own.
 *
 * An alliance has three clocks, one for each reason to dial:
 *
 *   fill    It lacks neighbours, and has a member that is not known to be away.
 *   retry   A member was away. If it is back, the network may have been split,
 *           so it becomes a neighbour even in another one's place.
 *   swap    Nothing is wrong, but no choice of neighbours is for ever.
 *
 * The clocks belong to the alliance and not to its members, so a node dials no
 * more often if 190 members are away than if one is.
 */
#include "membership_internal.h"

#include <stdlib.h>

#define SHORT_LINK_MS 60000

enum reason { FILL, RETRY, SWAP, REASON_COUNT };

static int compare_allies(const void *left, const void *right)
{
    const struct assay_known_ally *a = left;
    const struct assay_known_ally *b = right;

    return memcmp(a->given.key.bytes, b->given.key.bytes, ASSAY_KEY_SIZE);
}

static struct assay_known_ally *find(const struct assay_membership *membership,
                                     const struct assay_key *key)
{
    const struct assay_known_ally wanted = {.given.key = *key};

    return membership->ally_count == 0
               ? NULL
               : bsearch(&wanted, membership->allies, membership->ally_count,
                         sizeof(wanted), compare_allies);
}

static bool is_in(uint64_t pools, size_t alliance)
{
    return (pools >> alliance & 1) != 0;
}

/* --- Whom to dial, and when */

/* A small alliance is connected all through. */
static bool is_small(const struct assay_membership *membership, size_t alliance)
{
    return membership->alliances[alliance].size <= membership->active_max;
}

static size_t target_of(const struct assay_membership *membership,
                        size_t alliance)
{
    return is_small(membership, alliance) ? membership->active_max
                                          : membership->active_target;
}

/* Its links from a state on, without those that are only OPEN. */
static size_t count_links(const struct assay_membership *membership,
                          size_t alliance, enum assay_link_state from)
{
    size_t count = 0;

    for (size_t i = 0; i < membership->link_max; i++) {
        const struct assay_link *link = &membership->links[i];

        count += link->state >= from && link->state != ASSAY_LINK_OPEN &&
                 is_in(assay_link_pools(link), alliance);
    }
    return count;
}

/* Where all places are taken, only an alliance without any may take one. */
static bool lacks_neighbours(const struct assay_membership *membership,
                             size_t alliance)
{
    const size_t count = count_links(membership, alliance, ASSAY_LINK_DIALLING);

    return count == 0 ||
           (count < target_of(membership, alliance) &&
            assay_links_expected(membership) < assay_links_max(membership));
}

/* The operator has neither named it nor parted with it. */
static bool may_be_chosen(const struct assay_membership *membership,
                          const struct assay_known_ally *ally)
{
    return !assay_address_is_static(membership, ally->tag) &&
           !assay_address_is_parted(membership, ally->tag);
}

static bool is_candidate(const struct assay_membership *membership,
                         const struct assay_known_ally *ally, size_t alliance,
                         enum reason reason)
{
    return is_in(ally->given.alliances, alliance) && ally->given.has_address &&
           (reason == SWAP || ally->is_away == (reason == RETRY)) &&
           !assay_link_exists(membership, ally->tag) &&
           may_be_chosen(membership, ally);
}

static uint64_t clock_of(const struct assay_membership *membership,
                         size_t alliance, enum reason reason)
{
    const struct assay_alliance_clocks *clocks =
        &membership->alliances[alliance];
    const uint64_t times_ms[] = {clocks->fill_ms, clocks->retry_ms,
                                 clocks->swap_ms};

    return times_ms[reason];
}

/* When it is time to dial for a reason; UINT64_MAX if there is nobody to dial.
 */
static uint64_t due_ms(const struct assay_membership *membership,
                       size_t alliance, enum reason reason)
{
    const uint64_t clock_ms = clock_of(membership, alliance, reason);
    uint64_t first_ms = UINT64_MAX;

    if (reason == FILL && !lacks_neighbours(membership, alliance)) {
        return UINT64_MAX;
    }
    for (size_t i = 0; i < membership->ally_count && first_ms > clock_ms; i++) {
        const struct assay_known_ally *ally = &membership->allies[i];

        if (ally->rest_until_ms < first_ms &&
            is_candidate(membership, ally, alliance, reason)) {
            first_ms = ally->rest_until_ms;
        }
    }
    return first_ms > clock_ms ? first_ms : clock_ms;
}

/* There is one when due_ms has come. */
static const struct assay_known_ally *
choose(struct assay_membership_run *run, size_t alliance, enum reason reason)
{
    struct assay_membership *membership = run->membership;
    const struct assay_known_ally *chosen = NULL;
    uint64_t count = 0;

    for (size_t i = 0; i < membership->ally_count; i++) {
        const struct assay_known_ally *ally = &membership->allies[i];

        if (ally->rest_until_ms <= run->now_ms &&
            is_candidate(membership, ally, alliance, reason) &&
            assay_random_below(&membership->random, ++count) == 0) {
            chosen = ally;
        }
    }
    return chosen;
}

static uint64_t after(struct assay_membership_run *run, uint64_t pause_ms)
{
    return run->now_ms + assay_membership_jitter(run->membership, pause_ms);
}

static void put_off_retry(struct assay_membership_run *run, size_t alliance)
{
    struct assay_alliance_clocks *clocks =
        &run->membership->alliances[alliance];
    const uint64_t max_ms =
        count_links(run->membership, alliance, ASSAY_LINK_ACTIVE) == 0
            ? ASSAY_ALLY_ALONE_MAX_MS
            : ASSAY_ALLY_REST_MAX_MS;

    clocks->retry_ms =
        after(run, assay_membership_doubled(ASSAY_REST_MS, ++clocks->retries,
                                            max_ms));
}

/* After members were full, it dials one at a time, and less and less often. */
static void put_off_fill(struct assay_membership_run *run,
                         struct assay_alliance_clocks *clocks)
{
    if (run->now_ms > clocks->refused_ms + 2 * ASSAY_ALLY_REST_MAX_MS) {
        clocks->refusals = 0;
    }
    if (clocks->refusals > 0) {
        clocks->fill_ms = after(
            run, assay_membership_doubled(ASSAY_ALLY_NEXT_MS, clocks->refusals,
                                          ASSAY_ALLY_REST_MAX_MS));
    }
}

static bool dial(struct assay_membership_run *run, size_t alliance,
                 enum reason reason)
{
    struct assay_membership *membership = run->membership;
    const struct assay_known_ally *ally = choose(run, alliance, reason);
    const bool is_swap = !lacks_neighbours(membership, alliance);
    const struct assay_peer address = {.key = ally->given.key};
    struct assay_link *link =
        assay_link_add(run, &address, ASSAY_LINK_DIALLING, ASSAY_DIAL_MS);

    if (link == NULL) {
        membership->alliances[alliance].fill_ms = after(run, ASSAY_REST_MS);
        return false;
    }
    link->is_dialled = true;
    link->is_for_alliance = true;
    link->is_swap = is_swap;
    link->is_needed = is_swap;
    struct assay_membership_action *action =
        assay_membership_act(run, ASSAY_MEMBERSHIP_DIAL, 0);

    action->address = address;
    action->turn = ally->turn;
    return true;
}

size_t assay_allies_dial_count(const struct assay_membership *membership)
{
    size_t count = 0;

    for (size_t i = 0; membership->ally_count > 0 && i < membership->link_max;
         i++) {
        count += membership->links[i].state == ASSAY_LINK_DIALLING &&
                 membership->links[i].is_for_alliance;
    }
    return count;
}

static bool may_dial(const struct assay_membership *membership)
{
    return membership->ally_count > 0 &&
           assay_allies_dial_count(membership) < ASSAY_DIALS_MAX;
}

static bool is_due(const struct assay_membership_run *run, size_t alliance,
                   enum reason reason)
{
    return clock_of(run->membership, alliance, reason) <= run->now_ms &&
           due_ms(run->membership, alliance, reason) <= run->now_ms;
}

/* Dials once at most, and says whether it did. */
static bool dial_for(struct assay_membership_run *run, size_t alliance)
{
    struct assay_alliance_clocks *clocks =
        &run->membership->alliances[alliance];

    if (clocks->swap_ms == 0) {
        clocks->swap_ms = after(run, ASSAY_ALLY_SWAP_MS);
    }
    if (is_due(run, alliance, FILL)) {
        put_off_fill(run, clocks);
        return dial(run, alliance, FILL);
    }
    if (is_due(run, alliance, RETRY)) {
        put_off_retry(run, alliance);
        return dial(run, alliance, RETRY);
    }
    if (is_due(run, alliance, SWAP)) {
        clocks->swap_ms = after(run, ASSAY_ALLY_SWAP_MS);
        return dial(run, alliance, SWAP);
    }
    return false;
}

/* The alliances take turns, so that one whose members are away doesn't keep all
 * dials to itself. */
void assay_allies_dial(struct assay_membership_run *run)
{
    struct assay_membership *membership = run->membership;

    for (size_t idle = 0;
         membership->ally_count > 0 && idle < ASSAY_ALLIANCES_MAX;) {
        const size_t alliance = membership->alliance_turn;

        membership->alliance_turn = (alliance + 1) % ASSAY_ALLIANCES_MAX;
        if (membership->alliances[alliance].size > 0 && may_dial(membership) &&
            dial_for(run, alliance)) {
            idle = 0;
        } else {
            idle++;
        }
    }
}

uint64_t assay_allies_next_ms(const struct assay_membership *membership)
{
    uint64_t next_ms = UINT64_MAX;

    if (!may_dial(membership)) {
        return UINT64_MAX; /* The end of a dial is a step of its own. */
    }
    for (size_t alliance = 0; alliance < ASSAY_ALLIANCES_MAX; alliance++) {
        for (enum reason reason = FILL;
             membership->alliances[alliance].size > 0 && reason < REASON_COUNT;
             reason++) {
            const uint64_t at_ms = due_ms(membership, alliance, reason);

            next_ms = at_ms < next_ms ? at_ms : next_ms;
        }
    }
    return next_ms;
}

bool assay_allies_need(const struct assay_membership *membership,
                       const struct assay_link *link)
{
    bool is_alone = false;

    for (size_t alliance = 0; alliance < ASSAY_ALLIANCES_MAX; alliance++) {
        is_alone |= is_in(link->alliances, alliance) &&
                    count_links(membership, alliance, ASSAY_LINK_ASKED) == 0;
    }
    return is_alone;
}

/* --- What became of a dial or a neighbour */

/* A member that accepts and then fails, again and again, would otherwise push
 * out a good neighbour each time. */
static uint64_t rest_after_loss_ms(const struct assay_membership_run *run,
                                   struct assay_known_ally *ally)
{
    const bool was_short = run->now_ms < ally->joined_ms + SHORT_LINK_MS;

    ally->short_count = was_short ? ally->short_count + 1 : 0;
    return assay_membership_doubled(ASSAY_REST_MS, ally->short_count,
                                    ASSAY_ALLY_SWAP_MS);
}

void assay_allies_failed(struct assay_membership_run *run,
                         const struct assay_key *key, bool was_neighbour)
{
    struct assay_known_ally *ally = find(run->membership, key);

    if (ally == NULL || !ally->given.has_address) {
        return;
    }
    ally->is_away = true;
    ally->turn += was_neighbour ? 0 : 1;
    ally->rest_until_ms = after(
        run, was_neighbour ? rest_after_loss_ms(run, ally) : ASSAY_REST_MS);
    for (size_t alliance = 0; alliance < ASSAY_ALLIANCES_MAX; alliance++) {
        struct assay_alliance_clocks *clocks =
            &run->membership->alliances[alliance];

        if (!is_in(ally->given.alliances, alliance)) {
            continue;
        }
        if (was_neighbour) {
            clocks->retries = 0;
            put_off_retry(run, alliance);
        } else if (clocks->fill_ms <= run->now_ms) {
            clocks->fill_ms = after(run, ASSAY_ALLY_NEXT_MS);
        }
    }
}

void assay_allies_full(struct assay_membership_run *run,
                       const struct assay_key *key)
{
    struct assay_membership *membership = run->membership;
    struct assay_known_ally *ally = find(membership, key);

    if (ally == NULL) {
        return;
    }
    ally->is_away = false;
    ally->rest_until_ms = after(run, ASSAY_REFUSED_MS);
    for (size_t alliance = 0; alliance < ASSAY_ALLIANCES_MAX; alliance++) {
        struct assay_alliance_clocks *clocks = &membership->alliances[alliance];

        if (is_in(ally->given.alliances, alliance) &&
            lacks_neighbours(membership, alliance)) {
            put_off_fill(run, clocks);
            clocks->refusals++;
            clocks->refused_ms = run->now_ms;
        }
    }
}

/* If one member is back, the others may be, too. */
void assay_allies_joined(struct assay_membership_run *run,
                         const struct assay_link *link)
{
    struct assay_membership *membership = run->membership;
    struct assay_known_ally *ally = find(membership, &link->address->key);

    if (ally == NULL) {
        return;
    }
    ally->joined_ms = run->now_ms;
    if (!ally->is_away) {
        return;
    }
    ally->is_away = false;
    for (size_t i = 0; link->is_for_alliance && i < membership->ally_count;
         i++) {
        struct assay_known_ally *other = &membership->allies[i];

        other->is_away &= (other->given.alliances & link->alliances) == 0;
    }
}

/* Whether all its alliances have more neighbours than they look for. */
static bool is_spare(const struct assay_membership *membership,
                     const struct assay_link *link)
{
    bool is_spare = true;

    for (size_t alliance = 0; alliance < ASSAY_ALLIANCES_MAX; alliance++) {
        is_spare &= !is_in(link->alliances, alliance) ||
                    count_links(membership, alliance, ASSAY_LINK_ACTIVE) >
                        target_of(membership, alliance);
    }
    return is_spare;
}

/* The oldest goes, so that a link across a former split stays. */
void assay_allies_end_oldest(struct assay_membership_run *run,
                             const struct assay_link *newcomer)
{
    struct assay_membership *membership = run->membership;
    struct assay_link *oldest = NULL;

    for (size_t i = 0; i < membership->link_max; i++) {
        struct assay_link *link = &membership->links[i];

        if (link->state == ASSAY_LINK_ACTIVE && link != newcomer &&
            (assay_link_pools(link) & newcomer->alliances) != 0 &&
            (oldest == NULL || link->since_ms < oldest->since_ms) &&
            is_spare(membership, link)) {
            oldest = link;
        }
    }
    if (oldest != NULL) {
        assay_link_disconnect(run, oldest, ASSAY_DISCONNECT_FULL,
                              ASSAY_REFUSED_MS);
    }
}

/* --- The rosters */

void assay_allies_mark(const struct assay_membership *membership,
                       struct assay_link *link)
{
    const struct assay_known_ally *ally = find(membership, &link->address->key);

    link->alliances = ally != NULL ? ally->given.alliances : 0;
    link->has_roster_address = ally != NULL && ally->given.has_address;
}

/* An ally that was known keeps what was learnt of it. A new one is dialled even
 * if this node has once parted with it. */
static struct assay_known_ally take_ally(struct assay_membership *membership,
                                         const struct assay_ally *given)
{
    const struct assay_known_ally *old = find(membership, &given->key);
    struct assay_known_ally ally = {
        .tag = assay_membership_tag(membership, &given->key)};

    if (old != NULL) {
        ally = *old;
    } else {
        assay_address_rejoin(membership, ally.tag);
    }
    ally.given = *given;
    return ally;
}

static void count_members(struct assay_membership *membership)
{
    for (size_t alliance = 0; alliance < ASSAY_ALLIANCES_MAX; alliance++) {
        size_t size = 0;

        for (size_t i = 0; i < membership->ally_count; i++) {
            const struct assay_ally *ally = &membership->allies[i].given;

            size += ally->has_address && is_in(ally->alliances, alliance);
        }
        membership->alliances[alliance].size = size;
    }
}

enum assay_err assay_membership_set_allies(struct assay_membership *membership,
                                           const struct assay_ally *allies,
                                           size_t count)
{
    struct assay_known_ally *known = calloc(count + 1, sizeof(*known));
    size_t known_count = 0;

    if (known == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; i < count; i++) {
        if (!assay_key_equal(&allies[i].key, &membership->self.key)) {
            known[known_count++] = take_ally(membership, &allies[i]);
        }
    }
    qsort(known, known_count, sizeof(*known), compare_allies);
    free(membership->allies);
    membership->allies = known;
    membership->ally_count = known_count;
    count_members(membership);
    for (size_t i = 0; i < membership->link_max; i++) {
        if (membership->links[i].state != ASSAY_LINK_FREE) {
            assay_allies_mark(membership, &membership->links[i]);
        }
    }
    return ASSAY_OK;
}

bool assay_membership_kept_ally_at(const struct assay_membership *membership,
                                   size_t index, struct assay_key *key_out)
{
    uint32_t small = 0;

    for (size_t alliance = 0; alliance < ASSAY_ALLIANCES_MAX; alliance++) {
        small |= (uint32_t)is_small(membership, alliance) << alliance;
    }
    for (size_t i = 0; i < membership->ally_count; i++) {
        const struct assay_known_ally *ally = &membership->allies[i];

        if ((ally->given.alliances & small) != 0 && ally->given.has_address &&
            may_be_chosen(membership, ally) && index-- == 0) {
            *key_out = ally->given.key;
            return true;
        }
    }
    return false;
}
