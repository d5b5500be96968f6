/* SPDX-License-Identifier: Apache-2.0 */
#include "monitor.h"

#include "../process/clock.h"
#include "formats/text/display.h"
#include "formats/url/split.h"
#include "store/chain/chain.h"
#include "store/contents.h"
#include "store/keys/node_key.h"
#include "store/teams/hosted.h"
#include "store/teams/known_nodes.h"
#include "store/teams/peer_state.h"
#include "store/transfer/last_backup.h"
#include "system/array.h"
#include "system/library.h"
#include "system/sandbox.h"
#include "web/desk/follow.h"
#include "workflow/bucket/backup.h"
#include "workflow/bucket/owner.h"
#include "workflow/website/website.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/statvfs.h>

/* A large batch can need this much. */
#define FREE_BYTES_MIN (UINT64_C(1) << 30)

/* A day, and the spread of a nightly backup's start. */
#define BACKUP_EVERY_S (UINT64_C(26) * 3600)

struct survey {
    struct node_monitor *monitor;
    struct store_ledger *ledger;
    struct store_view *view;
    struct store_peer_states states;
    uint64_t now_s;
    struct assay_id desk;
    struct workflow_conditions partners;
    struct web_follow *follows;
    size_t follow_count;
};

/* Without memory, a condition waits for the next run. */
static void add(struct workflow_conditions *conditions,
                const struct workflow_condition *condition)
{
    const enum assay_err err =
        SYSTEM_ARRAY_PUSH(conditions->list, conditions->count, condition);

    (void)err;
}

static void look_at_disk(const struct survey *survey)
{
    struct statvfs disk = {.f_bavail = 0};
    char size[FMT_SIZE_MAX];
    char detail[FMT_SIZE_MAX + 16];

    (void)statvfs(store_ledger_dir(survey->ledger), &disk);
    const uint64_t free_bytes = (uint64_t)disk.f_bavail * disk.f_frsize;

    survey->monitor->figures.free_bytes = free_bytes;
    fmt_size(free_bytes, size);
    (void)snprintf(detail, sizeof(detail), "%s free", size);
    workflow_condition_set(survey->ledger, WORKFLOW_DISK_LOW,
                           free_bytes < FREE_BYTES_MIN ? detail : NULL,
                           survey->now_s);
}

static void look_at_backup(const struct survey *survey)
{
    const bool is_expected = survey->monitor->expects_backups;
    const struct store_last_backup last =
        store_last_backup_read(survey->ledger);
    char time[FMT_TIME_MAX];
    char detail[FMT_TIME_MAX + 32];

    survey->monitor->figures.backup_s = last.made_s;
    workflow_condition_set(survey->ledger, WORKFLOW_BACKUP_FAILED,
                           last.failed_s != 0 ? last.reason : NULL,
                           last.failed_s);
    if (!is_expected || survey->now_s < last.made_s + BACKUP_EVERY_S) {
        workflow_condition_set(survey->ledger, WORKFLOW_BACKUP_OLD, NULL, 0);
    } else if (last.made_s != 0) {
        fmt_time_words(last.made_s, time);
        (void)snprintf(detail, sizeof(detail), "The last is from %s.", time);
        workflow_condition_set(survey->ledger, WORKFLOW_BACKUP_OLD, detail,
                               last.made_s);
    } else {
        workflow_condition_set(
            survey->ledger, WORKFLOW_BACKUP_OLD, "None is known.",
            store_last_backup_expect(survey->ledger, survey->now_s));
    }
}

/* The uploader reports whether the bucket works. */
static void look_at_bucket(struct node_job_run *run)
{
    const bool is_read_only =
        bucket_flag_is_set(run->ledger, STORE_PATH_BUCKET_SETTINGS) &&
        !bucket_owner_may_change(run->ledger);

    node_job_report(run, WORKFLOW_BUCKET_READ_ONLY, is_read_only ? "" : NULL);
    node_job_report(run, WORKFLOW_BUCKET_NO_BACKUP,
                    bucket_backup_gap(run->ledger));
}

