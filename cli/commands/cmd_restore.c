/* SPDX-License-Identifier: Apache-2.0 */
/* assay restore: a ledger from a backup. */
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "../backup/fetch.h"
#include "../backup/rehearsal.h"
#include "../bucket.h"
#include "../context.h"
#include "../erasing.h"
#include "../interrupt.h"
#include "../report.h"
#include "../restored.h"
#include "../service_user.h"
#include "formats/text/shell.h"
#include "store/contents.h"
#include "store/transfer/desk_file.h"
#include "store/transfer/whole.h"
#include "store/where.h"
#include "system/temporary.h"
#include "system/user.h"

/* Whether the ledger's folder has lists of erasures, and they are whole. */
static enum assay_err check_lists(const char *folder, char path[PATH_MAX])
{
    struct store_erasures kept = {NULL, 0, 0};

    (void)snprintf(path, PATH_MAX, "%s/" STORE_PATH_ERASURES, folder);
    const enum assay_err err = store_erasures_of_path(&kept, AT_FDCWD, path);

    store_erasures_clear(&kept);
    return err;
}

static void tell_what_is_next(struct cli_context *context, const char *folder)
{
    char path[PATH_MAX];

    if (assay_allow_not_found(check_lists(folder, path)) != ASSAY_OK) {
        cli_report("a list of erasures in %s is damaged. Its readable part was "
                   "applied, but other erased texts may be back. Erase them "
                   "again, or apply a whole list, before you start the node.",
                   path);
    }
    cli_note("At its start, the node catches up with its peers and mirrors "
             "before it serves pages. To see with which of them that failed: "
             "assay status");
    if (cli_context_open(context, STORE_READ) == CLI_DONE) {
        cli_restored_tell_members(context);
        cli_restored_tell_hours(context);
        cli_restored_tell_moves(context);
    }
}

static bool is_folder(const char *path)
{
    struct stat status;

    return stat(path, &status) == 0 && S_ISDIR(status.st_mode);
}

static enum cli_exit report_failure(const struct store_whole_restore *restore,
                                    const char *path, enum assay_err err,
                                    const struct assay_fault *fault)
{
    const char *backup = restore->backup;
    const bool is_page = strncmp(path, STORE_PATH_CAPTURES "/",
                                 sizeof(STORE_PATH_CAPTURES)) == 0;

    if (err == ASSAY_E_STOPPED) {
        cli_report(
            "interrupted. There is no ledger at %s yet. Run the command again.",
            restore->dir);
        return CLI_INTERRUPTED;
    }
    if (err == ASSAY_E_EXISTS && path[0] == '\0') {
        cli_report("%s already has a ledger or other files. Nothing was "
                   "changed. To restore to another folder, use --ledger DIR.",
                   restore->dir);
    } else if (err == ASSAY_E_NOT_FOUND && !is_folder(backup)) {
        cli_report("%s does not exist.", backup);
    } else if (err == ASSAY_E_CORRUPT && !is_folder(backup)) {
        cli_report(is_page
                       ? "%s is damaged: a saved page is cut or changed. No "
                         "ledger was made. Copy the backup again, or add "
                         "--skip-damaged-pages."
                       : "%s is damaged, or is not a file from assay backup.",
                   backup);
    } else if (err == ASSAY_E_NOT_FOUND && path[0] == '\0') {
        cli_report("%s has no file named manifest, so it is not a whole "
                   "backup. Name a folder from assay backup --all.",
                   backup);
    } else if (err == ASSAY_E_CORRUPT) {
        cli_report("the backup is damaged: %s/%s is missing, cut or changed. "
                   "No ledger was made. Copy the backup again, %s.",
                   backup, path[0] == '\0' ? "manifest" : path,
                   is_page ? "or add --skip-damaged-pages"
                           : "or use another one");
    } else if (err == ASSAY_E_KEY) {
        cli_report(
            "%s/%s is not the key of that name in the backup. Nothing was "
            "changed. Move the file away, and run the command again.",
            restore->dir, path);
    } else if (err == ASSAY_E_BUSY) {
        cli_report("a backup is being written to %s. Run the command again "
                   "when that has ended.",
                   backup);
    } else if (err == ASSAY_E_FULL) {
        cli_report("the disk is full, and there is no ledger at %s yet. Make "
                   "room, and run the command again.",
                   restore->dir);
    } else {
        const char *what = err == ASSAY_E_VERSION || !is_folder(backup)
                               ? backup
                               : restore->dir;

        (void)cli_report_err(path[0] != '\0' ? path : what, err, fault);
    }
    return CLI_ENVIRONMENT;
}

