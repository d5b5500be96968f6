/* SPDX-License-Identifier: Apache-2.0 */
#include "former_hosts.h"

#include "../process/clock.h"
#include "store/keys/node_key.h"
#include "store/teams/access_entries.h"
#include "store/teams/hosted.h"
#include "store/teams/moves.h"
#include "store/teams/peer_state.h"
#include "store/teams/restored.h"
#include "store/write/batch_end.h"
#include "system/array.h"
#include "workflow/partners/link.h"
#include "workflow/partners/request.h"

#include <stdio.h>

#define TIMEOUT_S 20

/* A server that has deleted the desk refuses for ever. */
#define REST_MIN_MS 5000
#define REST_MAX_MS 3600000

#define EARLIER_INTERVAL_MS 300000

struct former_host {
    struct assay_id desk;
    struct assay_key node;
    char address[ASSAY_ADDRESS_MAX + 1];
};

static void add_host(struct assay_buffer *found, const struct assay_id *desk,
                     const struct assay_key *node, struct assay_bytes address)
{
    struct former_host host = {.desk = *desk, .node = *node};

    (void)snprintf(host.address, sizeof(host.address), "%.*s", (int)address.len,
                   (const char *)address.data);
    SYSTEM_ARRAY_ADD(found, host);
}

static bool is_refused(struct store_ledger *ledger,
                       const struct assay_key *node)
{
    struct store_peer_states states = {.is_running = false};
    const bool refuses =
        store_peer_states_read(ledger, &states) == ASSAY_OK &&
        store_peer_states_get(&states, node).reason == STORE_PEER_REFUSED;

    store_peer_states_clear(&states);
    return refuses;
}

/* The desks' last hosts that refuse this node. */
static void find_refusing(struct store_ledger *ledger,
                          struct assay_buffer *found)
{
    struct store_hosting hosting = {.is_guest = false};
    struct store_view *view = NULL;

    if (store_view_begin(ledger, STORE_NOW, &view) != ASSAY_OK) {
        return;
    }
    while (store_hosting_next(view, &hosting) == ASSAY_OK) {
        if (hosting.state <= STORE_HOSTING_CLOSED && hosting.address.len > 0 &&
            is_refused(ledger, &hosting.node)) {
            add_host(found, &hosting.team, &hosting.node, hosting.address);
        }
    }
    store_view_end(view);
}

/* The desks' hosts before the last. */
static void find_earlier(struct store_ledger *ledger,
                         const struct assay_key *own,
                         struct assay_buffer *found)
{
    struct store_hosting hosting = {.is_guest = false};
    struct store_signed_move server;
    struct store_view *view = NULL;

    if (store_view_begin(ledger, STORE_NOW, &view) != ASSAY_OK) {
        return;
    }
    while (store_hosting_next(view, &hosting) == ASSAY_OK) {
        uint64_t lsn = 0;

        if (hosting.state > STORE_HOSTING_CLOSED || hosting.address.len == 0) {
            continue;
        }
        while (store_moves_next_left(view, &hosting.team, &lsn, &server) ==
               ASSAY_OK) {
            if (!assay_key_equal(&server.node, own) &&
                !assay_key_equal(&server.node, &hosting.node)) {
                add_host(found, &hosting.team, &server.node, server.address);
            }
        }
    }
    store_view_end(view);
}

/* Fills in whether the link may be private. NULL after a failure. */
static json_t *write_request(const struct node_former_hosts *hosts,
                             const struct assay_id *desk,
                             struct partners_link *link)
{
    struct store_access private = {.sort = STORE_ACCESS_PRIVATE, .name = *desk};
    struct store_view *view = NULL;
    json_t *contact = NULL;
    enum assay_err err = store_view_begin(link->job.ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        link->job.allows_private =
            hosts->allows_private ||
            store_access_find(view, 0, &private) == ASSAY_OK;
        err = partners_contact_write(view, desk, &hosts->own,
                                     store_hosted_address(view), &contact);
    }
    store_view_end(view);
    return err == ASSAY_OK ? partners_request_new_server(desk, contact) : NULL;
}

/* Returns whether the host now lets this node connect. */
static bool tell(const struct node_job_run *run, const struct former_host *host)
{
    struct partners_link link = {.job = {.ledger = run->ledger,
                                         .now_s = node_clock_wall_s(),
                                         .timeout_s = TIMEOUT_S,
                                         .watch = run->watch}};
    json_t *request = write_request(run->state, &host->desk, &link);
    bool is_granted = false;

    (void)snprintf(link.room, sizeof(link.room), "%s", host->address);
    if (partners_link_send(&link, request, &is_granted) == PARTNERS_OK &&
        is_granted) {
        node_log_event(&run->log, NODE_LOG_INFO, "former-host-told", "at",
                       link.room);
    }
    partners_link_clear(&link);
    return is_granted;
}

/* The note makes the node dial that host. */
static void note_told(const struct node_job_run *run,
                      const struct assay_key *key)
{
    const struct store_restored_node node = {*key, STORE_INTRODUCED};
    struct store_batch *batch = NULL;
    enum assay_err err =
        store_batch_begin(run->ledger, node_clock_wall_s(), &batch);

    if (err == ASSAY_OK) {
        err = store_batch_end(batch, store_restored_note(batch, &node));
    }
    if (err != ASSAY_OK) {
        node_log_event(&run->log, NODE_LOG_ERROR, "ledger-not-writable",
                       "reason", assay_err_phrase(err));
    }
}

static void tell_earlier(const struct node_job_run *run,
                         const struct assay_key *own)
{
    struct assay_buffer found = {0};

    find_earlier(run->ledger, own, &found);
    const struct former_host *earlier = system_array_items(&found);

    for (size_t i = 0; i < found.len / sizeof(*earlier); i++) {
        if (tell(run, &earlier[i])) {
            note_told(run, &earlier[i].node);
        }
    }
    assay_buffer_clear(&found);
}

void node_former_hosts_prepare(void *state,
                               const struct node_job_shared *shared)
{
    struct node_former_hosts *hosts = state;

    hosts->own = shared->key->pair.key;
    hosts->allows_private = shared->config->allows_private != 0;
}

void node_former_hosts_run(struct node_job_run *run)
{
    struct node_former_hosts *hosts = run->state;
    struct assay_buffer found = {0};

    find_refusing(run->ledger, &found);
    const struct former_host *refusing = system_array_items(&found);
    const size_t count = found.len / sizeof(*refusing);

    if (count > hosts->refused_count) {
        hosts->due_ms = 0;
        hosts->rest_ms = REST_MIN_MS;
    }
    hosts->refused_count = count;
    if (count > 0 && node_clock_ms() >= hosts->due_ms) {
        for (size_t i = 0; i < count; i++) {
            (void)tell(run, &refusing[i]);
        }
        hosts->due_ms = node_clock_ms() + hosts->rest_ms;
        hosts->rest_ms *= hosts->rest_ms < REST_MAX_MS ? 2 : 1;
    }
    if (node_clock_ms() >= hosts->earlier_due_ms) {
        tell_earlier(run, &hosts->own);
        hosts->earlier_due_ms = node_clock_ms() + EARLIER_INTERVAL_MS;
    }
    assay_buffer_clear(&found);
}
