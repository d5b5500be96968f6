/* SPDX-License-Identifier: Apache-2.0 */
#include "desk_job.h"

#include "../process/clock.h"
#include "protocol/rules/holding.h"
#include "store/desk/node_rights.h"
#include "store/teams/hosted.h"
#include "store/teams/moves.h"
#include "store/teams/own_teams_cache.h"
#include "store/teams/trust.h"
#include "system/array.h"

#include <stdlib.h>

/* --- Who talks about which desk */

static struct node_desk_seat *seat_of(const struct node_desk_job *job,
                                      uint32_t link,
                                      const struct assay_id *team)
{
    for (size_t i = 0; i < job->seat_count; i++) {
        const struct node_desk_talk *talk = &job->seats[i]->talk;

        if (talk->link == link && assay_id_equal(&talk->team, team)) {
            return job->seats[i];
        }
    }
    return NULL;
}

/* In another role, a talk begins anew. */
static void seat_peer(struct node_desk_job *job,
                      const struct node_desk_peer *peer,
                      const struct store_hosting *desk,
                      enum node_desk_role role)
{
    struct node_desk_seat *seat = seat_of(job, peer->link, &desk->team);

    if (seat == NULL && job->seat_count < NODE_DESK_TALKS_MAX) {
        seat = calloc(1, sizeof(*seat));
        job->seats[job->seat_count] = seat;
        job->seat_count += seat != NULL;
    }
    if (seat == NULL) {
        return;
    }
    if (seat->talk.link != peer->link || seat->talk.role != role) {
        seat->talk =
            (struct node_desk_talk){.link = peer->link,
                                    .node = peer->node,
                                    .team = desk->team,
                                    .role = role,
                                    .pull.number = seat->talk.pull.number};
    }
    seat->talk.is_guest = desk->is_guest;
    seat->talk.is_closed = desk->state == STORE_HOSTING_CLOSED;
    seat->is_current = true;
}

/* Seats each link to a node. */
static void seat_node(struct node_desk_job *job, const struct assay_key *node,
                      const struct store_hosting *desk,
                      enum node_desk_role role)
{
    const struct node_desk_peer *peers = system_array_items(&job->peers);

    for (size_t i = 0; i < job->peers.len / sizeof(*peers); i++) {
        if (assay_key_equal(&peers[i].node, node)) {
            seat_peer(job, &peers[i], desk, role);
        }
    }
}

static enum node_desk_role role_of(struct store_view *view,
                                   const struct assay_id *team,
                                   const struct assay_key *node)
{
    struct store_move move;

    return store_move_find(view, team, &move) == ASSAY_OK &&
                   assay_key_equal(&move.node, node)
               ? NODE_DESK_TARGET
               : NODE_DESK_FELLOW;
}

/* PROTOCOL 7.1: "A side MUST send and act on desk messages only while desk
 * records of the team name both nodes" */