static void tell_of_password(const char *folder)
{
    char path[PATH_MAX];

    (void)snprintf(path, sizeof(path), "%s/" STORE_WHOLE_PASSWORD, folder);
    if (access(path, F_OK) == 0) {
        cli_note("The password of this ledger's backups is in %s.", path);
    }
}

static void tell_of_ledger(const struct store_whole_restore *restore,
                           const struct store_whole_report *report)
{
    const bool has_keys = is_folder(restore->backup);

    cli_note("The ledger was restored to %s, with %s%" PRIu64
             " saved page%s.%s",
             restore->dir, has_keys ? "its keys and " : "", report->pages,
             report->pages == 1 ? "" : "s",
             has_keys ? ""
                      : " The file has no keys. If that folder lacks keys and "
                        "node.key, put your copies there.");
    if (report->damaged_pages > 0) {
        cli_note("Damaged saved pages were left out: %" PRIu64
                 ". The node asks its peers for them.",
                 report->damaged_pages);
    }
    if (report->settings > 0 && restore->settings != NULL) {
        cli_note(CLI_FETCH_SETTINGS_NOTE "%s.", restore->settings);
    } else if (report->settings > 0) {
        cli_note(CLI_FETCH_SETTINGS_NOTE "%s/" STORE_PATH_SETTINGS
                                         ". Give them to assayd with --config.",
                 restore->dir);
    }
    tell_of_password(restore->dir);
    if (report->has_node_key) {
        cli_note("The node has the same id as before, so don't run the old one "
                 "beside it.");
    }
    cli_note(
        "No backup has the sentence model. If you used one: assay model use");
}

/* Adds what was taken down or hidden in the ledger that was in the folder, and
 * returns whether that has left any list. The store obeys its erasures. */
static bool read_own_lists(const char *folder, struct store_erasures *list)
{
    char path[PATH_MAX];

    (void)snprintf(path, sizeof(path), "%s/" STORE_PATH_HIDDEN, folder);
    const enum assay_err err = store_erasures_of_path(list, AT_FDCWD, path);

    if (assay_allow_not_found(err) != ASSAY_OK) {
        (void)cli_report_err(path, err, NULL);
        return false;
    }
    return err == ASSAY_OK || check_lists(folder, path) == ASSAY_OK;
}

static enum cli_exit make_ledger(struct cli_context *context,
                                 const struct cli_args *args, const char *path,
                                 struct store_erasures *erasures)
{
    char *folder = cli_context_folder(context);
    struct assay_fault fault = {0, NULL};
    struct store_whole_report report;
    struct cli_watch watch;
    const struct store_whole_restore restore = {
        .backup = path,
        .dir = folder,
        .settings = cli_args_value(args, "config"),
        .skips_damaged_pages = cli_args_has(args, "skip-damaged-pages"),
        .erasures = erasures,
        .watch = &watch.store};
    enum cli_exit code = CLI_DONE;

    if (folder == NULL) {
        return CLI_ENVIRONMENT;
    }
    const bool has_lists = read_own_lists(folder, erasures);

