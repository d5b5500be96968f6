/* SPDX-License-Identifier: Apache-2.0 */
#include "desks.h"

#include "../process/clock.h"
#include "desk_job.h"
#include "pump.h"

#include <stdlib.h>

/* How often the ledger's count of commits is read, and talks have a turn. */
#define TURN_MS 250
#define ALONE_TURN_MS 2000

/* The search for talks takes a tenth of a core at most. */
#define SEARCH_PAUSE_MS 20
#define SEARCH_PAUSE_FACTOR 10

/* After so long without a message, all seems to be said. */
#define QUIET_MS 500

/* Lacking files are looked for, and a failure is logged, no more often. */
#define FILES_MS 5000
#define LOG_MS 60000

struct node_desks {
    const struct node_given *given;
    struct node_links *links;
    struct node_captures *captures;
    struct node_pump pump;
    bool has_new_peers;
    bool is_meeting; /* The job has new peers. */
    bool has_talks;
    bool awaits_decisions;
    uint64_t commits; /* As the last search saw them. */
    uint64_t look_ms;
    uint64_t turn_ms;
    uint64_t search_ms;
    uint64_t busy_ms;
    uint64_t files_ms;
    uint64_t log_ms;
    struct node_desk_job job;
};

/* --- After a turn */

static void mark_talking(struct node_desks *desks)
{
    const struct node_desk_job *job = &desks->job;
    struct node_link *link = NULL;

    desks->has_talks = job->seat_count > 0;
    desks->awaits_decisions = false;
    for (size_t i = 0; i < job->seat_count; i++) {
        desks->awaits_decisions |=
            node_desk_talk_awaits(&job->seats[i]->talk, node_clock_ms());
    }
    while ((link = node_links_after(desks->links, link)) != NULL) {
        link->shares_desk = false;
        for (size_t i = 0; i < job->seat_count; i++) {
            link->shares_desk |= job->seats[i]->talk.link == link->number;
        }
    }
}

static void run_turn(void *context)
{
    struct node_desks *desks = context;

    node_desk_job_run(&desks->job);
}

static void end_turn(void *context)
{
    struct node_desks *desks = context;
    const struct node_desk_job *job = &desks->job;
    const uint64_t now_ms = node_clock_ms();

    desks->is_meeting = false;
    if (job->has_changes) {
        desks->commits = job->commits;
        desks->search_ms =
            now_ms + SEARCH_PAUSE_MS + SEARCH_PAUSE_FACTOR * job->search_ms;
    }
    if (job->err != ASSAY_OK && now_ms >= desks->log_ms) {
        desks->log_ms = now_ms + LOG_MS;
        node_log_event(desks->given->log, NODE_LOG_WARN, "desk-not-in-step",
                       "reason", assay_err_phrase(job->err));
    }
    if (job->wants_files && !desks->pump.is_stopping &&
        now_ms >= desks->files_ms) {
        desks->files_ms = now_ms + FILES_MS;
        node_captures_configure(desks->captures, desks->given->config);
    }
    mark_talking(desks);
    if (desks->pump.replies.first != NULL) {
        desks->busy_ms = now_ms + QUIET_MS;
    }
}

/* --- On the loop */

static bool has_changes(const struct node_desks *desks)
{
    return desks->has_new_peers ||
           desks->commits != store_ledger_commits(desks->given->ledger);
}

static void begin_turn(struct node_desks *desks)
{
    struct node_desk_job *job = &desks->job;
    const struct node_link *link = NULL;

    job->has_changes = has_changes(desks);
    desks->is_meeting = desks->has_new_peers;
    desks->has_new_peers = false;
    job->peers.len = 0;
    while ((link = node_links_after(desks->links, link)) != NULL) {
        const struct node_desk_peer peer = {link->number, link->address.node};

        if (node_link_knows_desks(link)) {
            assay_buffer_add(
                &job->peers,
                (struct assay_bytes){(const uint8_t *)&peer, sizeof(peer)});
        }
    }
    node_pump_begin_turn(&desks->pump);
}

