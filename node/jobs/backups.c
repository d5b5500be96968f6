/* SPDX-License-Identifier: Apache-2.0 */
#include "backups.h"

#include "../process/clock.h"
#include "store/teams/restored.h"
#include "store/transfer/last_backup.h"
#include "system/process.h"
#include "workflow/bucket/backup.h"

#include <poll.h>

#define HOUR_S UINT64_C(3600)
#define DAY_S (24 * HOUR_S)

/* A first backup to a distant place can take days. */
#define RUN_MAX_S (7 * DAY_S)
#define OUTPUT_MAX ((size_t)1024 * 1024)

static enum store_backup_way way_of(const struct node_backups *backups)
{
    return backups->config.uses_restic != 0 ? STORE_BACKUP_RESTIC
                                            : STORE_BACKUP_FOLDER;
}

/* Counts days that begin at the backup's hour. */
static uint64_t day_of(const struct node_backups *backups, uint64_t time_s)
{
    return (time_s + DAY_S - backups->config.hour * HOUR_S) / DAY_S;
}

static bool is_due(const struct node_job_run *run, uint64_t now_s)
{
    const struct node_backups *backups = run->state;
    const struct store_last_backup last =
        store_last_backup_of(run->ledger, way_of(backups));

    /* The difference is also large if the clock was set back. */
    return now_s - backups->tried_s >= HOUR_S &&
           (last.failed_s != 0 || bucket_backup_is_incomplete(run->ledger) ||
            day_of(backups, last.made_s) != day_of(backups, now_s)) &&
           !store_restored_is_behind(run->ledger);
}

/* Returns the exit code. */
static int run_assay(const struct node_job_run *run)
{
    const struct node_backups *backups = run->state;
    const char *const argv[] = {"assay",
                                "backup",
                                "--ledger",
                                store_ledger_dir(run->ledger),
                                "--all",
                                backups->config.folder,
                                backups->config.uses_restic != 0 ? "--restic"
                                                                 : NULL,
                                NULL};
    char path[PATH_MAX];
    const struct system_process process = {.kind = SYSTEM_CHILD_ASSAY,
                                           .argv = argv,
                                           .path = system_program_assay(path),
                                           .fds = {-1},
                                           .is_detached = true};
    const struct system_limits limits = {.time_s = RUN_MAX_S,
                                         .output_len = OUTPUT_MAX,
                                         .stop_fd =
                                             store_watch_stop_fd(run->watch)};
    struct system_output result = {0};
    const enum assay_err err = system_process_run(process, limits, &result);

    system_output_clear(&result);
    return err == ASSAY_OK ? result.exit_code : SYSTEM_EXIT_CANNOT_RUN;
}

/* The command notes its own reason, unless it did not get that far. The job
 * monitor makes a condition of the note. */
static void log_failure(const struct node_job_run *run, int code)
{
    const struct node_backups *backups = run->state;
    struct store_last_backup last =
        store_last_backup_of(run->ledger, way_of(backups));

    /* The command's clock is coarse, and may be a moment behind. */
    if (last.failed_s + 1 < backups->tried_s) {
        (void)snprintf(
            last.reason, sizeof(last.reason),
            "assay backup ended with the code %d. Run it to see why.", code);
        store_last_backup_note(run->ledger, way_of(backups), last.reason,
                               backups->tried_s);
    }
    node_log_event(&run->log, NODE_LOG_ERROR, "backup-failed", "reason",
                   last.reason);
}

void node_backups_prepare(void *state, const struct node_job_shared *shared)
{
    struct node_backups *backups = state;

    backups->config = shared->config->backup;
}

void node_backups_run(struct node_job_run *run)
{
    struct node_backups *backups = run->state;
    struct pollfd stop = {store_watch_stop_fd(run->watch), POLLIN, 0};
    const uint64_t now_s = node_clock_wall_s();

    if (!is_due(run, now_s)) {
        return;
    }
    backups->tried_s = now_s;
    const int code = run_assay(run);

    if (code == 0 && bucket_backup_is_incomplete(run->ledger)) {
        node_log_event(&run->log, NODE_LOG_ERROR, "backup-incomplete", "reason",
                       "It may lack files of the bucket.");
    } else if (code == 0) {
        node_log_event(&run->log, NODE_LOG_INFO, "backed-up", NULL, NULL);
    } else if (poll(&stop, 1, 0) <= 0) {
        log_failure(run, code);
    }
}