    cli_watch_begin(&watch, "bytes read");
    const enum assay_err err =
        (is_folder(path) ? store_whole_restore
                         : store_file_restore)(&restore, &report, &fault);
    cli_watch_end(&watch);
    if (err == ASSAY_OK && cli_args_has(args, "rehearse")) {
        code = cli_rehearsal_check(folder, is_folder(path));
    } else if (err == ASSAY_OK) {
        tell_of_ledger(&restore, &report);
        if (!has_lists && !cli_args_has(args, "erasures")) {
            cli_note("This folder has no list of later erasures and takedowns. "
                     "If you have a newer "
                     "list or backup, apply it before you start the node: "
                     "assay --ledger %s erasures import FILE",
                     fmt_shell_word(folder).text);
        }
        cli_erasing_enforce(context);
        if (report.has_bucket) {
            cli_bucket_recover(context);
        }
        tell_what_is_next(context, folder);
    } else {
        code = report_failure(&restore, report.path, err, &fault);
    }
    free(folder);
    return code;
}

/* Before a restore, no ledger shows that root means the service's folder. */
static enum cli_exit choose_folder(const struct cli_context *context)
{
    char *folder = NULL;

    if (store_where_to_restore(context->ledger_option, &folder) == ASSAY_OK) {
        (void)setenv("ASSAY_LEDGER", folder, 1);
    }
    free(folder);
    return cli_service_user_enter(context);
}

static enum cli_exit restore_from(struct cli_context *context,
                                  const struct cli_args *args, const char *path)
{
    struct store_erasures erasures = {NULL, 0, 0};
    const size_t count = cli_args_count(args, "erasures");
    enum cli_exit code = is_folder(path) ? choose_folder(context) : CLI_DONE;

    for (size_t i = 0; i < count && code == CLI_DONE; i++) {
        code =
            cli_erasing_read(cli_args_value_at(args, "erasures", i), &erasures);
    }
    if (code == CLI_DONE) {
        code = make_ledger(context, args, path, &erasures);
    }
    if (code == CLI_DONE) {
        cli_restored_tell_takedowns(context, &erasures);
    }
    store_erasures_clear(&erasures);
    return code;
}

/* path is the backup, which may have been fetched. */
static enum cli_exit rehearse(const struct cli_args *args,
                              const struct cli_fetch *fetch, const char *path)
{
    char folder[PATH_MAX];
    struct cli_context trial = {.ledger_option = folder};

    (void)snprintf(folder, sizeof(folder), "%s/rehearsed-ledger",
                   fetch->target);
    enum cli_exit code = restore_from(&trial, args, path);

    if (code == CLI_DONE && fetch->repository != NULL) {
        code = cli_fetch_check_all();
    }
    if (code == CLI_DONE) {
        cli_note("The backup can be restored. Nothing was changed or sent.");
    }
    return code;
}

/* Root fetches and rehearses as root, and restores as the service's user. */
static enum cli_exit use_temporary(struct cli_context *context,
                                   const struct cli_args *args,
                                   const char *from)
{
    char fetched[PATH_MAX];
    char *ledger = NULL;
    char *target = NULL;
    enum cli_exit code = CLI_DONE;

    cli_service_user_leave(context);
    cli_interrupt_catch();
    (void)setenv("TMPDIR", "/var/tmp", 0); /* /tmp is often in memory. */
    if (system_temporary_folder("restore", &target) != ASSAY_OK) {
        cli_report("a temporary folder can't be made. Set TMPDIR to a folder "
                   "with room for the backup.");
        return CLI_ENVIRONMENT;
    }
    /* A ledger that is in the way of a restore may have another password. */
    const bool has_ledger =
        cli_args_has(args, "rehearse") &&
        store_where(context->ledger_option, &ledger) == ASSAY_OK;
    const struct cli_fetch fetch = {
        .repository = cli_fetch_is_repository(from) ? from : NULL,
        .day = cli_args_value(args, "day"),
        .ledger = has_ledger ? ledger : NULL,
        .target = target,
        .is_rehearsal = cli_args_has(args, "rehearse")};

    if (fetch.repository != NULL) {
        code = cli_fetch_backup(&fetch, fetched);
        from = fetched;
    }
    if (code == CLI_DONE) {
        code = cli_args_has(args, "rehearse")
                   ? rehearse(args, &fetch, from)
                   : restore_from(context, args, from);
    }
    cli_service_user_leave(context);
    cli_fetch_remove(target);
    free(target);
    free(ledger);
    return code;
}

