/* SPDX-License-Identifier: Apache-2.0 */
#include "dial.h"

#include "../process/clock.h"
#include "net.h"
#include "protocol/check.h"
#include "protocol/gossip_limits.h"
#include "workflow/capture/public_address.h"

#include <stdio.h>
#include <stdlib.h>

_Static_assert(NODE_DIAL_MS < ASSAY_DIAL_MS,
               "membership hears of a dial that takes too long");

/* A try at one address. */
struct attempt {
    uv_connect_t request;
    uv_tcp_t *tcp;
    struct node_dial *dial; /* NULL: it was given up. */
};

struct node_dial {
    uv_loop_t *loop;
    node_dial_fn done;
    void *context;
    struct node_lookup *lookup; /* NULL: the addresses are known. */
    uv_timer_t timer;           /* When it is closed, the dial is freed. */
    uint64_t until_ms;          /* Then the dial fails. */
    struct node_lookup_found found;
    size_t next; /* The address to try next. */
    struct attempt *attempt;
    bool only_public;
    bool is_over; /* done was called, or never will be. */
    int number;   /* libuv's error of the last try. */
};

static void on_timer_closed(uv_handle_t *handle)
{
    free(handle->data);
}

/* Gives up the current try. Its request ends by itself. */
static void drop_attempt(struct node_dial *dial)
{
    struct attempt *attempt = dial->attempt;

    dial->attempt = NULL;
    if (attempt != NULL) {
        attempt->dial = NULL;
        node_net_close(attempt->tcp);
    }
}

static void finish(struct node_dial *dial)
{
    dial->is_over = true;
    drop_attempt(dial);
    uv_close((uv_handle_t *)&dial->timer, on_timer_closed);
}

static void succeed(struct node_dial *dial)
{
    struct attempt *attempt = dial->attempt;
    uv_tcp_t *tcp = attempt->tcp;

    attempt->dial = NULL;
    dial->attempt = NULL; /* Its handle goes to the receiver. */
    finish(dial);
    dial->done(dial->context, tcp, NULL);
}

static void fail(struct node_dial *dial)
{
    struct node_failure failure = {.reason = dial->found.count == 0
                                                 ? STORE_PEER_NAME_NOT_FOUND
                                                 : STORE_PEER_UNREACHABLE};

    (void)snprintf(failure.text, sizeof(failure.text), "%s",
                   dial->number == UV_EAI_AGAIN ? "no name server has answered"
                                                : uv_strerror(dial->number));
    finish(dial);
    dial->done(dial->context, NULL, &failure);
}

static void try_next(struct node_dial *dial);

static void on_connect(uv_connect_t *request, int status)
{
    struct attempt *attempt = request->data;
    struct node_dial *dial = attempt->dial;

    if (dial != NULL && status == 0) {
        succeed(dial);
    } else if (dial != NULL) {
        dial->number = status;
        drop_attempt(dial);
        try_next(dial);
    }
    free(attempt);
}

static int begin(struct node_dial *dial, const struct sockaddr *address)
{
    struct attempt *attempt = calloc(1, sizeof(*attempt));
    int number = UV_ENOMEM;

    if (attempt == NULL) {
        return UV_ENOMEM;
    }
    attempt->tcp = malloc(sizeof(*attempt->tcp));
    if (attempt->tcp == NULL || uv_tcp_init(dial->loop, attempt->tcp) != 0) {
        free(attempt->tcp);
        free(attempt);
        return UV_ENOMEM;
    }
    attempt->request.data = attempt;
    number =
        uv_tcp_connect(&attempt->request, attempt->tcp, address, on_connect);
    if (number != 0) {
        node_net_close(attempt->tcp);
        free(attempt);
        return number;
    }
    attempt->dial = dial;
    dial->attempt = attempt;
    return 0;
}

/* The lookup, or the current try, has taken too long. */
static void on_timer(uv_timer_t *timer)
{
    struct node_dial *dial = timer->data;

    dial->number = UV_ETIMEDOUT;
    if (dial->lookup != NULL) {
        node_lookup_forget(dial->lookup);
        dial->lookup = NULL;
    }
    drop_attempt(dial);
    try_next(dial);
}

/* How long the next address is tried: an equal share of the time that is
 * left. */
static uint64_t share_ms(const struct node_dial *dial)
{
    uint64_t now_ms = node_clock_ms();
    uint64_t left_ms = dial->until_ms > now_ms ? dial->until_ms - now_ms : 0;
    uint64_t equal_ms = left_ms / (dial->found.count - dial->next + 1);

    return equal_ms < NODE_DIAL_TRY_MS ? equal_ms : NODE_DIAL_TRY_MS;
}

static void start_timer(struct node_dial *dial, uint64_t ms)
{
    ASSAY_CHECK(uv_timer_start(&dial->timer, on_timer, ms, 0) == 0);
}

static void try_next(struct node_dial *dial)
{
    while (dial->next < dial->found.count) {
        const struct sockaddr_storage *address =
            &dial->found.addresses[dial->next++];
        int number = begin(dial, (const struct sockaddr *)address);

        if (number == 0) {
            start_timer(dial, share_ms(dial));
            return;
        }
        dial->number = number;
    }
    fail(dial);
}

static void on_found(void *context, const struct node_lookup_found *found)
{
    struct node_dial *dial = context;
    struct node_failure failure;

    dial->lookup = NULL;
    dial->found = *found;
    if (dial->only_public && !node_dial_keep_public(&dial->found, &failure) &&
        dial->found.count == 0) {
        finish(dial);
        dial->done(dial->context, NULL, &failure);
        return;
    }
    dial->number = found->number != 0 ? found->number : UV_EAI_NONAME;
    try_next(dial);
}

enum assay_err node_dial_start(uv_loop_t *loop, struct node_resolver *resolver,
                               const struct node_address *to, node_dial_fn done,
                               void *context, struct node_dial **dial_out)
{
    struct node_dial *dial = calloc(1, sizeof(*dial));
    enum assay_err err;

    if (dial == NULL) {
        return ASSAY_E_NOMEM;
    }
    dial->loop = loop;
    dial->done = done;
    dial->context = context;
    dial->only_public = to->only_public;
    err = node_resolver_ask(resolver, &to->at, on_found, dial, &dial->lookup);
    if (err != ASSAY_OK) {
        free(dial);
        return err;
    }
    ASSAY_CHECK(uv_timer_init(loop, &dial->timer) == 0);
    dial->timer.data = dial;
    dial->until_ms = node_clock_ms() + NODE_DIAL_MS;
    start_timer(dial, NODE_DIAL_MS);
    *dial_out = dial;
    return ASSAY_OK;
}

void node_dial_cancel(struct node_dial *dial)
{
    ASSAY_CHECK(!dial->is_over);
    if (dial->lookup != NULL) {
        node_lookup_forget(dial->lookup);
    }
    finish(dial);
}

bool node_dial_keep_public(struct node_lookup_found *found,
                           struct node_failure *failure_out)
{
    const size_t count = found->count;

    found->count = 0;
    for (size_t i = 0; i < count; i++) {
        const struct sockaddr *address =
            (const struct sockaddr *)&found->addresses[i];
        char name[INET6_ADDRSTRLEN];

        if (capture_address_is_public(address)) {
            memmove(&found->addresses[found->count++], address,
                    sizeof(found->addresses[0]));
            continue;
        }
        capture_address_name(address, name, sizeof(name));
        failure_out->reason = STORE_PEER_PRIVATE_ADDRESS;
        (void)snprintf(failure_out->text, sizeof(failure_out->text),
                       "%s is not a public address", name);
    }
    return found->count == count;
}