static void look_at_sandbox(const struct node_job_run *run)
{
    const enum assay_err err = system_sandbox_probe();
    const char *why = err == ASSAY_E_LIBRARY ? system_library_phrase(err) : "";

    node_job_report(run, WORKFLOW_SANDBOX, err == ASSAY_OK ? NULL : why);
}

/* The time counts from the last contact, so that a restart doesn't reset it. */
static struct workflow_condition away(const struct survey *survey,
                                      const struct store_peer_state *state)
{
    struct workflow_condition condition = {
        .since_s = state->heard_s != 0 ? state->heard_s : survey->now_s};

    (void)snprintf(condition.detail, sizeof(condition.detail), "%s",
                   state->text);
    return condition;
}

/* Before its first dial has ended, nothing is known of a node. */
static bool has_failed(const struct store_peer_state *state)
{
    return state->reason != STORE_PEER_CONNECTED &&
           state->reason != STORE_PEER_NEVER_TRIED &&
           state->reason != STORE_PEER_NOT_RUNNING;
}

static void look_at_peers(const struct survey *survey)
{
    const struct node_monitor *monitor = survey->monitor;
    struct workflow_conditions conditions = {NULL, 0};

    for (size_t i = 0; i < monitor->peer_count; i++) {
        const struct store_peer_state state =
            store_peer_states_get(&survey->states, &monitor->peers[i]);
        struct workflow_condition condition = away(survey, &state);

        if (has_failed(&state)) {
            assay_id_format(ASSAY_ID_NODE, monitor->peers[i].bytes,
                            condition.subject);
            add(&conditions, &condition);
        }
    }
    workflow_conditions_replace(survey->ledger, WORKFLOW_PEER_AWAY,
                                &conditions);
    free(conditions.list);
}

/* False if any of the nodes is connected or is this one. A desk without a
 * server's address is on a laptop, which may well be off. */
static bool find_absence(const struct survey *survey,
                         const struct store_known_nodes *nodes,
                         struct store_peer_state *state_out)
{
    bool is_away = false;

    for (size_t i = 0; i < nodes->count; i++) {
        const struct store_known_node *node = &nodes->list[i];
        const struct store_peer_state state =
            store_peer_states_get(&survey->states, &node->key);

        if (state.reason == STORE_PEER_CONNECTED ||
            assay_key_equal(&node->key, &survey->monitor->own)) {
            return false;
        }
        if (node->address[0] != '\0' && has_failed(&state) &&
            (!is_away || state.heard_s > state_out->heard_s)) {
            *state_out = state;
            is_away = true;
        }
    }
    return is_away;
}

static enum assay_err look_at_tie(void *context, const struct store_tie *tie)
{
    struct survey *survey = context;
    struct store_known_nodes nodes = {NULL, 0};
    struct store_peer_state state = {.heard_s = 0};

    if (tie->sort != STORE_TIE_PARTNER) {
        return ASSAY_OK;
    }
    const enum assay_err err = store_known_nodes_add(survey->view, tie, &nodes);

    if (err == ASSAY_OK && find_absence(survey, &nodes, &state)) {
        const struct assay_bytes name =
            store_team_name(survey->view, &tie->team);
        struct workflow_condition condition = away(survey, &state);

        condition.desk = survey->desk;
        assay_id_format(ASSAY_ID_TEAM, tie->team.hash, condition.subject);
        if (name.len > 0) {
            (void)snprintf(condition.detail, sizeof(condition.detail),
                           "%.*s: %.100s", (int)name.len,
                           (const char *)name.data, state.text);
        }
        add(&survey->partners, &condition);
    }
    free(nodes.list);
    return err;
}

/* Finds the desks' absent partners, and lists the websites that they follow. */
static enum assay_err look_at_desks(struct survey *survey)
{
    struct store_teams desks = {NULL, 0};
    struct web_follow follows[WEB_FOLLOWS_MAX];
    enum assay_err err = store_own_teams(survey->ledger, survey->view, &desks);

