/* SPDX-License-Identifier: Apache-2.0 */
#include "reach.h"

#include "../process/clock.h"
#include "protocol/check.h"
#include "redirect.h"
#include "upgrade.h"
#include "web_wire.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>

/* Behind a proxy, name servers may never answer. */
#define LOOKUP_MS 4000

struct node_reach {
    struct node_reacher *reacher;
    struct node_address address; /* Where the redirects have led so far. */
    size_t redirect_count;
    bool is_for_now;   /* One of them was not permanent. */
    uint64_t limit_ms; /* By node_clock_ms. */
    node_reach_fn done;
    void *context;
    struct system_proxy proxy;
    struct node_lookup *lookup; /* Of the name that the proxy will look up. */
    struct node_dial *dial;
    uv_timer_t timer;
    uv_poll_t poll; /* From when there is a socket. */
    size_t open_handles;
    struct node_endpoint at;
    struct node_net_origin origin;
    struct node_failure failure; /* What to say if the time runs out. */
    struct node_upgrade upgrade;
};

static void on_closed(uv_handle_t *handle)
{
    struct node_reach *reach = handle->data;

    if (--reach->open_handles == 0) {
        node_socket_close(&reach->upgrade.socket);
        free(reach);
    }
}

void node_reach_cancel(struct node_reach *reach)
{
    if (reach->lookup != NULL) {
        node_lookup_forget(reach->lookup);
    }
    if (reach->dial != NULL) {
        node_dial_cancel(reach->dial);
    }
    if (reach->poll.data != NULL &&
        !uv_is_closing((uv_handle_t *)&reach->poll)) {
        uv_close((uv_handle_t *)&reach->poll, on_closed);
    }
    uv_close((uv_handle_t *)&reach->timer, on_closed);
}

static void note(struct node_reach *reach, enum store_peer_reason reason,
                 const char *text)
{
    reach->failure.reason = reason;
    (void)snprintf(reach->failure.text, sizeof(reach->failure.text), "%s",
                   text);
}

static void give_up(struct node_reach *reach)
{
    node_reach_cancel(reach);
    reach->done(reach->context, NULL, &reach->failure);
}

static void fail(struct node_reach *reach)
{
    if (reach->redirect_count > 0) {
        node_redirect_explain(&reach->address, &reach->failure);
    }
    give_up(reach);
}

static void fail_busy(struct node_reach *reach)
{
    note(reach, STORE_PEER_DROPPED, "too many connection attempts at once");
    fail(reach);
}

/* The reach is cancelled already. */
static void deliver(struct node_reach *reach, struct node_wire *wire)
{
    note(reach, STORE_PEER_DROPPED, "out of memory");
    reach->done(reach->context, wire, wire == NULL ? &reach->failure : NULL);
}

static enum assay_err begin(struct node_reach *reach);

/* The poll of the web server that has redirected is closed. */
static void on_left(uv_handle_t *poll)
{
    struct node_reach *reach = poll->data;

    if (uv_is_closing((uv_handle_t *)&reach->timer)) {
        on_closed(poll); /* The reach was cancelled meanwhile. */
        return;
    }
    poll->data = NULL;
    reach->open_handles--;
    node_socket_close(&reach->upgrade.socket);
    if (begin(reach) != ASSAY_OK) {
        fail_busy(reach);
    }
}

static void follow_or_fail(struct node_reach *reach)
{
    const struct assay_bytes location = node_upgrade_location(&reach->upgrade);

    if (location.len == 0) {
        fail(reach);
    } else if (node_redirect_follow(&reach->address, location,
                                    reach->redirect_count, &reach->failure)) {
        reach->redirect_count++;
        reach->is_for_now |= !node_upgrade_has_moved(&reach->upgrade);
        (void)uv_timer_stop(&reach->timer);
        uv_close((uv_handle_t *)&reach->poll, on_left);
    } else {
        give_up(reach);
    }
}

static void on_poll(uv_poll_t *poll, int status, int events)
{
    struct node_reach *reach = poll->data;
    const int number = node_upgrade_run(&reach->upgrade, &reach->failure);

    (void)status; /* The socket says what is wrong. */
    (void)events;
    if (number == UV_EAGAIN) {
        (void)uv_poll_start(poll, reach->upgrade.socket.awaits, on_poll);
    } else if (number != 0) {
        follow_or_fail(reach);
    } else {
        node_reach_cancel(reach); /* A socket can have only one poll. */
        struct node_wire *wire = node_web_wire_new(
            reach->reacher->loop, &reach->upgrade.socket, true);

        if (wire != NULL) {
            wire->at = reach->at;
            wire->origin = reach->origin;
        }
        if (wire != NULL && reach->redirect_count > 0 && !reach->is_for_now) {
            node_address_format_place(&reach->address, wire->moved_to);
        }
        deliver(reach, wire);
    }
}

static void begin_upgrade(struct node_reach *reach, uv_tcp_t *tcp)
{
    int fd = -1;

    (void)node_net_peer(tcp, &reach->at, &reach->origin);
    (void)uv_tcp_nodelay(tcp, 1);
    (void)uv_fileno((uv_handle_t *)tcp, &fd);
    fd = fcntl(fd, F_DUPFD_CLOEXEC, 0);
    node_net_close(tcp);
    reach->upgrade.socket.fd = fd;
    if (fd < 0 || uv_poll_init(reach->reacher->loop, &reach->poll, fd) != 0) {
        note(reach, STORE_PEER_DROPPED, "too many open files");
        fail(reach);
        return;
    }
    reach->poll.data = reach;
    reach->open_handles++;
    on_poll(&reach->poll, 0, 0);
}