/* When the next turn is due. Nothing is said before the search has seen the
 * last change, which may have taken a node out of a desk. */
static uint64_t next_turn_ms(struct node_desks *desks, uint64_t now_ms)
{
    if (has_changes(desks)) {
        return desks->has_talks || desks->has_new_peers ||
                       desks->given->is_alone
                   ? desks->search_ms
                   : desks->search_ms + TURN_MS;
    }
    if (desks->pump.inbox.first != NULL) {
        return now_ms;
    }
    return desks->has_talks ? desks->turn_ms : UINT64_MAX;
}

uint64_t node_desks_work(struct node_desks *desks)
{
    const uint64_t now_ms = node_clock_ms();

    if (desks->pump.is_stopping) {
        return UINT64_MAX;
    }
    const uint64_t retry_ms = node_pump_send(&desks->pump);

    if (now_ms >= desks->look_ms) {
        desks->look_ms = now_ms + (desks->has_talks || desks->busy_ms > now_ms
                                       ? TURN_MS
                                       : ALONE_TURN_MS);
    }
    uint64_t due_ms = retry_ms != UINT64_MAX ? retry_ms : desks->look_ms;

    if (desks->pump.is_working) {
        return due_ms;
    }
    const uint64_t turn_ms = next_turn_ms(desks, now_ms);

    if (turn_ms > now_ms) {
        return turn_ms < due_ms ? turn_ms : due_ms;
    }
    desks->turn_ms = now_ms + TURN_MS;
    begin_turn(desks);
    return due_ms;
}

void node_desks_note(struct node_desks *desks, const struct node_link *link)
{
    desks->has_new_peers |= link->knows_desks;
}

void node_desks_message(struct node_desks *desks, struct node_link *link,
                        struct assay_bytes bytes)
{
    struct assay_desk_message message;

    if (assay_desk_message_read(bytes, &message) != ASSAY_OK) {
        node_link_close(link, ASSAY_CLOSE_MALFORMED, "desk message");
    } else if (link->shares_desk &&
               node_pump_receive(&desks->pump, link->number, bytes)) {
        desks->busy_ms = node_clock_ms() + QUIET_MS;
    }
}

bool node_desks_are_idle(const struct node_desks *desks)
{
    /* A node that stays will have another chance; else wait for the search. */
    const bool is_searching =
        desks->pump.is_working ? desks->job.has_changes : has_changes(desks);

    return desks->pump.outbox.first == NULL &&
           node_clock_ms() >= desks->busy_ms && !desks->has_new_peers &&
           !desks->is_meeting && !(desks->given->is_alone && is_searching);
}

bool node_desks_have_merged(const struct node_desks *desks)
{
    return !desks->has_new_peers && !desks->is_meeting &&
           !desks->awaits_decisions;
}

enum assay_err node_desks_new(const struct node_given *given,
                              struct node_links *links,
                              struct node_captures *captures,
                              struct node_desks **desks_out)
{
    struct node_desks *desks = calloc(1, sizeof(*desks));

    if (desks == NULL) {
        return ASSAY_E_NOMEM;
    }
    desks->given = given;
    desks->links = links;
    desks->captures = captures;
    desks->pump = (struct node_pump){.loop = given->loop,
                                     .links = links,
                                     .context = desks,
                                     .run = run_turn,
                                     .done = end_turn};
    desks->job.pump = &desks->pump;
    desks->job.ledger = given->ledger;
    desks->job.own = given->key->pair.key;
    *desks_out = desks;
    return ASSAY_OK;
}

void node_desks_stop(struct node_desks *desks)
{
    desks->pump.is_stopping = true;
}

bool node_desks_have_stopped(const struct node_desks *desks)
{
    return !desks->pump.is_working;
}

void node_desks_free(struct node_desks *desks)
{
    if (desks != NULL) {
        node_pump_clear(&desks->pump);
        node_desk_job_clear(&desks->job);
        free(desks);
    }
}
