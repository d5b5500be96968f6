/* SPDX-License-Identifier: Apache-2.0 */
#include "broadcast.h"

#include "../process/clock.h"
#include "missing.h"
#include "store/peers/sync_view.h"

#include <stdlib.h>

struct node_broadcast {
    struct node_links *links;
    struct store_ledger *ledger;
    struct assay_broadcast *machine;
    struct assay_broadcast_actions actions;
};

/* --- What the machine wants */

/* PROTOCOL 6.3: "A node that announces a record MUST send it on request." So
 * only ids are announced whose records the peer would get. */
static void send_have(struct node_broadcast *broadcast, struct node_link *link,
                      struct assay_session *session)
{
    struct store_sync_view *view = NULL;
    struct assay_id ids[ASSAY_HAVE_MAX];
    uint8_t space[ASSAY_HAVE_MESSAGE_MAX];
    struct assay_cbor_writer writer;
    size_t count = assay_broadcast_take(broadcast->machine, link->number,
                                        node_clock_ms(), ids);
    size_t kept = 0;

    if (store_sync_view_begin(broadcast->ledger, &view) != ASSAY_OK) {
        return;
    }
    store_sync_view_for(view, &link->pages.audience);
    for (size_t i = 0; i < count; i++) {
        if (assay_session_shares(session, store_sync_view_of(view), &ids[i])) {
            ids[kept++] = ids[i];
        }
    }
    store_sync_view_end(view);
    if (kept == 0) {
        return;
    }
    assay_cbor_writer_init(&writer, space, sizeof(space));
    assay_have_write(&writer, ids, kept);
    if (!node_link_send(link, &writer)) {
        assay_session_sync(session); /* It is slow: an exchange brings them. */
    }
}

static void send_graft(struct node_link *link, const struct assay_id *id)
{
    uint8_t space[ASSAY_GRAFT_MESSAGE_MAX];
    struct assay_cbor_writer writer;

    assay_cbor_writer_init(&writer, space, sizeof(space));
    assay_graft_write(&writer, id);
    (void)node_link_send(link, &writer);
}

static void act(struct node_broadcast *broadcast,
                const struct assay_broadcast_action *action)
{
    struct node_link *link =
        node_links_by_number(broadcast->links, action->peer);
    struct assay_session *session =
        link == NULL ? NULL : node_peer_session(link->peer);

    if (session == NULL) {
        return;
    }
    switch (action->type) {
    case ASSAY_BROADCAST_SEND_RECORD:
        /* A peer whose queue is full is asked for a comparison instead. */
        (void)assay_session_tell(session, &action->id);
        break;
    case ASSAY_BROADCAST_SEND_HAVE:
        send_have(broadcast, link, session);
        break;
    case ASSAY_BROADCAST_SEND_GRAFT:
        send_graft(link, &action->id);
        break;
    case ASSAY_BROADCAST_BLAME:
        node_peer_blame(link->peer, ASSAY_OFFENCE_FALSE_HAVE);
        break;
    case ASSAY_BROADCAST_CHECK: /* The caller of step does. */
        break;
    }
}

bool node_broadcast_tell(struct node_broadcast *broadcast,
                         enum assay_broadcast_event_type type, uint32_t peer,
                         const struct assay_id *id, bool is_held)
{
    const struct assay_broadcast_actions *actions = &broadcast->actions;
    struct assay_broadcast_event event = {.type = type,
                                          .now_ms = node_clock_ms(),
                                          .peer = peer,
                                          .is_held = is_held,
                                          .is_good = is_held};
    bool is_new = false;

    if (id != NULL) {
        event.id = *id;
    }
    assay_broadcast_step(broadcast->machine, &event, &broadcast->actions);
    for (size_t i = 0; i < actions->count; i++) {
        act(broadcast, &actions->items[i]);
        is_new |= actions->items[i].type == ASSAY_BROADCAST_CHECK;
    }
    return is_new;
}

uint64_t node_broadcast_work(struct node_broadcast *broadcast)
{
    if (node_clock_ms() >= assay_broadcast_deadline_ms(broadcast->machine)) {
        (void)node_broadcast_tell(broadcast, ASSAY_BROADCAST_TICK, 0, NULL,
                                  false);
    }
    return assay_broadcast_deadline_ms(broadcast->machine);
}

/* --- Messages */

static void take_haves(struct node_broadcast *broadcast,
                       const struct node_link *link,
                       const struct assay_have_message *have,
                       struct session_bucket *haves)
{
    uint64_t now_ms = node_clock_ms();

    if (link->state != NODE_LINK_NEIGHBOUR ||
        !assay_session_bucket_has(haves, now_ms, have->count)) {
        return; /* A comparison brings what is worth having. */
    }
    assay_session_bucket_take(haves, now_ms, have->count);
    for (size_t i = 0; i < have->count; i++) {
        struct assay_id id = assay_have_id(have, i);

        (void)node_broadcast_tell(broadcast, ASSAY_BROADCAST_HAVE, link->number,
                                  &id,
                                  !node_is_missing(broadcast->ledger, &id));
    }
}

bool node_broadcast_message(struct node_broadcast *broadcast,
                            const struct node_link *link,
                            struct assay_bytes bytes,
                            struct session_bucket *haves)
{
    struct assay_message message;
    struct assay_have_message have;
    struct assay_id wanted;

    if (assay_message_open(bytes, &message) != ASSAY_OK) {
        return false;
    }
    if (message.type == ASSAY_MSG_HAVE) {
        if (assay_have_read(&message, &have, NULL) != ASSAY_OK) {
            return false;
        }
        take_haves(broadcast, link, &have, haves);
        return true;
    }
    if (assay_graft_read(&message, &wanted, NULL) != ASSAY_OK) {
        return false;
    }
    (void)node_broadcast_tell(broadcast, ASSAY_BROADCAST_GRAFT, link->number,
                              &wanted,
                              !node_is_missing(broadcast->ledger, &wanted));
    return true;
}

/* --- Its life */

enum assay_err node_broadcast_new(struct node_links *links,
                                  struct store_ledger *ledger,
                                  struct node_broadcast **broadcast_out)
{
    struct assay_broadcast_config config = {.seen_max = 0};
    struct node_broadcast *broadcast = calloc(1, sizeof(*broadcast));

    node_random(config.seed, sizeof(config.seed));
    if (broadcast == NULL ||
        assay_broadcast_new(&config, &broadcast->machine) != ASSAY_OK) {
        free(broadcast);
        return ASSAY_E_NOMEM;
    }
    broadcast->links = links;
    broadcast->ledger = ledger;
    *broadcast_out = broadcast;
    return ASSAY_OK;
}

void node_broadcast_free(struct node_broadcast *broadcast)
{
    if (broadcast != NULL) {
        assay_broadcast_free(broadcast->machine);
        free(broadcast);
    }
}
