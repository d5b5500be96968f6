/* SPDX-License-Identifier: Apache-2.0 */
#include "desks.h"

#include "../process/clock.h"
#include "desk_job.h"
#include "protocol/check.h"

#include <stdlib.h>

/* How often the ledger's count of commits is read, and talks have a turn. */
#define TURN_MS 250
#define ALONE_TURN_MS 2000

/* The search for talks takes a tenth of a core at most. */
#define SEARCH_PAUSE_MS 20
#define SEARCH_PAUSE_FACTOR 10

/* Messages of one link that wait, in each direction. A talk has one piece under
 * way, and more are dropped. */
#define LINK_BYTES_MAX ((size_t)2 << 20)
#define LETTER_COST 1024

/* After so long without a message, all seems to be said. */
#define QUIET_MS 500

/* Lacking files are looked for, and a failure is logged, no more often. */
#define FILES_MS 5000
#define LOG_MS 60000

struct node_desks {
    const struct node_given *given;
    struct node_links *links;
    struct node_captures *captures;
    uv_work_t work;
    bool is_working; /* The job belongs to the pool. */
    bool is_stopping;
    bool has_new_peers;
    bool is_meeting; /* The job has new peers. */
    bool has_talks;
    uint64_t commits; /* As the last search saw them. */
    uint64_t look_ms;
    uint64_t retry_ms;
    uint64_t turn_ms;
    uint64_t search_ms;
    uint64_t busy_ms;
    uint64_t files_ms;
    uint64_t log_ms;
    struct node_letters in;
    struct node_letters out;
    struct node_desk_job job;
};

static bool has_room(const struct node_letters *letters, uint32_t link)
{
    size_t cost = 0;

    for (const struct node_letter *at = letters->first; at != NULL;
         at = at->next) {
        cost += at->link == link ? at->len + LETTER_COST : 0;
    }
    return cost < LINK_BYTES_MAX;
}

/* --- After a turn */

static void mark_talking(struct node_desks *desks)
{
    const struct node_desk_job *job = &desks->job;
    struct node_link *link = NULL;

    desks->has_talks = job->seat_count > 0;
    while ((link = node_links_after(desks->links, link)) != NULL) {
        link->shares_desk = false;
        for (size_t i = 0; i < job->seat_count; i++) {
            link->shares_desk |= job->seats[i]->talk.link == link->number;
        }
    }
}

static void take_said(struct node_desks *desks)
{
    struct node_letter *letter = NULL;

    while ((letter = node_letters_take(&desks->job.said)) != NULL) {
        desks->busy_ms = node_clock_ms() + QUIET_MS;
        if (has_room(&desks->out, letter->link)) {
            node_letters_put(&desks->out, letter);
        } else {
            free(letter);
        }
    }
}

static void on_work(uv_work_t *work)
{
    struct node_desks *desks = work->data;

    node_desk_job_run(&desks->job);
}

static void after_work(uv_work_t *work, int status)
{
    struct node_desks *desks = work->data;
    const struct node_desk_job *job = &desks->job;
    const uint64_t now_ms = node_clock_ms();

    ASSAY_CHECK(status == 0); /* Work is never cancelled. */
    desks->is_working = false;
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
    if (job->wants_files && !desks->is_stopping && now_ms >= desks->files_ms) {
        desks->files_ms = now_ms + FILES_MS;
        node_captures_configure(desks->captures, desks->given->config);
    }
    mark_talking(desks);
    take_said(desks);
}

/* --- On the loop */

static void send_all(struct node_desks *desks)
{
    if (node_clock_ms() >= desks->retry_ms &&
        !node_letters_send(&desks->out, desks->links)) {
        desks->retry_ms = node_clock_ms() + NODE_LETTERS_RETRY_MS;
    }
}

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
    job->heard = desks->in;
    desks->in = (struct node_letters){NULL, NULL};
    desks->is_working = true;
    ASSAY_CHECK(uv_queue_work(desks->given->loop, &desks->work, on_work,
                              after_work) == 0);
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
    if (desks->in.first != NULL) {
        return now_ms;
    }
    return desks->has_talks ? desks->turn_ms : UINT64_MAX;
}

uint64_t node_desks_work(struct node_desks *desks)
{
    const uint64_t now_ms = node_clock_ms();

    if (desks->is_stopping) {
        return UINT64_MAX;
    }
    send_all(desks);
    if (now_ms >= desks->look_ms) {
        desks->look_ms = now_ms + (desks->has_talks || desks->busy_ms > now_ms
                                       ? TURN_MS
                                       : ALONE_TURN_MS);
    }
    uint64_t due_ms =
        desks->out.first != NULL ? desks->retry_ms : desks->look_ms;

    if (desks->is_working) {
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
    } else if (link->shares_desk && has_room(&desks->in, link->number)) {
        desks->busy_ms = node_clock_ms() + QUIET_MS;
        (void)node_letters_add(&desks->in, link->number, bytes);
    }
}

bool node_desks_are_idle(const struct node_desks *desks)
{
    /* A node that stays will have another chance; else wait for the search. */
    const bool is_searching =
        desks->is_working ? desks->job.has_changes : has_changes(desks);

    return desks->out.first == NULL && node_clock_ms() >= desks->busy_ms &&
           !desks->has_new_peers && !desks->is_meeting &&
           !(desks->given->is_alone && is_searching);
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
    desks->work.data = desks;
    desks->job.ledger = given->ledger;
    desks->job.own = given->key->pair.key;
    *desks_out = desks;
    return ASSAY_OK;
}

void node_desks_stop(struct node_desks *desks)
{
    desks->is_stopping = true;
}

bool node_desks_have_stopped(const struct node_desks *desks)
{
    return !desks->is_working;
}

void node_desks_free(struct node_desks *desks)
{
    if (desks != NULL) {
        node_letters_clear(&desks->in);
        node_letters_clear(&desks->out);
        node_desk_job_clear(&desks->job);
        free(desks);
    }
}