    for (size_t i = 0; err == ASSAY_OK && i < desks.count; i++) {
        const size_t count =
            store_hosted_has(survey->view, &desks.ids[i])
                ? web_follows_find(survey->view, &desks.ids[i], follows)
                : 0;

        survey->desk = desks.ids[i];
        err = store_ties_walk(survey->view, &survey->desk, look_at_tie, survey);
        for (size_t at = 0; err == ASSAY_OK && at < count; at++) {
            err = SYSTEM_ARRAY_PUSH(survey->follows, survey->follow_count,
                                    &follows[at]);
        }
    }
    store_teams_clear(&desks);
    return err;
}

static void look_at_website(const struct survey *survey,
                            const struct web_follow *follow,
                            struct workflow_conditions *conditions)
{
    const struct assay_bytes host = fmt_url_host(assay_bytes_of(follow->url));
    struct workflow_condition condition = {.desk = follow->team,
                                           .since_s = survey->now_s};
    struct website *site = NULL;
    struct website_status status;

    if (website_open(survey->ledger, &follow->team, follow->url, &site) ==
            ASSAY_OK &&
        website_status(site, &status) == ASSAY_OK &&
        status.problem != WEBSITE_FINE && status.problem != WEBSITE_WAIT &&
        status.problem != WEBSITE_MANY_CHANGED) {
        (void)snprintf(condition.subject, sizeof(condition.subject), "%.*s",
                       (int)host.len, (const char *)host.data);
        (void)snprintf(condition.detail, sizeof(condition.detail), "%.*s",
                       WORKFLOW_DETAIL_SIZE - 1, status.sentence);
        add(conditions, &condition);
    }
    website_close(site);
}

/* After a failure, the conditions stay as they were. */
static void look_at_network(struct survey *survey)
{
    struct workflow_conditions websites = {NULL, 0};
    enum assay_err err =
        store_peer_states_read(survey->ledger, &survey->states);

    if (err == ASSAY_OK) {
        look_at_peers(survey);
        err = store_view_begin(survey->ledger, STORE_NOW, &survey->view);
    }
    if (err == ASSAY_OK) {
        err = look_at_desks(survey);
    }
    store_view_end(survey->view);
    for (size_t i = 0; err == ASSAY_OK && i < survey->follow_count; i++) {
        look_at_website(survey, &survey->follows[i], &websites);
    }
    if (err == ASSAY_OK) {
        workflow_conditions_replace(survey->ledger, WORKFLOW_PARTNER_AWAY,
                                    &survey->partners);
        workflow_conditions_replace(survey->ledger, WORKFLOW_WEBSITE,
                                    &websites);
    }
    store_peer_states_clear(&survey->states);
    free(survey->partners.list);
    free(survey->follows);
    free(websites.list);
}

void node_monitor_prepare(void *state, const struct node_job_shared *shared)
{
    const struct node_config *config = shared->config;
    const bool is_mirror = node_config_is_mirror(config);
    const struct node_list *peers =
        is_mirror ? &config->mirror_of : &config->peers;
    struct node_monitor *monitor = state;

    monitor->own = shared->key->pair.key;
    monitor->expects_backups =
        (config->http.url[0] != '\0' || config->backup.folder[0] != '\0') &&
        !is_mirror;
    monitor->peer_count =
        peers->count < ASSAY_ACTIVE_MAX ? peers->count : ASSAY_ACTIVE_MAX;
    for (size_t i = 0; i < monitor->peer_count; i++) {
        monitor->peers[i] = peers->addresses[i].node;
    }
    workflow_conditions_ignore(shared->ledger, config->ignored_conditions);
}

void node_monitor_run(struct node_job_run *run)
{
    struct survey survey = {.monitor = run->state,
                            .ledger = run->ledger,
                            .now_s = node_clock_wall_s()};

    look_at_disk(&survey);
    look_at_backup(&survey);
    look_at_bucket(run);
    look_at_sandbox(run);
    look_at_network(&survey);
    node_monitor_save(run);
}

void node_monitor_save(struct node_job_run *run)
{
    workflow_conditions_save(run->ledger, node_clock_wall_s());
}

void node_monitor_publish(const void *state, struct node_job_shared *shared)
{
    const struct node_monitor *monitor = state;

    shared->figures = monitor->figures;
}
