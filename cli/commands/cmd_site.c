/* SPDX-License-Identifier: Apache-2.0 */
#include "../context.h"
#include "../interrupt.h"
#include "../report.h"
#include "../static_room.h"
#include "web/html/messages.h"
#include "web/html/preview.h"
#include "web/site/crawl.h"
#include "web/site/folder.h"

#include <stdio.h>

struct site {
    struct web_folder folder;
    struct cli_progress progress;
};

static enum assay_err put(void *context, const char *path,
                          const struct web_response *content)
{
    struct site *site = context;

    cli_progress_show(&site->progress,
                      site->folder.written_count + site->folder.unchanged_count,
                      0, "files");
    return cli_interrupt_has_come()
               ? ASSAY_E_STOPPED
               : web_folder_put(&site->folder, path, content);
}

static enum cli_exit report(const char *name, const struct web_folder *folder,
                            enum assay_err err)
{
    if (err == ASSAY_E_EXISTS) {
        cli_report("%s holds something other than a reading room. Give a new "
                   "or empty folder.",
                   name);
        return CLI_REFUSED;
    }
    if (err == ASSAY_E_BUSY) {
        cli_report(
            "another assay site is writing to %s. Try again when it has ended.",
            name);
        return CLI_ENVIRONMENT;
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
           folder->written_count, folder->unchanged_count,
           folder->removed_count);
    return CLI_DONE;
}

static enum cli_exit write_site(const struct web_room *room, const char *name,
                                uint64_t now_s)
{
    struct site site;
    enum assay_err err = web_folder_open(&site.folder, name);

    cli_interrupt_catch();
    cli_progress_begin(&site.progress);
    if (err == ASSAY_OK) {
        web_folder_offer_previews(&site.folder, room->previews);
        err = web_crawl(room, now_s, put, &site);
    }
    if (err == ASSAY_OK) {
        err = web_folder_prune(&site.folder);
    }
    cli_progress_end(&site.progress);
    enum cli_exit code = report(name, &site.folder, err);
    web_folder_close(&site.folder);
    return code;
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
        code = write_site(&site.room, cli_args_positional(args, 0),
                          context->now_s);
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
