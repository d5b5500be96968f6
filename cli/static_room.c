/* SPDX-License-Identifier: Apache-2.0 */
#include "static_room.h"

#include "report.h"
#include "team_option.h"
#include "web/html/language_files.h"

#include <stdio.h>

static enum cli_exit find_team(struct cli_static_room *site,
                               struct cli_context *context)
{
    struct store_view *view = NULL;

    if (context->team_option == NULL) {
        return CLI_DONE;
    }
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);
    if (code == CLI_DONE) {
        code = cli_team_option_desk(context, view, &site->team);
        site->room.team = &site->team;
    }
    store_view_end(view);
    return code;
}

static void report_language(void *code, const char *path, const char *reason)
{
    cli_report("%s: %s", path, reason);
    *(enum cli_exit *)code = CLI_REFUSED;
}

static enum cli_exit refuse_tag(const struct web_languages *set,
                                const char *tag)
{
    char known[WEB_LANGUAGES_MAX * (WEB_LANGUAGE_TAG_SIZE + 2)] = "";
    struct web_language language;

    for (size_t i = 0; web_languages_at(set, i, &language); i++) {
        const size_t len = strlen(known);

        (void)snprintf(known + len, sizeof(known) - len, "%s%s",
                       i > 0 ? ", " : "", language.tag);
    }
    cli_report("there are no pages in the language %s. Use one of: %s", tag,
               known);
    return CLI_USAGE;
}

static enum cli_exit load_languages(struct cli_static_room *site,
                                    const struct cli_args *args)
{
    enum cli_exit code = CLI_DONE;
    const enum assay_err err = web_languages_load(
        site->room.ledger, report_language, &code, &site->languages);

    if (err != ASSAY_OK) {
        return cli_report_err("the languages", err, NULL);
    }
    site->room.languages = site->languages;
    for (size_t i = 0; code == CLI_DONE && i < cli_args_count(args, "lang");
         i++) {
        const char *tag = cli_args_value_at(args, "lang", i);

        if (strcmp(web_languages_find(site->languages, tag).tag, tag) != 0) {
            code = refuse_tag(site->languages, tag);
        }
    }
    return code;
}

enum cli_exit cli_static_room_open(struct cli_static_room *site,
                                   struct cli_context *context,
                                   const struct cli_args *args)
{
    const char *given = cli_args_value(args, "url");

    site->languages = NULL;
    site->room = (struct present_room){.title = cli_args_value(args, "title"),
                                       .is_static = true};
    if (given != NULL) {
        if (strncmp(given, "http", 4) != 0 || strpbrk(given, "?#") != NULL) {
            cli_report("--url must be the web address of a folder, such as "
                       "https://desk.example/checks/");
            return CLI_USAGE;
        }
        (void)snprintf(site->url, sizeof(site->url), "%s%s", given,
                       given[strlen(given) - 1] == '/' ? "" : "/");
        site->room.url = site->url;
    }
    enum cli_exit code = cli_context_open(context, STORE_READ);
    site->room.ledger = context->ledger;
    if (code == CLI_DONE) {
        code = load_languages(site, args);
    }
    return code == CLI_DONE ? find_team(site, context) : code;
}

void cli_static_room_close(struct cli_static_room *site)
{
    web_languages_free(site->languages);
}
