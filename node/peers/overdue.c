/* SPDX-License-Identifier: Apache-2.0 */
#include "overdue.h"

#include "../process/clock.h"

/* For a known node to connect, or to be dialled. */
#define ABSENT_MS 5000

/* In all. A dial has ended by then. */
#define LONGEST_MS 15000

/* overdue->count if the node has not been compared with. */
static size_t index_of(const struct node_overdue *overdue,
                       const struct assay_key *node)
{
    size_t index = 0;

    while (index < overdue->count &&
           !assay_key_equal(&overdue->peers[index].node, node)) {
        index++;
    }
    return index;
}

static bool has_answered(const struct node_overdue *overdue,
                         const struct assay_key *node)
{
    const size_t index = index_of(overdue, node);

    return index < overdue->count &&
           overdue->peers[index].comparisons_left == 0;
}

/* Returns NULL if the node is new and the list is full. */
static struct node_overdue_peer *find_or_add(struct node_overdue *overdue,
                                             const struct assay_key *node)
{
    const size_t index = index_of(overdue, node);

    if (index == NODE_OVERDUE_PEERS_MAX) {
        return NULL;
    }
    if (index == overdue->count) {
        overdue->peers[overdue->count++] = (struct node_overdue_peer){
            .node = *node, .comparisons_left = NODE_UNEQUAL_MAX};
    }
    return &overdue->peers[index];
}

static bool awaits_link(const struct node_overdue *overdue,
                        const struct node_links *links)
{
    const struct node_link *link = NULL;

    while ((link = node_links_after(links, link)) != NULL) {
        if (link->state != NODE_LINK_OVER &&
            (link->node == NULL || !has_answered(overdue, link->node))) {
            return true;
        }
    }
    return false;
}

static bool awaits_named(const struct node_overdue *overdue,
                         const struct assay_key *own,
                         const struct node_neighbours *neighbours)
{
    const struct assay_key *node = NULL;

    for (size_t i = 0; (node = node_neighbours_named_at(neighbours, i)) != NULL;
         i++) {
        if (!assay_key_equal(node, own) && !has_answered(overdue, node)) {
            return true;
        }
    }
    return false;
}

void node_overdue_begin(struct node_overdue *overdue, struct node_links *links)
{
    const struct node_link *link = NULL;

    overdue->is_waiting = true;
    overdue->began_ms = node_clock_ms();
    overdue->count = 0;
    while ((link = node_links_after(links, link)) != NULL) {
        struct node_overdue_peer *peer = node_peer_session(link->peer) == NULL
                                             ? NULL
                                             : find_or_add(overdue, link->node);

        if (peer != NULL) {
            peer->may_be_stale = true;
        }
    }
    node_links_compare(links, 0);
}

bool node_overdue_synced(struct node_overdue *overdue,
                         const struct assay_key *node, bool is_equal)
{
    struct node_overdue_peer *peer =
        overdue->is_waiting ? find_or_add(overdue, node) : NULL;

    if (peer == NULL) {
        return false;
    }
    if (peer->may_be_stale) {
        peer->may_be_stale = false;
    } else if (is_equal) {
        /* A comparison ends only when what the peer has sent is stored. */
        peer->comparisons_left = 0;
    } else if (peer->comparisons_left > 0) {
        peer->comparisons_left--;
    }
    return peer->comparisons_left > 0;
}

bool node_overdue_must_wait(const struct node_overdue *overdue,
                            const struct node_given *given,
                            const struct node_links *links,
                            const struct node_neighbours *neighbours)
{
    const uint64_t waited_ms = node_clock_ms() - overdue->began_ms;

    if (waited_ms >= LONGEST_MS) {
        return false;
    }
    /* Nobody calls a node that lives for one sync. */
    return awaits_link(overdue, links) ||
           (waited_ms < ABSENT_MS && !given->is_alone &&
            awaits_named(overdue, &given->key->pair.key, neighbours));
}
