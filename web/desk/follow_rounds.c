/* SPDX-License-Identifier: Apache-2.0 */
#include "follow_rounds.h"

#include "present/desk/follows.h"
#include "quota.h"
#include "store/teams/hosted.h"
#include "system/array.h"
#include "system/process.h"
#include "workflow/website/tidy.h"
#include "workflow/website/website.h"

#include <signal.h>

/* Between two visits to an address; and the same while articles are unread. */
#define PERIOD_S 1800
#define SOON_S 60

/* A visit has two minutes, so that other desks get their turn. One that takes
 * much longer hangs. */
#define SECONDS_OPTION "--seconds=120"
#define HANGS_STEPS 300

#define PRUNE_S 60

struct web_round {
    struct present_follow follow;
    uint64_t look_s;  /* When its status is to be read. */
    uint64_t began_s; /* Our last visit for this note; or 0. */
};

static bool is_open(struct store_view *view, const struct assay_id *team)
{
    struct store_hosting hosting;

    return store_hosting_find(view, team, &hosting) == ASSAY_OK &&
           hosting.state == STORE_HOSTING_OPEN;
}

static enum assay_err add_desk(const struct web_rounds *old,
                               struct store_view *view,
                               const struct assay_id *team,
                               struct web_rounds *list)
{
    struct present_follow follows[PRESENT_FOLLOWS_MAX];
    const size_t count = present_follows_find(view, team, follows);
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        /* Those that are overdue come before a new one. */
        struct web_round round = {.follow = follows[i],
                                  .look_s = old->stepped_s};

        for (size_t k = 0; k < old->count; k++) {
            if (old->rounds[k].follow.lsn == follows[i].lsn) {
                round = old->rounds[k];
            }
        }
        err = SYSTEM_ARRAY_PUSH(list->rounds, list->count, &round);
    }
    return err;
}

static void read_notes(struct web_rounds *rounds)
{
    struct web_rounds list = {.count = 0};
    struct store_view *view = NULL;
    struct assay_id team = {{0}};

    if (store_ledger_commits(rounds->ledger) == rounds->commits) {
        return;
    }
    enum assay_err err = store_view_begin(rounds->ledger, STORE_NOW, &view);
    const uint64_t commits = err == ASSAY_OK ? store_view_commits(view) : 0;

    while (err == ASSAY_OK &&
           (err = store_hosted_next(view, &team)) == ASSAY_OK) {
        if (is_open(view, &team)) {
            err = add_desk(rounds, view, &team, &list);
        }
    }
    store_view_end(view);
    if (err != ASSAY_E_NOT_FOUND) {
        free(list.rounds);
        return;
    }
    free(rounds->rounds);
    rounds->rounds = list.rounds;
    rounds->count = list.count;
    rounds->commits = commits;
}

/* Members and cron visit, too, so the website's own state tells. */
static bool is_due(const struct web_rounds *rounds, struct web_round *round,
                   uint64_t now_s)
{
    struct website_status status = {.visited_s = 0};
    struct website *site = NULL;

    /* Without a status, the visit is tried. */
    if (website_open(rounds->ledger, &round->follow.team, round->follow.url,
                     &site) == ASSAY_OK) {
        (void)!website_status(site, &status);
    }
    website_close(site);
    uint64_t due_s = status.visited_s + (status.has_more ? SOON_S : PERIOD_S);
    /* Our last visit ended before its time, as on a full disk. */
    due_s =
        status.visited_s < round->began_s ? round->began_s + PERIOD_S : due_s;
    due_s = status.wait_s > due_s ? status.wait_s : due_s;
    if (status.visited_s > now_s || round->began_s > now_s ||
        (round->began_s == 0 && status.visited_s <= round->follow.received_s)) {
        due_s = 0;
    }
    /* A full list has room again once an editor signs. */
    round->look_s = due_s <= now_s || status.problem == WEBSITE_FULL
                        ? now_s + SOON_S
                        : due_s;
    return due_s <= now_s && !status.is_visiting;
}

