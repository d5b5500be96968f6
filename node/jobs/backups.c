/* SPDX-License-Identifier: Apache-2.0 */
/* A node that was off at the hour of its backup makes up for it. */
#include "backups.h"

#include "../process/clock.h"
#include "store/integrity/damage.h"
#include "store/teams/restored.h"
#include "store/transfer/last_backup.h"
#include "workflow/bucket/backup.h"

#include <stdio.h>

#define HOUR_S UINT64_C(3600)
#define DAY_S (24 * HOUR_S)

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

/* Damage doesn't go by itself, so one try a day is enough. */
static bool waits_for_repair(const struct node_job_run *run,
                             const struct store_last_backup *last,
                             uint64_t now_s)
{
    struct store_damage damage;

    return strcmp(last->reason, STORE_BACKUP_DAMAGED) == 0 &&
           day_of(run->state, last->failed_s) == day_of(run->state, now_s) &&
           store_damage_read(run->ledger, &damage);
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
           !waits_for_repair(run, &last, now_s) &&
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
    struct system_output result = {0};
    const int code = node_job_run_assay(run, argv, &result);

    system_output_clear(&result);
    return code;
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
    const uint64_t now_s = node_clock_wall_s();

    if (!is_due(run, now_s)) {
        return;
    }
    backups->tried_s = now_s;
    const int code = run_assay(run);
    /* The first backup of a damaged ledger is written, but counts as failed. */
    const bool is_good =
        code == 0 &&
        store_last_backup_of(run->ledger, way_of(backups)).failed_s == 0;

    if (is_good && bucket_backup_is_incomplete(run->ledger)) {
        node_log_event(&run->log, NODE_LOG_ERROR, "backup-incomplete", "reason",
                       "It may lack files of the bucket.");
    } else if (is_good) {
        node_log_event(&run->log, NODE_LOG_INFO, "backed-up", NULL, NULL);
    } else if (!node_job_is_stopping(run)) {
        log_failure(run, code);
    }
}
