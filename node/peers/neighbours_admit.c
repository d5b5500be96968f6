/* SPDX-License-Identifier: Apache-2.0 */
/* Who may connect from outside, and how many. */
#include "neighbours_internal.h"

#include "../process/clock.h"

/* Refused connections are logged once in this time. */
#define REFUSED_EVERY_MS 1000

/* --- The operator's lists */

static bool is_listed(const struct node_neighbours *neighbours,
                      const struct assay_key *node)
{
    const struct node_config *config = neighbours->given->config;

    return node_list_has_key(&config->allow, node) ||
           node_config_has_mirror(config, node) ||
           node_neighbours_is_known(neighbours, node);
}

static bool is_open_to(const struct node_config *config,
                       const struct node_link *link)
{
    return config->allow_all &&
           (link->address.way == NODE_BY_TCP || config->is_open_at_room != 0);
}

/* Notes whether a link's node is listed, and refuses one that may not connect.
 * One with our own key may: the session tells it so. */
void node_neighbours_meet(struct node_neighbours *neighbours,
                          struct node_link *link)
{
    link->is_listed = is_listed(neighbours, link->node);
    if (link->is_listed) {
        link->parted_lsn = 0;
    } else if (link->purpose == NODE_FROM_OUTSIDE && link->parted_lsn != 0) {
        link->is_surplus = true;
    } else if (link->purpose == NODE_FROM_OUTSIDE &&
               !is_open_to(neighbours->given->config, link) &&
               !assay_key_equal(link->node,
                                &neighbours->given->key->pair.key)) {
        const struct node_refused refused = {*link->node, link->address.at,
                                             node_clock_wall_s()};

        node_refusals_add(&neighbours->refusals, &refused);
        node_link_close(link, ASSAY_CLOSE_REFUSED, "not allowed to connect");
    }
}

const struct node_refused *
node_neighbours_refused_at(struct node_neighbours *neighbours, size_t index)
{
    for (size_t i = 0; i < neighbours->refusals.count; i++) {
        const struct node_refused *refused = &neighbours->refusals.list[i];

        if (!is_listed(neighbours, &refused->node) && index-- == 0) {
            return refused;
        }
    }
    return NULL;
}

/* --- Connections from outside */

/* Which link is closed first to make room: one without a proven key, then the
 * one that has been idle for longest. UINT64_MAX: this one stays. */
static uint64_t rank_of(const struct node_link *link)
{
    struct assay_session_stats stats;

    if (link->state >= NODE_LINK_NEIGHBOUR ||
        link->purpose != NODE_FROM_OUTSIDE || link->is_listed) {
        return UINT64_MAX;
    }
    node_peer_stats(link->peer, &stats);
    return stats.busy_ms; /* 0 during the handshake. */
}

/* Without this, a few hundred silent strangers could lock everybody out. */
static bool make_room(const struct node_neighbours *neighbours)
{
    struct node_link *first = NULL;
    struct node_link *link = NULL;
    uint64_t least = UINT64_MAX - 1;

    while ((link = node_links_after(neighbours->links, link)) != NULL) {
        if (rank_of(link) <= least) { /* Of equal ones the oldest, the last. */
            first = link;
            least = rank_of(link);
        }
    }
    if (first != NULL) {
        node_peer_cut(first->peer, "closed to make room for a new peer");
    }
    return first != NULL;
}

/* The limit that one more connection from an address would break; NULL. */
static const char *limit_of(const struct node_neighbours *neighbours,
                            const struct node_net_origin *origin)
{
    const struct node_config *config = neighbours->given->config;
    const struct node_link *link = NULL;
    uint64_t all = 0;
    uint64_t same = 0;

    if (neighbours->is_stopping) {
        return "stopping";
    }
    while ((link = node_links_after(neighbours->links, link)) != NULL) {
        all += link->peer != NULL;
        same +=
            link->peer != NULL && link->purpose == NODE_FROM_OUTSIDE &&
            memcmp(node_peer_origin(link->peer), origin, sizeof(*origin)) == 0;
    }
    if (same >= config->connections_per_address) {
        return "connections-per-address"; /* No other one is closed for it. */
    }
    return all < config->connections_max || make_room(neighbours)
               ? NULL
               : "connections";
}

/* One line a second, however many are refused. */
static void log_refused(struct node_neighbours *neighbours,
                        const struct node_endpoint *at, const char *limit)
{
    uint64_t now_ms = node_clock_ms();
    struct node_log_line line;
    char text[NODE_ENDPOINT_TEXT_MAX];

    neighbours->refused_count++;
    if (neighbours->refused_told_ms != 0 &&
        now_ms - neighbours->refused_told_ms < REFUSED_EVERY_MS) {
        return;
    }
    node_endpoint_format(at, text);
    node_log_begin(&line, neighbours->given->log, NODE_LOG_WARN,
                   "connection-refused");
    node_log_text(&line, "at", text);
    node_log_text(&line, "limit", limit);
    node_log_number(&line, "count", neighbours->refused_count);
    node_log_end(&line);
    neighbours->refused_count = 0;
    neighbours->refused_told_ms = now_ms;
}

bool node_neighbours_has_room(struct node_neighbours *neighbours,
                              const struct node_endpoint *at,
                              const struct node_net_origin *origin)
{
    const char *limit = limit_of(neighbours, origin);

    if (limit != NULL) {
        neighbours->turned_away++;
        log_refused(neighbours, at, limit);
    }
    return limit == NULL;
}

void node_neighbours_accept(struct node_neighbours *neighbours,
                            struct node_wire *wire)
{
    neighbours->accepted++;
    node_links_accept(neighbours->links, wire);
}