static uint64_t room_of(const struct web_rounds *rounds,
                        const struct assay_id *team)
{
    struct web_quotas *quotas = web_quotas_new(rounds->ledger);
    uint64_t room = 0;

    if (quotas != NULL) {
        web_quotas_set(quotas, &rounds->limits);
        room = web_quota_visit_room(quotas, team);
    }
    web_quotas_free(quotas);
    return room;
}

static void start(struct web_rounds *rounds, size_t index, uint64_t now_s)
{
    struct web_round *round = &rounds->rounds[index];
    const struct web_quota_option limit =
        web_quota_option(room_of(rounds, &round->follow.team));
    char team[ASSAY_ID_TEXT_MAX];
    char path[PATH_MAX];
    const char *const argv[] = {"assay",
                                "--ledger",
                                store_ledger_dir(rounds->ledger),
                                "--team",
                                team,
                                "imports",
                                "visit",
                                SECONDS_OPTION,
                                limit.text,
                                round->follow.url,
                                round->follow.takes_archive ? "--archive"
                                                            : NULL,
                                NULL};
    const struct system_process process = {.kind = SYSTEM_CHILD_ASSAY,
                                           .argv = argv,
                                           .path = system_program_assay(path),
                                           .fds = {-1, -1, -1},
                                           .fd_count = 3,
                                           .orphan_signal = SIGKILL};

    assay_id_format(ASSAY_ID_TEAM, round->follow.team.hash, team);
    const pid_t child = system_process_start(&process);
    round->began_s = now_s;
    rounds->child = child > 0 ? child : 0;
    rounds->child_index = index;
    rounds->step_count = 0;
    rounds->has_failed |= child <= 0;
}

/* False while the child runs. */
static bool reap(struct web_rounds *rounds)
{
    int code = system_process_poll(rounds->child, 0);

    if (code < 0 && rounds->step_count++ < HANGS_STEPS) {
        return false;
    }
    code = code < 0 ? system_process_stop(rounds->child, SIGKILL) : code;
    rounds->child = 0;
    rounds->has_failed |= code >= SYSTEM_EXIT_CANNOT_RUN;
    rounds->rounds[rounds->child_index].look_s = 0;
    return true;
}

/* The one that has waited longest; count if none waits. */
static size_t next_index(const struct web_rounds *rounds, uint64_t now_s)
{
    size_t next = rounds->count;

    for (size_t i = 0; i < rounds->count; i++) {
        const uint64_t look_s = rounds->rounds[i].look_s;

        if (look_s <= now_s &&
            (next == rounds->count || look_s < rounds->rounds[next].look_s)) {
            next = i;
        }
    }
    return next;
}

void web_rounds_step(struct web_rounds *rounds, uint64_t now_s)
{
    if (rounds->child != 0 && !reap(rounds)) {
        return;
    }
    /* The clock was set back. */
    for (size_t i = 0; now_s < rounds->pruned_s && i < rounds->count; i++) {
        rounds->rounds[i].look_s = 0;
    }
    if (now_s < rounds->pruned_s || now_s >= rounds->pruned_s + PRUNE_S) {
        rounds->pruned_s = now_s;
        (void)!website_prune(rounds->ledger, now_s); /* It is tried again. */
    }
    rounds->stepped_s = now_s;
    read_notes(rounds);
    while (rounds->child == 0) {
        const size_t next = next_index(rounds, now_s);

        if (next == rounds->count || rounds->rounds == NULL) {
            return;
        }
        if (is_due(rounds, &rounds->rounds[next], now_s)) {
            start(rounds, next, now_s);
        }
    }
}

void web_rounds_clear(struct web_rounds *rounds)
{
    if (rounds->child != 0) {
        (void)system_process_stop(rounds->child, SIGKILL);
    }
    free(rounds->rounds);
    *rounds = (struct web_rounds){.ledger = rounds->ledger};
}