static enum cli_exit check_usage(const struct cli_args *args, const char *from)
{
    if (store_desk_file_is_at(from)) {
        cli_report("this is the file of one desk. Use: assay desk restore %s",
                   fmt_shell_word(from).text);
        return CLI_USAGE;
    }
    if (!is_folder(from) && !cli_fetch_is_repository(from) &&
        cli_args_has(args, "config")) {
        cli_report(
            "--config needs a folder from assay backup --all, and %s is none.",
            from);
        return CLI_USAGE;
    }
    if (cli_args_has(args, "rehearse") && cli_args_has(args, "config")) {
        cli_report("a rehearsal writes no settings. Leave out --config.");
        return CLI_USAGE;
    }
    for (size_t i = 0; i < cli_args_count(args, "erasures"); i++) {
        const char *list = cli_args_value_at(args, "erasures", i);

        if (cli_fetch_is_repository(list)) {
            cli_report("--erasures can't read a restic repository. Restore its "
                       "newest backup into another folder, and give that "
                       "folder: assay --ledger FOLDER restore %s",
                       fmt_shell_word(list).text);
            return CLI_ENVIRONMENT;
        }
    }
    return cli_fetch_check_day(from, args);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const bool is_rehearsal = cli_args_has(args, "rehearse");
    const bool is_service = system_user_acts_for_root();
    const char *from = cli_args_positional(args, 0);

    if (!is_service) {
        cli_restic_share_proxy();
    }
    if (from == NULL && is_rehearsal) {
        cli_service_user_leave(context);
        if (is_service && cli_restic_repository() == NULL) {
            cli_restic_load_variables();
        }
        from = cli_restic_repository();
    }
    if (from == NULL) {
        cli_report("an argument is missing. Usage: assay restore PATH");
        return CLI_USAGE;
    }
    const enum cli_exit code = check_usage(args, from);

    if (code != CLI_DONE) {
        return code;
    }
    return is_rehearsal || cli_fetch_is_repository(from)
               ? use_temporary(context, args, from)
               : restore_from(context, args, from);
}

static const struct cli_option options[] = {
    {"rehearse", NULL, "only test the backup, in a temporary folder", false,
     false},
    CLI_FETCH_DAY_OPTION,
    {"erasures", "FILE",
     "a newer list of erasures, a newer backup, or the old ledger's folder "
     "(repeatable)",
     false, true},
    {"config", "DIR",
     "put the backup's settings here, not into the ledger's folder", false,
     false},
    {"skip-damaged-pages", NULL,
     "go on if saved pages in the backup are missing or changed", false, false},
    {0},
};

const struct cli_command cli_cmd_restore = {
    .name = "restore",
    .expects_damage = true,
    .summary = "Create a ledger from a backup.",
    .arguments = "PATH",
    .positional_max = 1,
    .options = options,
    .details =
        "PATH is a folder from assay backup --all, a restic repository, or a "
        "file from assay backup. Every file of a folder is checked first. "
        "After a failure there is no ledger, and you can try again.\n\nA "
        "backup still has the texts that were erased or hidden after it was "
        "made. They are erased and hidden again if you restore into the old "
        "ledger's folder, or give --erasures.\n\nThe node "
        "then catches up with its peers and mirrors before it serves pages. "
        "Scheduled publications from the backup are on hold until an editor "
        "schedules them again.\n\nA rehearsal is safe beside the running node. "
        "Without PATH, it tests $RESTIC_REPOSITORY or the server's nightly "
        "backup. A repository's password is asked for, unless "
        "$RESTIC_PASSWORD_FILE or the ledger has it.",
    .example = "assay --ledger new restore ledger.mdb",
    .run = run,
};
