/* SPDX-License-Identifier: Apache-2.0 */
/*
 * With --follow, the command checks the folder at least every 30 seconds, and
 * tries again every five after an error. It opens the ledger anew if a restore
 * has replaced its database. It reads language files only when it starts.
 *
 * If the disk fills up, it deletes every file that it can't bring up to date,
 * and then fails.
 */
#include "../bucket.h"
#include "../context.h"
#include "../interrupt.h"
#include "../report.h"
#include "../restored.h"
#include "../static_room.h"
#include "store/contents.h"
#include "system/library.h"
#include "system/sandbox.h"
#include "web/html/messages.h"
#include "web/html/preview.h"
#include "web/site/bucket.h"
#include "web/site/folder.h"
#include "web/site/hold.h"
#include "workflow/bucket/settings.h"
#include "workflow/conditions.h"

#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>

/* How often --follow looks for commits, and for files, which come without. */
#define FOLLOW_MS 500
#define FOLLOW_FILES_MS 30000

/* How long --follow waits after an error. */
#define RETRY_MS 5000

struct site {
    struct cli_context *context;
    struct cli_static_room room;
    struct web_update update;
    bool follows;
    bool is_held;         /* The ledger is catching up: see web/site/hold.h. */
    struct stat database; /* Of the open ledger. */
    const char *name;
    bool is_bucket;
    struct bucket_address address;
    bool is_new;
    char why[BUCKET_WHY_SIZE]; /* Of ASSAY_E_REMOTE. */
};

static enum cli_exit report_failure(const struct site *site, enum assay_err err)
{
    const char *name = site->name;

    if (err == ASSAY_E_EXISTS) {
        cli_report(
            "%s has files, but no %s that lists them as a reading "
            "room's. Nothing in it was updated. Give a new or empty folder.",
            name, site->is_bucket ? ".assay-bucket" : ".assay-site");
        return CLI_REFUSED;
    }
    if (err == ASSAY_E_BUSY) {
        cli_report(
            "another assay site is writing to %s. Try again when it has ended.",
            name);
        return CLI_ENVIRONMENT;
    }
    if (err == ASSAY_E_NOT_FOUND) {
        cli_report("\"%s\" can't be made. Make the folder above it first.",
                   name);
        return CLI_NO;
    }
    if (err == ASSAY_E_STOPPED) {
        cli_report("interrupted: some files in %s are out of date. Run the "
                   "command again.",
                   name);
        return CLI_INTERRUPTED;
    }
    if (err == ASSAY_E_FULL) {
        cli_report("the disk is full, so %s is not complete. Make room%s.",
                   name, site->follows ? "" : ", and run the command again");
        return CLI_ENVIRONMENT;
    }
    if (err == ASSAY_E_REMOTE) {
        cli_report("%s is not up to date: %s.", name, site->why);
        return CLI_ENVIRONMENT;
    }
    if (site->update.has_met_damage) {
        return CLI_ENVIRONMENT; /* main.c names the records. */
    }
    return cli_report_err(name, err, NULL);
}

static enum cli_exit report(const struct site *site, enum assay_err err)
{
    if (err != ASSAY_OK) {
        return report_failure(site, err);
    }
    if (site->is_held) {
        cli_note(
            "Nothing was added to %s, and %zu files with removed text were "
            "deleted. This ledger is from a backup, and may still have "
            "what was taken down since. Its node asks its peers when it "
            "runs. If nothing is missing: assay resume",
            site->name, site->update.removed_count);
        return CLI_WAITING;
    }
    printf("files: %zu written, %zu unchanged, %zu removed\n",
           site->update.written_count, site->update.unchanged_count,
           site->update.removed_count);
    (void)fflush(stdout);
    if (site->is_new && site->is_bucket) {
        cli_note("Let the store or the CDN serve the folder as a website, with "
                 "index.html for folders and 404.html for what is missing.");
    } else if (site->is_new) {
        cli_note("Let your web server send \"Cache-Control: no-cache\" with "
                 "these files. Otherwise browsers may show a verdict for days "
                 "after its correction.");
    }
    return CLI_DONE;
}

/* The ledger counts a commit a moment before views show it. */
static uint64_t visible_commits(struct store_ledger *ledger)
{
    struct store_view *view = NULL;
    uint64_t commits = 0;

    if (store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK) {
        commits = store_view_commits(view);
    }
    store_view_end(view);
    return commits;
}

/* Zeros if there is none. */
static struct stat find_database(const struct site *site)
{
    char *folder = cli_context_folder(site->context);
    char path[PATH_MAX];
    struct stat info = {0};

    if (folder != NULL) {
        (void)snprintf(path, sizeof(path), "%s/" STORE_PATH_DATA, folder);
        (void)stat(path, &info);
    }
    free(folder);
    return info;
}

