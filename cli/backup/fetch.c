/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A day means the last backup of that day, by the clock of the machine that
 * made it. A time without a zone is UTC.
 */
#include "fetch.h"

#include "../report.h"
#include "../write/input.h"
#include "formats/input/date.h"
#include "system/temporary.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define DAY_LEN (sizeof("2025-10-09") - 1)

static bool find_password(struct cli_restic *restic, const char *ledger)
{
    char path[PATH_MAX] = "";

    if (cli_restic_has_password()) {
        return true;
    }
    if (ledger != NULL) {
        (void)snprintf(path, sizeof(path), "%s/" STORE_WHOLE_PASSWORD, ledger);
    }
    return (access(path, R_OK) == 0 &&
            setenv("RESTIC_PASSWORD_FILE", path, 1) == 0) ||
           cli_input_secret_variable("RESTIC_PASSWORD",
                                     "The backups' password") ||
           cli_restic_fail(restic, "the backups' password is missing. Name a "
                                   "file that has it in RESTIC_PASSWORD_FILE.");
}

static bool fits(const struct cli_snapshot *snapshot, const char *day)
{
    return strlen(day) > DAY_LEN ? snapshot->time_s <= fmt_date_seconds(day)
                                 : strncmp(snapshot->time, day, DAY_LEN) == 0;
}

static bool choose(struct cli_restic *restic, const char *day,
                   struct cli_snapshot *snapshot_out)
{
    for (size_t i = 0; cli_restic_snapshot(restic, i, snapshot_out); i++) {
        if (day == NULL || fits(snapshot_out, day)) {
            return true;
        }
    }
    return cli_restic_fail(restic,
                           "the repository has no backup that Assay has put "
                           "there. If you ran restic backup yourself, fetch "
                           "the folder with restic restore, and restore that.");
}

static void list_since(const struct cli_restic *restic, uint64_t since_s)
{
    struct cli_snapshot snapshot;

    for (size_t i = 0; cli_restic_snapshot(restic, i, &snapshot) &&
                       snapshot.time_s >= since_s;
         i++) {
        cli_note("  %s%s", snapshot.time,
                 snapshot.follows_restore ? "  (the first after a restore)"
                                          : "");
    }
}

static void tell_of_newer(const struct cli_restic *restic,
                          const struct cli_snapshot *chosen)
{
    struct cli_snapshot newest;

    if (cli_restic_snapshot(restic, 0, &newest) &&
        newest.time_s > chosen->time_s) {
        cli_note("These newer backups stay until they are four weeks old. To "
                 "restore one, give its time to --day:");
        list_since(restic, chosen->time_s + 1);
    }
}

bool cli_fetch_is_repository(const char *from)
{
    static const char *const kinds[] = {
        "azure:", "b2:", "gs:",   "local:", "rclone:",
        "rest:",  "s3:", "sftp:", "swift:"};
    char path[PATH_MAX];

    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
        if (strncmp(from, kinds[i], strlen(kinds[i])) == 0) {
            return access(from, F_OK) != 0;
        }
    }
    (void)snprintf(path, sizeof(path), "%s/snapshots", from);
    return stat(path, &(struct stat){0}) == 0;
}

enum cli_exit cli_fetch_check_day(const char *from, const struct cli_args *args)
{
    if (cli_args_has(args, "day") &&
        (from == NULL || !cli_fetch_is_repository(from))) {
        cli_report("--day needs a restic repository to restore from.");
        return CLI_USAGE;
    }
    return CLI_DONE;
}

enum cli_exit cli_fetch_backup(const struct cli_fetch *fetch,
                               char folder_out[PATH_MAX])
{
    struct cli_restic restic = {.snapshots = NULL};
    struct cli_snapshot snapshot = {.id = "", .folder = ""};

    /* A cache would hide damage in the repository. */
    if (setenv("RESTIC_REPOSITORY", fetch->repository, 1) != 0 ||
        unsetenv("RESTIC_CACHE_DIR") != 0) {
        return cli_report_err("the repository", ASSAY_E_NOMEM, NULL);
    }
    if (!find_password(&restic, fetch->ledger) || !cli_restic_list(&restic) ||
        !choose(&restic, NULL, &snapshot)) {
        return cli_restic_end(&restic, false);
    }
    if (!choose(&restic, fetch->day, &snapshot)) {
        cli_report("no backup matches %s. Give one of these to --day:",
                   fetch->day);
        list_since(&restic, 0);
        (void)cli_restic_end(&restic, true);
        return CLI_NO;
    }
    cli_note("Fetching the backup of %s into %s.", snapshot.time,
             fetch->target);
    if (!fetch->is_rehearsal) {
        tell_of_newer(&restic, &snapshot);
    }
    (void)snprintf(folder_out, PATH_MAX, "%s%s", fetch->target,
                   snapshot.folder);
    return cli_restic_end(
        &restic,
        cli_restic_run(&restic, CLI_WORDS("restore", "--no-lock", "--target",
                                          fetch->target, snapshot.id)));
}

enum cli_exit cli_fetch_check_all(void)
{
    struct cli_restic restic = {.snapshots = NULL};
    const enum cli_exit code = cli_restic_end(
        &restic, cli_restic_run(
                     &restic, CLI_WORDS("check", "--no-lock", "--read-data")));

    if (code != CLI_ENVIRONMENT) {
        return code;
    }
    cli_note("If a backup was running meanwhile, try again. Otherwise, see "
             "what is damaged: restic check --read-data");
    return CLI_NO;
}

void cli_fetch_remove(const char *target)
{
    if (access(target, F_OK) == 0 &&
        system_temporary_remove(target) != ASSAY_OK) {
        cli_note(
            "%s could not be removed. It has drafts and keys, so delete it.",
            target);
    }
}
