/* SPDX-License-Identifier: Apache-2.0 */
#include "former_hosts.h"

#include "../process/clock.h"
#include "store/keys/node_key.h"
#include "store/teams/access_entries.h"
#include "store/teams/hosted.h"
#include "store/teams/peer_state.h"
#include "system/array.h"
#include "workflow/partners/link.h"
#include "workflow/partners/request.h"

#include <stdio.h>

#define TIMEOUT_S 20

/* A server that has deleted the desk refuses for ever. */
#define REST_MIN_MS 5000
#define REST_MAX_MS 3600000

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

/* The ids of the desks whose former host refuses this node. */
static void find_desks(struct store_ledger *ledger, struct assay_buffer *desks)
{
    struct store_hosting hosting = {.is_guest = false};
    struct store_view *view = NULL;

    if (store_view_begin(ledger, STORE_NOW, &view) != ASSAY_OK) {
        return;
    }
    while (store_hosting_next(view, &hosting) == ASSAY_OK) {
        if (hosting.state <= STORE_HOSTING_CLOSED && hosting.address.len > 0 &&
            is_refused(ledger, &hosting.node)) {
            SYSTEM_ARRAY_ADD(desks, hosting.team);
        }
    }
    store_view_end(view);
}

/* Fills in where the link leads. NULL after a failure. */
static json_t *write_request(const struct node_former_hosts *hosts,
                             const struct assay_id *desk,
                             struct partners_link *link)
{
    struct store_access private = {.sort = STORE_ACCESS_PRIVATE, .name = *desk};
    struct store_hosting hosting;
    struct store_view *view = NULL;
    json_t *contact = NULL;
    enum assay_err err = store_view_begin(link->job.ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = store_hosting_find(view, desk, &hosting);
    }
    if (err == ASSAY_OK) {
        (void)snprintf(link->room, sizeof(link->room), "%.*s",
                       (int)hosting.address.len,
                       (const char *)hosting.address.data);
        link->job.allows_private =
            hosts->allows_private ||
            store_access_find(view, 0, &private) == ASSAY_OK;
        err = partners_contact_write(view, desk, &hosts->own,
                                     store_hosted_address(view), &contact);
    }
    store_view_end(view);
    return err == ASSAY_OK ? partners_request_new_server(desk, contact) : NULL;
}

static void tell(const struct node_job_run *run, const struct assay_id *desk)
{
    struct partners_link link = {.job = {.ledger = run->ledger,
                                         .now_s = node_clock_wall_s(),
                                         .timeout_s = TIMEOUT_S,
                                         .watch = run->watch}};
    json_t *request = write_request(run->state, desk, &link);
    bool is_granted = false;

    if (partners_link_send(&link, request, &is_granted) == PARTNERS_OK &&
        is_granted) {
        node_log_event(&run->log, NODE_LOG_INFO, "former-host-told", "at",
                       link.room);
    }
    partners_link_clear(&link);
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

    find_desks(run->ledger, &found);
    const struct assay_id *desks = system_array_items(&found);
    const size_t count = found.len / sizeof(*desks);

    if (count > hosts->refused_count) {
        hosts->due_ms = 0;
        hosts->rest_ms = REST_MIN_MS;
    }
    hosts->refused_count = count;
    if (count > 0 && node_clock_ms() >= hosts->due_ms) {
        for (size_t i = 0; i < count; i++) {
            tell(run, &desks[i]);
        }
        hosts->due_ms = node_clock_ms() + hosts->rest_ms;
        hosts->rest_ms *= hosts->rest_ms < REST_MAX_MS ? 2 : 1;
    }
    assay_buffer_clear(&found);
}