static bool is_replaced(const struct site *site)
{
    const struct stat now = find_database(site);

    return now.st_ino != site->database.st_ino ||
           now.st_dev != site->database.st_dev;
}

/* Returns whether a ledger is open. */
static bool reopen_if_replaced(struct site *site)
{
    struct cli_context *context = site->context;

    if (context->ledger != NULL && !is_replaced(site)) {
        return true;
    }
    if (context->ledger != NULL) {
        cli_note("The ledger's database was moved or replaced. %s is updated "
                 "again once the new one can be opened.",
                 site->name);
    }
    store_ledger_close(context->ledger);
    context->ledger = NULL;
    site->database = find_database(site);
    site->update.is_full = true;
    const bool is_open = site->database.st_ino != 0 &&
                         cli_context_open(context, STORE_READ) == CLI_DONE;

    site->room.room.ledger = context->ledger;
    if (is_open && !cli_restored_awaits_peers(context)) {
        cli_restored_warn(context);
    }
    return is_open;
}

/* False after Ctrl-C. */
static bool wait_for_change(const struct site *site, uint64_t commits,
                            int max_ms)
{
    struct store_ledger *ledger = site->context->ledger;

    for (int ms = 0;
         ms < max_ms && !cli_interrupt_has_come() && !is_replaced(site) &&
         (ledger == NULL || store_ledger_commits(ledger) == commits);
         ms += FOLLOW_MS) {
        (void)poll(NULL, 0, FOLLOW_MS);
    }
    return !cli_interrupt_has_come();
}

static enum assay_err write_to(struct site *site, struct web_target *target)
{
    site->is_new = target->is_new;
    site->update.target = target;
    const enum assay_err err =
        (site->is_held ? web_hold_run : web_update_run)(&site->update);

    site->update.target = NULL;
    return err;
}

static enum assay_err write_folder(struct site *site)
{
    struct web_folder folder;
    enum assay_err err = web_folder_open(&folder, site->name);

    err = err == ASSAY_OK ? write_to(site, &folder.target) : err;
    web_folder_close(&folder);
    return err;
}

static enum assay_err write_bucket(struct site *site)
{
    struct web_bucket bucket;
    enum assay_err err =
        web_bucket_open(&bucket, &site->address, site->update.watch->stop_fd);

    err = err == ASSAY_OK ? write_to(site, &bucket.target) : err;
    memcpy(site->why, bucket.why, sizeof(site->why));
    web_bucket_close(&bucket);
    return err;
}

static enum assay_err write_once(struct site *site)
{
    struct cli_watch watch;

    site->is_held = cli_restored_awaits_peers(site->context);
    cli_watch_begin(&watch, "files");
    site->update.watch = &watch.store;
    const enum assay_err err =
        site->is_bucket ? write_bucket(site) : write_folder(site);

    site->update.watch = NULL;
    cli_watch_end(&watch);
    return err;
}

/* Outlasts errors, and tells each of them once. */
static enum cli_exit follow(struct site *site, uint64_t commits,
                            enum assay_err err)
{
    struct web_update *update = &site->update;

    update->is_full &= err != ASSAY_OK;
    while (wait_for_change(site, commits,
                           err == ASSAY_OK ? FOLLOW_FILES_MS : RETRY_MS)) {
        const enum assay_err last = err;
        const bool was_held = site->is_held;

        if (!reopen_if_replaced(site)) {
            continue;
        }
        commits = visible_commits(update->room->ledger);
        update->now_s = (uint64_t)time(NULL);
        err = write_once(site);
        if (err == ASSAY_E_STOPPED) {
            return report(site, err);
        }
        update->is_full &= err != ASSAY_OK;
        if (err != last || site->is_held != was_held ||
            (err == ASSAY_OK &&
             update->written_count + update->removed_count > 0)) {
            update->has_met_damage =
                false; /* Else it is told only at the end. */
            (void)report(site, err);
            (void)cli_bucket_tell_missed(update->room->ledger);
        }
    }
    return CLI_INTERRUPTED;
}

