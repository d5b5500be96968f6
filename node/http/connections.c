/* SPDX-License-Identifier: Apache-2.0 */
#include "connections.h"

#include <poll.h>
#include <sys/socket.h>

static void cut(struct node_connection *connection)
{
    connection->state = NODE_CONNECTION_CUT;
    (void)shutdown(connection->fd, SHUT_RDWR);
}

static bool goes_before(const struct node_connection *a,
                        const struct node_connection *b)
{
    return a->state != b->state ? a->state < b->state
                                : a->since_ms < b->since_ms;
}

/* Makes room for a newcomer among the connections of its client, or among all.
 * An old connection goes, so that slow clients cannot lock others out. */
static void make_room(struct node_connections *all,
                      struct node_connection *newcomer, bool is_of_client)
{
    struct node_connection *victim = NULL;
    uint64_t count = 0;

    for (struct node_connection *at = TAILQ_FIRST(&all->list); at != NULL;
         at = TAILQ_NEXT(at, link)) {
        if (at->state == NODE_CONNECTION_CUT ||
            (is_of_client && at->client != newcomer->client)) {
            continue;
        }
        count++;
        if (at->state != NODE_CONNECTION_WORKING &&
            (victim == NULL || goes_before(at, victim))) {
            victim = at;
        }
    }
    if (count >= (is_of_client ? all->config->connections_per_address
                               : all->config->connections_max)) {
        cut(victim != NULL ? victim : newcomer);
    }
}

void node_connection_enter(struct node_connection *connection,
                           enum node_connection_state state, uint64_t now_ms)
{
    if (connection->state != NODE_CONNECTION_CUT) {
        connection->state = state;
        connection->since_ms = now_ms;
        connection->body_len = 0;
        connection->is_stream = false;
    }
}

bool node_connection_has_left(const struct node_connection *connection)
{
    return poll(&(struct pollfd){connection->fd, POLLRDHUP, 0}, 1, 0) > 0;
}

void node_connections_add(struct node_connections *all,
                          struct node_connection *connection)
{
    if (connection->client != 0) {
        make_room(all, connection, true);
    }
    if (connection->state != NODE_CONNECTION_CUT) {
        make_room(all, connection, false);
    }
    TAILQ_INSERT_TAIL(&all->list, connection, link);
}

void node_connections_remove(struct node_connections *all,
                             struct node_connection *connection)
{
    TAILQ_REMOVE(&all->list, connection, link);
}

void node_connections_stream(struct node_connections *all,
                             struct node_connection *connection, uint64_t size)
{
    struct node_connection *oldest = NULL;
    uint64_t count = 0;

    for (struct node_connection *at = TAILQ_FIRST(&all->list); at != NULL;
         at = TAILQ_NEXT(at, link)) {
        if (at->is_stream && at->state == NODE_CONNECTION_TRANSFER) {
            count++;
            oldest = oldest == NULL || goes_before(at, oldest) ? at : oldest;
        }
    }
    if (oldest != NULL && count >= all->config->connections_max / 2) {
        cut(oldest);
    }
    connection->is_stream = true;
    connection->body_len = size;
}

void node_connections_sweep(struct node_connections *all, uint64_t now_ms)
{
    for (struct node_connection *at = TAILQ_FIRST(&all->list); at != NULL;
         at = TAILQ_NEXT(at, link)) {
        const uint64_t due_ms = at->since_ms + all->config->request_s * 1000 +
                                at->body_len / NODE_CONNECTION_BYTES_PER_MS;

        if (at->state < NODE_CONNECTION_WORKING && due_ms <= now_ms) {
            cut(at);
        }
    }
}
