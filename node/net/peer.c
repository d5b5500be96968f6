/* SPDX-License-Identifier: Apache-2.0 */
#include "peer_internal.h"

#include "../process/clock.h"
#include "protocol/check.h"

#include <sodium.h>
#include <stdlib.h>

static void on_part_closed(void *context)
{
    struct node_peer *peer = context;

    peer->open_handles--;
    if (peer->open_handles > 0) {
        return;
    }
    peer->hooks->gone(peer->context);
    assay_session_free(peer->session);
    assay_channel_free(peer->channel);
    free(peer);
}

static void on_timer_closed(uv_handle_t *handle)
{
    on_part_closed(handle->data);
}

static const struct node_wire_hooks wire_hooks = {.room = node_peer_room,
                                                  .read = node_peer_on_read,
                                                  .written =
                                                      node_peer_on_written,
                                                  .closed = on_part_closed};

static void on_timer(uv_timer_t *timer)
{
    struct node_peer *peer = timer->data;

    peer->armed_ms = UINT64_MAX;
    peer->hooks->soon(peer->context);
}

/* Sets the timer to what is due next. */
static void arm(struct node_peer *peer)
{
    uint64_t due_ms = peer->state == NODE_PEER_OPEN
                          ? assay_session_deadline_ms(peer->session)
                          : peer->limit_ms;
    uint64_t now_ms = node_clock_ms();

    if (peer->rest_ms > now_ms && peer->rest_ms < due_ms) {
        due_ms = peer->rest_ms;
    }
    if (peer->is_cut || due_ms == peer->armed_ms) {
        return;
    }
    peer->armed_ms = due_ms;
    if (due_ms == UINT64_MAX) {
        (void)uv_timer_stop(&peer->timer);
        return;
    }
    ASSAY_CHECK(uv_timer_start(&peer->timer, on_timer,
                               node_clock_until_ms(due_ms), 0) == 0);
}

/* What has to happen by now, whatever the other side does. */
static void look_at_time(struct node_peer *peer)
{
    uint64_t now_ms = node_clock_ms();

    if (peer->state == NODE_PEER_OPEN) {
        if (now_ms >= assay_session_deadline_ms(peer->session)) {
            assay_session_tick(peer->session, now_ms, &peer->events);
            node_peer_tell(peer, &peer->events);
        }
    } else if (now_ms >= peer->limit_ms) {
        node_peer_tell_over(peer, STORE_PEER_UNREACHABLE,
                            "the handshake took too long", true);
        node_peer_end(peer);
    }
}

static void close_handles(struct node_peer *peer)
{
    if (peer->wire != NULL) {
        node_wire_close(peer->wire);
        peer->wire = NULL;
        uv_close((uv_handle_t *)&peer->timer, on_timer_closed);
    }
}

void node_peer_wake(struct node_peer *peer)
{
    peer->has_told = false;
    peer->events.count = 0;
    if (peer->is_cut) {
        close_handles(peer);
        return;
    }
    look_at_time(peer);
    if (!peer->has_told && !peer->is_cut) {
        node_peer_take_input(peer);
    }
    if (!peer->has_told && !peer->is_cut) {
        node_peer_flush(peer);
    }
    if (peer->has_told) {
        peer->hooks->soon(peer->context); /* There may be more. */
    } else if (!peer->is_cut) {
        node_peer_steer(peer);
        arm(peer);
    }
}

enum assay_err node_peer_new(const struct node_peer_config *config,
                             struct node_peer **peer_out)
{
    struct node_peer *peer = malloc(sizeof(*peer));
    uint8_t ephemeral[ASSAY_NOISE_KEY_SIZE];
    struct assay_channel_config channel = {.is_initiator = config->is_dialled,
                                           .own = config->own,
                                           .ephemeral_secret = ephemeral,
                                           .expected = config->expected};
    enum assay_err err = ASSAY_E_NOMEM;