/* Making the saved files' bucket public would publish the files of drafts. */
static enum cli_exit check_bucket(struct store_ledger *ledger,
                                  const struct bucket_address *address)
{
    struct bucket_settings saved;
    const enum assay_err err = bucket_settings_load(ledger, &saved);

    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return cli_bucket_report_settings(ledger, err);
    }
    if (err == ASSAY_OK &&
        bucket_address_shares_bucket(&saved.address, address)) {
        cli_report("that bucket has the ledger's saved files, and must stay "
                   "private. Give the site a bucket of its own.");
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

/* What must go doesn't wait for a node that is catching up. */
static enum assay_err write_first(struct site *site, uint64_t *commits_out)
{
    enum assay_err err = ASSAY_OK;

    if (cli_restored_awaits_peers(site->context)) {
        err = write_once(site);
    }
    if (err == ASSAY_OK) {
        cli_restored_wait(site->context);
    }
    *commits_out = visible_commits(site->context->ledger);
    if (err != ASSAY_OK ||
        (site->is_held && cli_restored_awaits_peers(site->context))) {
        return err;
    }
    cli_restored_warn(site->context);
    return write_once(site);
}

static enum cli_exit write_site(struct site *site)
{
    struct store_ledger *ledger = site->context->ledger;
    uint64_t commits = 0;
    enum cli_exit code =
        site->is_bucket ? check_bucket(ledger, &site->address) : CLI_DONE;

    if (code != CLI_DONE) {
        return code;
    }
    site->database = find_database(site);
    const enum assay_err err = write_first(site, &commits);

    code = report(site, err);
    const bool has_missed = cli_bucket_tell_missed(ledger);

    /* Only a folder with other files is wrong for good. */
    if (site->follows && err != ASSAY_E_EXISTS && err != ASSAY_E_STOPPED) {
        return follow(site, commits, err);
    }
    return code == CLI_DONE && has_missed ? CLI_ENVIRONMENT : code;
}

/* Each language adds a copy of every page, so none comes unasked but German,
 * which sites have always had. */
static bool is_chosen(const struct cli_args *args, const char *tag)
{
    const size_t count = cli_args_count(args, "lang");

    for (size_t i = 0; i < count; i++) {
        if (strcmp(cli_args_value_at(args, "lang", i), tag) == 0) {
            return true;
        }
    }
    return count == 0 && strcmp(tag, "de") == 0;
}

static void choose_languages(struct web_languages *set,
                             const struct cli_args *args)
{
    struct web_language language;

    for (size_t i = 1; web_languages_at(set, i, &language);) {
        if (is_chosen(args, language.tag)) {
            i++;
        } else {
            web_languages_remove(set, i);
        }
    }
}

static enum cli_exit write_room(struct site *site, struct cli_context *context,
                                const struct cli_args *args)
{
    struct cli_static_room *room = &site->room;
    enum cli_exit code = cli_static_room_open(room, context, args);

    if (code == CLI_DONE) {
        choose_languages(room->languages, args);
        room->room.previews = web_previews_new();
        site->update =
            (struct web_update){.room = &room->room,
                                .now_s = context->now_s,
                                .is_full = cli_args_has(args, "full")};
        code = write_site(site);
        site->update.room = NULL;
    }
    const enum assay_err sandbox =
        code == CLI_DONE ? system_sandbox_probe() : ASSAY_OK;

    if (sandbox != ASSAY_OK) {
        const struct workflow_condition_words *words =
            workflow_condition_words(WORKFLOW_SANDBOX);

        if (sandbox == ASSAY_E_LIBRARY) {
            cli_note("Warning: %s The cause: %s.", words->problem,
                     system_library_phrase(sandbox));
        } else {
            cli_note("Warning: %s %s", words->problem, words->advice);
        }
    }
    if (web_previews_missing(room->room.previews) != NULL) {
        cli_note("Link previews have a plain picture without the finding: %s.",
                 web_previews_missing(room->room.previews));
    }
    web_previews_free(room->room.previews);
    cli_static_room_close(room);
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *name = cli_args_positional(args, 0);
    struct site site = {.context = context,
                        .follows = cli_args_has(args, "follow"),
                        .name = name,
                        .is_bucket = strstr(name, "://") != NULL};
    const enum cli_exit code =
        site.is_bucket ? cli_bucket_address(&site.address, name) : CLI_DONE;

    return code == CLI_DONE ? write_room(&site, context, args) : code;
}

static const struct cli_option options[] = {
    {"url", "URL",
     "where readers will find the folder; for feeds, cards and link previews",
     false, false},
    {"title", "TITLE", "the name at the top of every page", false, false},
    {"lang", "TAG",
     "a language to write beside English (repeatable; default: de)", false,
     true},
    {"follow", NULL, "keep the files up to date, until Ctrl-C", false, false},
    {"full", NULL, "compare every file, not only those that may have changed",
     false, false},
    {0}};

const struct cli_command cli_cmd_site = {
    .name = "site",
    .team = CLI_TEAM_HEEDED,
    .summary = "Write the reading room as static files.",
    .arguments = "FOLDER|BUCKET",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "Any web server, object store or CDN can serve the folder. A "
               "later run writes only the files that have changed, and deletes "
               "what was hidden or erased. It leaves your own files alone. "
               "BUCKET is a folder in an S3 store, " BUCKET_ADDRESS_FORM
               "; the key comes from " BUCKET_KEY_VARIABLE
               " and " BUCKET_SECRET_VARIABLE
               ". With --team, it writes the room of that desk.",
    .example = "assay site public --url https://checks.example.org/",
    .run = run,
};
