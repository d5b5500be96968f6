/* SPDX-License-Identifier: Apache-2.0 */
/* assay backup: a consistent copy of the records and saved files, or of
 * everything. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "../backup/history.h"
#include "../backup/upload.h"
#include "../bucket.h"
#include "../context.h"
#include "../interrupt.h"
#include "../report.h"
#include "../service_user.h"
#include "formats/text/shell.h"
#include "store/desk/files.h"
#include "store/integrity/damage.h"
#include "store/transfer/last_backup.h"
#include "store/transfer/whole.h"
#include "system/user.h"
#include "workflow/bucket/backup.h"

static void warn_of_damage(const char *path)
{
    cli_note("Warning: the ledger is damaged, and so is its copy in %s. Keep "
             "your older backups, and run: assay check --repair",
             path);
}

static enum cli_exit report_failure(const char *dir, enum assay_err err,
                                    const struct store_whole_report *report)
{
    if (err == ASSAY_E_STOPPED) {
        cli_report("interrupted. An earlier backup in %s is still whole. Run "
                   "the command again.",
                   dir);
        return CLI_INTERRUPTED;
    }
    if (err == ASSAY_E_CORRUPT && report->is_damaged) {
        cli_report("the ledger is damaged, so %s was not changed. To save what "
                   "is left, back up to a new folder, without --restic. Then "
                   "run: assay check --repair",
                   dir);
    } else if (report->has_loss) {
        cli_report("%s may have records that the ledger lost in a repair, so "
                   "it was not changed. Get them back from there or from "
                   "another node. Or rename that folder and keep it. Then run "
                   "the command again.",
                   dir);
    } else if (err == ASSAY_E_EXISTS) {
        cli_report("%s is not a backup, and was not changed. Name a new or "
                   "empty folder.",
                   dir);
    } else if (err == ASSAY_E_PEER) {
        cli_report("%s is the backup of another ledger, and was not changed. "
                   "Name a new or empty folder.",
                   dir);
    } else if (err == ASSAY_E_KEY) {
        cli_report("the ledger's file %s is damaged, so the backup in %s was "
                   "not changed. Copy that file back from the backup, or move "
                   "it away.",
                   report->path, dir);
    } else if (err == ASSAY_E_BUSY) {
        cli_report(
            "another command is using %s. Run this one when it has ended.",
            dir);
    } else if (err == ASSAY_E_AMBIGUOUS) {
        cli_report("two paths of --config both have %s. Give it once, or give "
                   "the folders above them.",
                   report->path);
    } else if (err == ASSAY_E_NOT_FOUND && report->path[0] != '\0') {
        cli_report("%s does not exist. Correct --config.", report->path);
    } else if (err == ASSAY_E_NOT_FOUND) {
        cli_report(
            "%s cannot be made, because the folder above it does not exist.",
            dir);
    } else if (err == ASSAY_E_FULL) {
        cli_report("the disk of %s is full. An earlier backup there is still "
                   "whole. Make room, and run the command again.",
                   dir);
    } else {
        (void)cli_report_err(report->path[0] != '\0' ? report->path : dir, err,
                             NULL);
    }
    return CLI_ENVIRONMENT;
}

static void tell_of_losses(struct store_ledger *ledger, const char *dir,
                           const struct store_whole_report *report)
{
    struct store_files_missing missing;

    if (report->damaged_pages > 0) {
        cli_note("Damaged saved pages were left out: %" PRIu64
                 ". See: assay check",
                 report->damaged_pages);
    }
    if (report->is_damaged) {
        warn_of_damage(dir);
    } else if (report->damaged_pages > 0) {
        store_damage_note(ledger, "A backup has left out damaged saved pages.");
    }
    if (store_files_count_missing(ledger, &missing) == ASSAY_OK &&
        missing.own > 0) {
        cli_note("Saved pages of this ledger's desks that are missing: %" PRIu64
                 ". See: assay check",
                 missing.own);
    }
}

static void tell_of_all(struct store_ledger *ledger, const char *dir,
                        const struct store_whole_report *report)
{
    cli_note("%s has the ledger with its keys, %" PRIu64
             " saved page%s and %" PRIu64
             " file%s of settings. It has drafts and secret keys, so keep it "
             "private.",
             dir, report->pages, report->pages == 1 ? "" : "s",
             report->settings, report->settings == 1 ? "" : "s");
    if (report->has_bucket) {
        cli_bucket_tell_of_backup(ledger, report->unfetched_pages);
    }
    tell_of_losses(ledger, dir, report);
}

/* A folder's name is the one that it has, not "." or that of a link. */
static char *setting_of(const char *given)
{
    struct stat status;

    return stat(given, &status) == 0 && S_ISDIR(status.st_mode)
               ? realpath(given, NULL)
               : strdup(given);
}

static enum store_backup_way way_of(const struct cli_args *args)
{
    return cli_args_has(args, "restic") ? STORE_BACKUP_RESTIC
                                        : STORE_BACKUP_FOLDER;
}