static void on_dialled(void *context, uv_tcp_t *tcp,
                       const struct node_failure *failure)
{
    struct node_reach *reach = context;

    reach->dial = NULL;
    if (tcp == NULL && reach->upgrade.proxy != NULL) {
        reach->failure.reason = STORE_PEER_PROXY;
        (void)snprintf(reach->failure.text, sizeof(reach->failure.text),
                       "the proxy can't be reached: %.200s", failure->text);
        fail(reach);
    } else if (tcp == NULL) {
        reach->failure = *failure;
        fail(reach);
    } else if (reach->address.way == NODE_BY_TCP) {
        node_reach_cancel(reach);
        deliver(reach, node_wire_of_tcp(tcp));
    } else {
        begin_upgrade(reach, tcp);
    }
}

static enum assay_err dial(struct node_reach *reach)
{
    struct node_address to = reach->address;

    if (reach->upgrade.proxy != NULL) {
        to = (struct node_address){.at.port = reach->proxy.port};
        memcpy(to.at.host, reach->proxy.host, sizeof(to.at.host));
    }
    return node_dial_start(reach->reacher->loop, reach->reacher->resolver, &to,
                           on_dialled, reach, &reach->dial);
}

static void on_timer(uv_timer_t *timer);

/* It rings no later than at the limit of the whole reach. */
static void start_timer(struct node_reach *reach, uint64_t ms)
{
    const uint64_t now_ms = node_clock_ms();

    if (now_ms + ms > reach->limit_ms) {
        ms = reach->limit_ms > now_ms ? reach->limit_ms - now_ms : 0;
    }
    ASSAY_CHECK(uv_timer_start(&reach->timer, on_timer, ms, 0) == 0);
}

/* The proxy may choose any of the addresses, so all have to be public. */
static void on_found(void *context, const struct node_lookup_found *found)
{
    struct node_reach *reach = context;
    struct node_lookup_found allowed = *found;

    reach->lookup = NULL;
    start_timer(reach, NODE_DIAL_MS);
    if (!node_dial_keep_public(&allowed, &reach->failure)) {
        fail(reach);
    } else if (found->count == 0 &&
               !system_proxy_may_look_up(reach->address.at.host)) {
        note(reach, STORE_PEER_PRIVATE_ADDRESS, "the name is not a public one");
        fail(reach);
    } else if (dial(reach) != ASSAY_OK) {
        fail_busy(reach);
    }
}

static void on_timer(uv_timer_t *timer)
{
    static const struct node_lookup_found nothing = {.count = 0};
    struct node_reach *reach = timer->data;

    if (reach->lookup != NULL) {
        node_lookup_forget(reach->lookup);
        on_found(reach, &nothing);
        return;
    }
    if (reach->upgrade.proxy != NULL && reach->dial != NULL) {
        note(reach, STORE_PEER_PROXY, "the proxy does not answer");
    }
    fail(reach);
}

/* NULL: none. */
static const char *proxy_for(const struct node_address *address)
{
    const enum system_proxy_scope scope = address->way == NODE_BY_TCP
                                              ? SYSTEM_PROXY_NEVER
                                              : SYSTEM_PROXY_STANDARD;
    const bool has_tls = address->way == NODE_BY_HTTPS;

    return system_proxy_choose(scope, address->at.host, has_tls).address;
}

static enum assay_err begin(struct node_reach *reach)
{
    const char *proxy = proxy_for(&reach->address);

    reach->upgrade =
        (struct node_upgrade){.address = &reach->address,
                              .authorities = &reach->reacher->authorities,
                              .socket.fd = -1};
    if (proxy != NULL &&
        !system_proxy_parse(assay_bytes_of(proxy), &reach->proxy)) {
        note(reach, STORE_PEER_PROXY,
             "the proxy in the environment must have the "
             "form " SYSTEM_PROXY_FORM);
        start_timer(reach, 0);
        return ASSAY_OK;
    }
    note(reach, STORE_PEER_UNREACHABLE, uv_strerror(UV_ETIMEDOUT));
    reach->upgrade.proxy = proxy != NULL ? &reach->proxy : NULL;
    if (reach->upgrade.proxy != NULL && reach->address.only_public) {
        start_timer(reach, LOOKUP_MS);
        return node_resolver_ask(reach->reacher->resolver, &reach->address.at,
                                 on_found, reach, &reach->lookup);
    }
    start_timer(reach, NODE_DIAL_MS);
    return dial(reach);
}

enum assay_err node_reach_start(struct node_reacher *reacher,
                                const struct node_address *address,
                                node_reach_fn done, void *context,
                                struct node_reach **reach_out)
{
    struct node_reach *reach = calloc(1, sizeof(*reach));

    if (reach == NULL) {
        return ASSAY_E_NOMEM;
    }
    reach->reacher = reacher;
    reach->address = *address;
    reach->done = done;
    reach->context = context;
    reach->limit_ms = node_clock_ms() + NODE_DIAL_MS;
    ASSAY_CHECK(uv_timer_init(reacher->loop, &reach->timer) == 0);
    reach->timer.data = reach;
    reach->open_handles = 1;
    const enum assay_err err = begin(reach);

    if (err != ASSAY_OK) {
        node_reach_cancel(reach);
        return err;
    }
    *reach_out = reach;
    return ASSAY_OK;
}