static enum assay_err seat_team(struct node_desk_job *job,
                                struct store_view *view,
                                const struct assay_id *team, bool is_own)
{
    const struct assay_log_view *logs = store_view_logs(view);
    struct store_hosting desk = {.team = *team};
    struct assay_desk_node node = {.cursor = 0};
    struct assay_validity *validity = NULL;
    bool is_named = false;
    enum assay_err err = store_hosting_find(view, team, &desk);

    if (err == ASSAY_OK || err == ASSAY_E_NOT_FOUND) {
        err = store_view_validity(view, &validity);
    }
    if (err == ASSAY_OK && desk.state != STORE_HOSTING_MOVED) {
        err = assay_desk_has_node(logs, validity, team, &job->own, &is_named);
    }
    while (err == ASSAY_OK && is_named &&
           (err = assay_desk_next(logs, validity, team, &node)) == ASSAY_OK) {
        if (store_move_is_suspended(view, team, &node.key)) {
            continue;
        }
        if (desk.state != STORE_HOSTING_ARRIVING ||
            !assay_key_equal(&desk.node, &node.key)) {
            seat_node(job, &node.key, &desk,
                      is_own ? role_of(view, team, &node.key)
                             : NODE_DESK_MIRROR);
        }
    }
    if (is_named && desk.state == STORE_HOSTING_ARRIVING) {
        seat_node(job, &desk.node, &desk, NODE_DESK_SOURCE);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err seat_heirs(struct node_desk_job *job,
                                 struct store_view *view)
{
    struct store_hosting desk = {.is_guest = false};
    enum assay_err err;

    while ((err = store_hosting_next(view, &desk)) == ASSAY_OK) {
        if (store_moves_lead_on(view, &desk)) {
            seat_node(job, &desk.node, &desk, NODE_DESK_HEIR);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err seat_all(struct node_desk_job *job,
                               struct store_view *view)
{
    struct store_teams own = {NULL, 0};
    struct assay_id team = {{0}};
    uint64_t since_s = 0;

    if (job->peers.len == 0) {
        return ASSAY_OK;
    }
    enum assay_err err = seat_heirs(job, view);

    if (err == ASSAY_OK) {
        err = store_own_teams_cached(job->ledger, view, &own);
    }
    for (size_t i = 0; err == ASSAY_OK && i < own.count; i++) {
        err = seat_team(job, view, &own.ids[i], true);
    }
    while (err == ASSAY_OK &&
           (err = store_trust_next(view, &team, &since_s)) == ASSAY_OK) {
        if (!store_teams_have(&own, &team)) {
            err = seat_team(job, view, &team, false);
        }
    }
    store_teams_clear(&own);
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static void note(struct node_desk_job *job, enum assay_err err)
{
    if (job->err == ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        job->err = err;
    }
}

/* A desk that moves here brings all that its old server has decided. A list
 * that was passed over is fetched again once its node is heeded. */
static void weigh_node(struct store_view *view, struct node_desk_talk *talk)
{
    const bool is_heeded =
        talk->role == NODE_DESK_SOURCE ||
        store_node_right_in(view, &talk->team, &talk->node) ==
            STORE_NODE_DECIDES;

    if (is_heeded && talk->is_unheeded) {
        memset(talk->merged, 0, sizeof(talk->merged));
        talk->pull.is_on = false;
    }
    talk->is_unheeded = !is_heeded;
}

static void search(struct node_desk_job *job)
{
    const uint64_t began_ms = node_clock_ms();
    struct store_view *view = NULL;
    size_t kept = 0;
    const enum assay_err err = store_view_begin(job->ledger, STORE_NOW, &view);

    note(job, err == ASSAY_OK ? seat_all(job, view) : err);
    for (size_t i = 0; view != NULL && i < job->seat_count; i++) {
        weigh_node(view, &job->seats[i]->talk);
    }
    job->commits = view != NULL ? store_view_commits(view) : 0;
    store_view_end(view);
    for (size_t i = 0; i < job->seat_count; i++) {
        if (job->seats[i]->is_current) {
            job->seats[i]->is_current = false;
            job->seats[kept++] = job->seats[i];
        } else {
            free(job->seats[i]);
        }
    }
    job->seat_count = kept;
    job->search_ms = node_clock_ms() - began_ms;
}

/* --- The talks */

static void on_send(void *context, uint32_t link,
                    const struct assay_desk_message *message)
{
    struct node_desk_job *job = context;

    node_letters_write(&job->pump->replies, link, message);
}

static void on_fetch(void *context, uint32_t link, const struct assay_id *id)
{
    struct node_desk_job *job = context;
    struct node_letter *letter =
        node_letters_add(&job->pump->replies, link, ASSAY_BYTES_NONE);

    if (letter != NULL) {
        letter->fetch = *id;
    }
}

static void on_files(void *context)
{
    struct node_desk_job *job = context;

    job->wants_files = true;
}

static struct node_desk_world world_of(struct node_desk_job *job,
                                       const struct node_desk_seat *seat)
{
    return (struct node_desk_world){.ledger = job->ledger,
                                    .now_ms = node_clock_ms(),
                                    .now_s = node_clock_wall_s(),
                                    .digest = seat->digest.hash,
                                    .context = job,
                                    .send = on_send,
                                    .fetch = on_fetch,
                                    .look_for_files = on_files};
}

static void on_message(void *context, uint32_t link,
                       const struct assay_desk_message *message)
{
    struct node_desk_job *job = context;
    struct node_desk_seat *seat = seat_of(job, link, &message->team);

    if (seat == NULL) {
        return;
    }
    const struct node_desk_world world = world_of(job, seat);

    /* The hand-over compares with a fresh digest, so tell no older one. */
    if (message->step == ASSAY_DESK_LACKS) {
        seat->digest.at_s = 0;
    }
    note(job, node_desk_talk_hear(&seat->talk, &world, message));
}

static void work(struct node_desk_job *job)
{
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(job->ledger, STORE_NOW, &view);

    note(job, err);
    for (size_t i = 0; view != NULL && i < job->seat_count; i++) {
        struct node_desk_seat *seat = job->seats[i];
        const struct node_desk_world world = world_of(job, seat);

        err = store_decisions_digest(view, &seat->talk.team, world.now_s,
                                     &seat->digest);
        if (err == ASSAY_OK) {
            node_desk_talk_work(&seat->talk, &world);
        }
        note(job, err);
    }
    store_view_end(view);
}

void node_desk_job_run(struct node_desk_job *job)
{
    job->err = ASSAY_OK;
    job->wants_files = false;
    if (job->has_changes) {
        search(job);
    }
    node_pump_dispatch(job->pump, on_message, job);
    work(job);
}

void node_desk_job_clear(struct node_desk_job *job)
{
    while (job->seat_count > 0) {
        free(job->seats[--job->seat_count]);
    }
    assay_buffer_clear(&job->peers);
}