/* Somebody at a terminal sees a failure, and needs no alarm. */
static void note_result(const struct cli_context *context,
                        const struct cli_args *args, const char *failure)
{
    if (failure == NULL ||
        (isatty(STDERR_FILENO) != 1 && !cli_interrupt_has_come())) {
        store_last_backup_note(context->ledger, way_of(args), failure,
                               context->now_s);
    }
}

static void note_copy(const struct cli_context *context,
                      const struct cli_args *args, enum assay_err err,
                      const struct store_whole_report *report)
{
    char reason[STORE_BACKUP_REASON_SIZE];

    if (report->is_damaged) {
        note_result(context, args, STORE_BACKUP_DAMAGED);
    } else if (report->has_loss) {
        note_result(context, args,
                    "The last backup may have records that the ledger lost in "
                    "a repair. Get them back, or rename its folder.");
    } else if (err != ASSAY_OK) {
        (void)snprintf(reason, sizeof(reason), "%s: %s",
                       cli_args_positional(args, 0), assay_err_phrase(err));
        note_result(context, args, reason);
    } else if (way_of(args) == STORE_BACKUP_FOLDER) {
        note_result(context, args, NULL);
    }
}

static enum cli_exit back_up_all(struct cli_context *context,
                                 const struct cli_args *args)
{
    struct store_ledger *ledger = context->ledger;
    char *settings[CLI_ARGS_MAX] = {NULL};
    const struct store_whole_backup backup = {
        .dir = cli_args_positional(args, 0),
        .settings = (const char *const *)settings,
        .setting_count = cli_args_count(args, "config"),
        .refuses_damage = cli_args_has(args, "restic")};
    struct store_whole_report report = {.pages = 0};
    struct cli_watch watch;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; i < backup.setting_count; i++) {
        settings[i] = setting_of(cli_args_value_at(args, "config", i));
        err = settings[i] == NULL ? ASSAY_E_NOMEM : err;
    }
    cli_watch_begin(&watch, "bytes copied");
    store_ledger_watch(ledger, &watch.store);
    if (err == ASSAY_OK) {
        err = bucket_backup_make(ledger, &backup, &report);
    }
    store_ledger_watch(ledger, NULL);
    cli_watch_end(&watch);
    for (size_t i = 0; i < backup.setting_count; i++) {
        free(settings[i]);
    }
    note_copy(context, args, err, &report);
    if (err != ASSAY_OK) {
        return report_failure(backup.dir, err, &report);
    }
    tell_of_all(ledger, backup.dir, &report);
    if (!cli_args_has(args, "restic")) {
        cli_note("To get it back: assay restore %s",
                 fmt_shell_word(backup.dir).text);
    }
    return CLI_DONE;
}

/* This comes before the copy, which is to have a new password. */
static enum cli_exit prepare_restic(const struct cli_context *context,
                                    const struct cli_args *args)
{
    struct cli_restic restic = {.snapshots = NULL};
    const bool is_ready =
        cli_restic_repository() != NULL ||
                getenv("RESTIC_REPOSITORY_FILE") != NULL
            ? cli_upload_find_password(&restic,
                                       store_ledger_dir(context->ledger))
            : cli_restic_fail(
                  &restic,
                  "restic has no repository. Name one in RESTIC_REPOSITORY.");

    if (!is_ready) {
        note_result(context, args, restic.reason);
    }
    return cli_restic_end(&restic, is_ready);
}

/* The service's restic runs as root, with only the proxy of backup.env. */
static enum cli_exit send_to_restic(struct cli_context *context,
                                    const struct cli_args *args)
{
    char ledger[PATH_MAX];
    const struct cli_upload upload = {
        ledger, cli_args_positional(args, 0), system_user_acts_for_root(),
        cli_backup_history_has_upload(context->ledger)};
    struct cli_restic restic = {.snapshots = NULL};

    (void)snprintf(ledger, sizeof(ledger), "%s",
                   store_ledger_dir(context->ledger));
    if (!upload.is_service) {
        cli_restic_share_proxy();
    }
    cli_service_user_leave(context);
    const bool is_done = cli_upload_send(&restic, &upload);

    if (cli_service_user_enter(context) == CLI_DONE &&
        cli_context_open(context, STORE_READ) == CLI_DONE) {
        note_result(context, args, is_done ? NULL : restic.reason);
        if (is_done) {
            cli_backup_history_note_upload(context->ledger);
        }
    }
    if (is_done) {
        cli_note("The repository has the backup. To test it: assay restore "
                 "--rehearse");
    }
    return cli_restic_end(&restic, is_done);
}

static enum cli_exit back_up_with_restic(struct cli_context *context,
                                         const struct cli_args *args)
{
    enum cli_exit code = prepare_restic(context, args);

    if (code == CLI_DONE) {
        code = back_up_all(context, args);
    }
    return code == CLI_DONE ? send_to_restic(context, args) : code;
}

