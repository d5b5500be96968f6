/* SPDX-License-Identifier: Apache-2.0 */
#include "monitor.h"

#include "../process/clock.h"
#include "formats/text/display.h"
#include "monitor_network.h"
#include "store/contents.h"
#include "store/integrity/damage.h"
#include "store/keys/node_key.h"
#include "store/transfer/last_backup.h"
#include "store/view.h"
#include "system/launcher.h"
#include "system/library.h"
#include "system/sandbox.h"
#include "workflow/bucket/backup.h"
#include "workflow/bucket/owner.h"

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
    uint64_t now_s;
};

static void look_at_damage(const struct node_job_run *run)
{
    struct store_damage damage;
    const bool is_damaged = store_damage_read(run->ledger, &damage);

    node_job_report(run, WORKFLOW_LEDGER_DAMAGED,
                    is_damaged ? damage.text : NULL);
}

static void look_at_clock(const struct survey *survey)
{
    const int64_t ahead_s = survey->monitor->clock_ahead_s;
    char detail[64];

    (void)snprintf(detail, sizeof(detail), "It was set %s by %lld minutes.",
                   ahead_s > 0 ? "ahead" : "back", (llabs(ahead_s) + 30) / 60);
    workflow_condition_set(survey->ledger, WORKFLOW_CLOCK_JUMPED,
                           ahead_s != 0 ? detail : NULL, survey->now_s);
}

/* Times of arrival never go back, so the last one is the latest. */
static void look_at_arrivals(const struct node_job_run *run)
{
    struct store_view *view = NULL;
    struct store_row row = {.received_s = 0};
    char time[FMT_TIME_MAX];
    char detail[FMT_TIME_MAX + 32];
    enum assay_err err = store_view_begin(run->ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = store_view_by_lsn(view, store_view_last_lsn(view), &row);
    }
    store_view_end(view);
    if (err == ASSAY_OK) {
        const bool is_ahead =
            row.received_s >= node_clock_wall_s() + NODE_CLOCK_JUMP_S;

        fmt_time_words(row.received_s, time);
        (void)snprintf(detail, sizeof(detail), "The latest is %s.", time);
        node_job_report(run, WORKFLOW_FUTURE_TIMES, is_ahead ? detail : NULL);
    }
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
    node_job_report(run, WORKFLOW_LAUNCHER,
                    system_launcher_is_lost() ? "" : NULL);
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
    monitor->mirror_count = config->mirrors.count < NODE_MONITOR_MIRRORS_MAX
                                ? config->mirrors.count
                                : NODE_MONITOR_MIRRORS_MAX;
    for (size_t i = 0; i < monitor->mirror_count; i++) {
        monitor->mirrors[i] = config->mirrors.keys[i];
    }
    monitor->has_public_address = config->http.url[0] != '\0';
    memcpy(monitor->served, shared->served, sizeof(monitor->served));
    monitor->clock_ahead_s = node_clock_watch_look(shared->clock);
    workflow_conditions_ignore(shared->ledger, config->ignored_conditions);
}

void node_monitor_run(struct node_job_run *run)
{
    struct survey survey = {.monitor = run->state,
                            .ledger = run->ledger,
                            .now_s = node_clock_wall_s()};

    look_at_damage(run);
    look_at_clock(&survey);
    look_at_arrivals(run);
    look_at_disk(&survey);
    look_at_backup(&survey);
    look_at_bucket(run);
    look_at_sandbox(run);
    node_monitor_network(run->ledger, run->state, survey.now_s);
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
