/* SPDX-License-Identifier: Apache-2.0 */
/* What a peer tells its owner, and how it begins to end. */
#include "peer_internal.h"

#include "../process/clock.h"
#include "protocol/id.h"

#include <stdio.h>

void node_peer_end(struct node_peer *peer)
{
    if (!peer->is_cut) {
        peer->is_cut = true;
        peer->hooks->soon(peer->context);
    }
}

void node_peer_tell_over(struct node_peer *peer, enum store_peer_reason reason,
                         const char *why, bool is_fault)
{
    if (!peer->is_over) {
        peer->is_over = true;
        peer->reason = reason;
        peer->has_told = true;
        peer->hooks->over(peer->context, why, is_fault);
    }
}

void node_peer_cut(struct node_peer *peer, const char *why)
{
    if (!peer->is_cut) {
        node_peer_tell_over(peer, STORE_PEER_DROPPED, why, false);
        node_peer_end(peer);
    }
}

void node_peer_begin_to_close(struct node_peer *peer)
{
    if (peer->state == NODE_PEER_HANDSHAKE || peer->state == NODE_PEER_OPEN) {
        peer->state = NODE_PEER_CLOSING;
        peer->limit_ms = node_clock_ms() + NODE_PEER_LINGER_MS;
    }
}

static bool is_outdated(const struct assay_session_event *event)
{
    return !event->by_peer &&
           assay_bytes_equal(event->close.text,
                             assay_bytes_of(ASSAY_SESSION_OUTDATED));
}

/* Why the session has ended. A node that was refused needs help from the other
 * one's operator, who has to know its id. */
static void write_why(const struct node_peer *peer,
                      const struct assay_session_event *event,
                      char why[NODE_PEER_WHY_MAX])
{
    struct assay_bytes text = event->close.text;
    char own[ASSAY_ID_TEXT_MAX];

    if (event->by_peer && event->close.code == ASSAY_CLOSE_REFUSED) {
        assay_id_format(ASSAY_ID_NODE, peer->own->bytes, own);
        (void)snprintf(why, NODE_PEER_WHY_MAX,
                       "the peer refused this node. Ask its operator to allow "
                       "%s",
                       own);
        return;
    }
    if (is_outdated(event)) {
        (void)snprintf(
            why, NODE_PEER_WHY_MAX,
            "the peer runs Assay 0.5.0 or earlier, and must upgrade");
        return;
    }
    (void)snprintf(
        why, NODE_PEER_WHY_MAX, "%s%s%s%.*s", event->by_peer ? "peer: " : "",
        assay_close_name(event->close.code), text.len == 0 ? "" : ": ",
        (int)text.len, text.len == 0 ? "" : (const char *)text.data);
}

static enum store_peer_reason reason_of(const struct assay_session_event *event)
{
    if (event->close.code == ASSAY_CLOSE_TIMEOUT) {
        return STORE_PEER_LOST;
    }
    if (!event->by_peer) {
        return is_outdated(event) ? STORE_PEER_OUTDATED : STORE_PEER_DROPPED;
    }
    return event->close.code == ASSAY_CLOSE_REFUSED ? STORE_PEER_REFUSED
                                                    : STORE_PEER_LEFT;
}

static void on_session_closed(struct node_peer *peer,
                              const struct assay_session_event *event)
{
    char why[NODE_PEER_WHY_MAX];
    bool is_fault = !event->by_peer &&
                    event->close.code >= ASSAY_CLOSE_MALFORMED &&
                    event->close.code != ASSAY_CLOSE_INTERNAL;

    write_why(peer, event, why);
    node_peer_tell_over(peer, reason_of(event), why, is_fault);
    node_peer_begin_to_close(peer);
}

void node_peer_tell(struct node_peer *peer,
                    const struct assay_session_events *events)
{
    for (size_t i = 0; i < events->count; i++) {
        peer->has_told = true;
        if (events->list[i].type == ASSAY_SESSION_CLOSED) {
            on_session_closed(peer, &events->list[i]);
        }
    }
}

void node_peer_tell_cost(struct node_peer *peer, struct assay_bytes message,
                         uint64_t begun_us)
{
    struct assay_message opened;

    /* These are the hello and the exchange, and some that take no time. */
    if (assay_message_open(message, &opened) == ASSAY_OK &&
        opened.type <= ASSAY_MSG_HEADS) {
        peer->hooks->compared(peer->context, node_clock_work_us() - begun_us);
    }
}