/* The file replaces nothing, so it stays even if it is damaged. */
static enum assay_err copy_to_file(struct store_ledger *ledger,
                                   const char *path,
                                   struct store_whole_report *report)
{
    enum assay_err err = store_file_back_up(ledger, path, report);

    if (err != ASSAY_OK) {
        return err;
    }
    err = store_damage_check_copy(ledger, path);
    report->is_damaged = err == ASSAY_E_CORRUPT;
    if (err == ASSAY_OK || report->is_damaged) {
        return ASSAY_OK;
    }
    system_user_begin_writing(-1);
    (void)unlink(path);
    system_user_end_writing();
    return err;
}

static enum cli_exit back_up_to_file(struct cli_context *context,
                                     const struct cli_args *args)
{
    const char *path = cli_args_positional(args, 0);
    struct cli_watch watch;
    struct store_whole_report report;
    enum assay_err err;

    cli_watch_begin(&watch, "bytes copied");
    store_ledger_watch(context->ledger, &watch.store);
    err = copy_to_file(context->ledger, path, &report);
    store_ledger_watch(context->ledger, NULL);
    cli_watch_end(&watch);
    if (err == ASSAY_E_STOPPED) {
        cli_report("interrupted. %s was not written. Run the command again.",
                   path);
        return CLI_INTERRUPTED;
    }
    if (err == ASSAY_E_EXISTS) {
        cli_report(
            "%s already exists and was not overwritten. Choose another name.",
            path);
        return CLI_ENVIRONMENT;
    }
    if (err == ASSAY_E_NOT_FOUND) {
        cli_report("%s cannot be written, because its folder does not exist.",
                   path);
        return CLI_ENVIRONMENT;
    }
    if (err != ASSAY_OK) {
        (void)cli_report_err(path, err, NULL);
        return CLI_ENVIRONMENT;
    }
    cli_note("%s has the records and %" PRIu64
             " saved page%s%s. To back up the keys, settings and readers' "
             "reports as well: assay backup --all FOLDER",
             path, report.pages, report.pages == 1 ? "" : "s",
             report.has_bucket ? ", but not those in the bucket" : "");
    tell_of_losses(context->ledger, path, &report);
    return CLI_DONE;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const bool is_all = cli_args_has(args, "all");
    const char *failure = cli_args_value(args, "failed");

    if (!is_all && cli_args_has(args, "config")) {
        cli_report("--config works only with --all. See: assay help backup");
        return CLI_USAGE;
    }
    if (!is_all && failure == NULL && cli_args_has(args, "restic")) {
        cli_report("--restic works only with --all. See: assay help backup");
        return CLI_USAGE;
    }
    if ((failure != NULL) == (args->positional_count > 0)) {
        cli_report("%s. Usage: assay backup PATH",
                   failure != NULL ? "--failed takes no path"
                                   : "an argument is missing");
        return CLI_USAGE;
    }
    const enum cli_exit code = cli_context_open(context, STORE_READ);
    if (code != CLI_DONE) {
        return code;
    }
    if (failure != NULL) {
        store_last_backup_note(context->ledger, way_of(args), failure,
                               context->now_s);
        cli_note("The node reports this failure until the next whole backup.");
        return CLI_DONE;
    }
    if (cli_args_has(args, "restic")) {
        return back_up_with_restic(context, args);
    }
    return is_all ? back_up_all(context, args) : back_up_to_file(context, args);
}

static const struct cli_option options[] = {
    {"all", NULL, "everything, into a folder", false, false},
    {"config", "PATH",
     "with --all: add this file or folder of settings (repeatable)", false,
     true},
    {"restic", NULL,
     "with --all: then encrypt the folder into $RESTIC_REPOSITORY", false,
     false},
    {"failed", "TEXT",
     "make no backup, but tell the node why your backup script failed", false,
     false},
    {0},
};

const struct cli_command cli_cmd_backup = {
    .name = "backup",
    .expects_damage = true,
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Back up to one file, or with the keys to a folder.",
    .arguments = "PATH",
    .positional_max = 1,
    .options = options,
    .details =
        "You can do this while the node and other commands are running. "
        "With --all, PATH is a folder that gets the records, saved pages, "
        "keys, readers' reports and settings. Run it again to bring the folder "
        "up to date; the last backup stays until the new one is "
        "whole and has passed its check. So back up a damaged ledger to a new "
        "folder.\n\nWithout --all, PATH is a new file that gets the "
        "records, the saved pages on the ledger's disk and the list of "
        "erasures, but no keys. Erased texts are in neither.\n\n"
        "--restic keeps the last 3 backups, one for each of 7 days and one for "
        "each of 4 weeks, and checks the repository. Without "
        "$RESTIC_PASSWORD_FILE, it makes a password and keeps it in the "
        "ledger's folder.\n\nTo run the daily backup now on a server from "
        "assay host setup: systemctl start assay-backup\n\nIn the container: "
        "assay backup --all --restic /data/copy",
    .example = "assay backup --all backup",
    .run = run,
};
