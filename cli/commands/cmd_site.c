/* SPDX-License-Identifier: Apache-2.0 */
#include "../bucket.h"
#include "../context.h"
#include "../interrupt.h"
#include "../report.h"
#include "../static_room.h"
#include "web/html/messages.h"
#include "web/html/preview.h"
#include "web/site/update.h"

#include <poll.h>
#include <stdio.h>
#include <time.h>

/* How often --follow looks for commits, and for files, which come without. */
#define FOLLOW_MS 500
#define FOLLOW_FILES_MS 30000

static enum cli_exit report(const struct web_update *update, enum assay_err err)
{
    const char *name = update->folder;

    if (err == ASSAY_E_EXISTS) {
        cli_report(
            "%s has files, but no .assay-site that lists them as a reading "
            "room's. Nothing in it was updated. Give a new or empty folder.",
            name);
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
    if (err != ASSAY_OK) {
        return cli_report_err(name, err, NULL);
    }
    printf("files: %zu written, %zu unchanged, %zu removed\n",
           update->written_count, update->unchanged_count,
           update->removed_count);
    (void)fflush(stdout);
    if (update->is_new) {
        cli_note("Let your web server send \"Cache-Control: no-cache\" with "
                 "these files. Otherwise browsers may show a verdict for days "
                 "after its correction.");
    }
    return CLI_DONE;
}

/* False after Ctrl-C. */
static bool wait_for_change(struct store_ledger *ledger, uint64_t commits)
{
    for (int ms = 0; ms < FOLLOW_FILES_MS && !cli_interrupt_has_come() &&
                     store_ledger_commits(ledger) == commits;
         ms += FOLLOW_MS) {
        (void)poll(NULL, 0, FOLLOW_MS);
    }
    return !cli_interrupt_has_come();
}

static enum assay_err write_once(struct web_update *update)
{
    struct cli_watch watch;

    cli_watch_begin(&watch, "files");
    update->watch = &watch.store;
    const enum assay_err err = web_update_run(update);

    update->watch = NULL;
    cli_watch_end(&watch);
    return err;
}

static enum cli_exit write_site(struct web_update *update, bool follows)
{
    struct store_ledger *ledger = update->room->ledger;
    uint64_t commits = store_ledger_commits(ledger);
    enum cli_exit code = report(update, write_once(update));

    if (cli_bucket_tell_missed(ledger) && code == CLI_DONE && !follows) {
        return CLI_ENVIRONMENT;
    }
    update->is_full = false;
    while (code == CLI_DONE && follows && wait_for_change(ledger, commits)) {
        commits = store_ledger_commits(ledger);
        update->now_s = (uint64_t)time(NULL);
        const enum assay_err err = write_once(update);

        if (err != ASSAY_OK ||
            update->written_count + update->removed_count > 0) {
            code = report(update, err);
            (void)cli_bucket_tell_missed(ledger);
        }
    }
    return code == CLI_DONE && follows ? CLI_INTERRUPTED : code;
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

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct cli_static_room site;
    enum cli_exit code = cli_static_room_open(&site, context, args);

    if (code == CLI_DONE) {
        choose_languages(site.languages, args);
        site.room.previews = web_previews_new();
        code = write_site(
            &(struct web_update){.room = &site.room,
                                 .folder = cli_args_positional(args, 0),
                                 .now_s = context->now_s,
                                 .is_full = cli_args_has(args, "full")},
            cli_args_has(args, "follow"));
    }
    if (web_previews_missing(site.room.previews) != NULL) {
        cli_note("Link previews have a plain picture without the finding. To "
                 "draw the finding, install the package %s.",
                 web_previews_missing(site.room.previews));
    }
    web_previews_free(site.room.previews);
    cli_static_room_close(&site);
    return code;
}

static const struct cli_option options[] = {
    {"url", "URL",
     "where readers will find the folder; for feeds, cards and link previews",
     false, false},
    {"title", "TITLE", "the name at the top of every page", false, false},
    {"lang", "TAG",
     "a language to write beside English (repeatable; default: de)", false,
     true},
    {"follow", NULL, "keep the folder up to date, until Ctrl-C", false, false},
    {"full", NULL, "compare every file, not only those that may have changed",
     false, false},
    {0}};

const struct cli_command cli_cmd_site = {
    .name = "site",
    .team = CLI_TEAM_HEEDED,
    .summary = "Write the reading room as static files.",
    .arguments = "FOLDER",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "Any web server, object store or CDN can serve the folder. A "
               "later run writes only the files that have changed, and deletes "
               "what was hidden or erased. It leaves your own files alone. "
               "With --team, it writes the room of that desk.",
    .example = "assay site public --url https://checks.example.org/",
    .run = run,
};