    if (peer == NULL) {
        return ASSAY_E_NOMEM;
    }
    memset(peer, 0, offsetof(struct node_peer, in));
    node_random(ephemeral, sizeof(ephemeral));
    err = assay_channel_new(&channel, &peer->channel);
    sodium_memzero(ephemeral, sizeof(ephemeral));
    if (err != ASSAY_OK) {
        free(peer);
        return err;
    }
    peer->hooks = config->hooks;
    peer->context = config->context;
    peer->is_paused = config->is_paused;
    peer->own = &config->own->key;
    peer->space = config->space;
    peer->wire = config->wire;
    peer->wire->hooks = &wire_hooks;
    peer->wire->context = peer;
    peer->is_dialled = config->is_dialled;
    peer->since_ms = node_clock_ms();
    peer->limit_ms = peer->since_ms + config->handshake_ms;
    peer->armed_ms = UINT64_MAX;
    peer->at = peer->wire->at;
    peer->origin = peer->wire->origin;
    ASSAY_CHECK(uv_timer_init(config->loop, &peer->timer) == 0);
    peer->timer.data = peer;
    peer->open_handles = 2;
    *peer_out = peer;
    return ASSAY_OK;
}

const struct assay_session_events *
node_peer_events(const struct node_peer *peer)
{
    return &peer->events;
}

void node_peer_rest(struct node_peer *peer, uint64_t until_ms)
{
    peer->rest_ms = until_ms;
    peer->hooks->soon(peer->context);
}

void node_peer_close(struct node_peer *peer, enum assay_close_code code,
                     const char *text)
{
    if (peer->is_cut || peer->state >= NODE_PEER_CLOSING) {
        return;
    }
    struct assay_session_events events;

    if (peer->state == NODE_PEER_HANDSHAKE) {
        node_peer_cut(peer, text);
        return;
    }
    assay_session_close(peer->session, code, text, &events);
    node_peer_tell(peer, &events);
    peer->hooks->soon(peer->context);
}

void node_peer_judge(struct node_peer *peer,
                     const struct assay_session_judgement *judgement,
                     struct assay_session_events *events_out)
{
    events_out->count = 0;
    if (!peer->is_cut && peer->state == NODE_PEER_OPEN) {
        assay_session_judge(peer->session, node_clock_ms(), judgement,
                            events_out);
        node_peer_tell(peer, events_out);
        peer->hooks->soon(peer->context);
    }
}

void node_peer_blame(struct node_peer *peer, enum assay_session_offence offence)
{
    struct assay_session_events events;

    if (!peer->is_cut && peer->state == NODE_PEER_OPEN) {
        assay_session_blame(peer->session, node_clock_ms(), offence, &events);
        node_peer_tell(peer, &events);
        peer->hooks->soon(peer->context);
    }
}

struct assay_session *node_peer_session(struct node_peer *peer)
{
    if (peer == NULL || peer->is_over || peer->session == NULL) {
        return NULL;
    }
    peer->hooks->soon(peer->context);
    return peer->session;
}

void node_peer_stats(const struct node_peer *peer,
                     struct assay_session_stats *stats_out)
{
    *stats_out = (struct assay_session_stats){0};
    if (peer != NULL && peer->session != NULL) {
        assay_session_stats(peer->session, stats_out);
    }
}

const struct node_endpoint *node_peer_at(const struct node_peer *peer)
{
    return &peer->at;
}

const struct node_net_origin *node_peer_origin(const struct node_peer *peer)
{
    return &peer->origin;
}

uint64_t node_peer_since_ms(const struct node_peer *peer)
{
    return peer->since_ms;
}

uint64_t node_peer_heard_ms(const struct node_peer *peer)
{
    return peer->heard_ms;
}

enum store_peer_reason node_peer_reason(const struct node_peer *peer)
{
    return peer->reason;
}

const struct assay_key *node_peer_wrong_key(const struct node_peer *peer)
{
    const char *rule = NULL;

    return peer->channel != NULL &&
                   assay_channel_error(peer->channel, &rule) == ASSAY_E_PEER
               ? assay_channel_peer(peer->channel)
               : NULL;
}

const struct assay_key *node_peer_key(const struct node_peer *peer)
{
    return peer->has_key ? &peer->key : NULL;
}
