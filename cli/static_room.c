/* SPDX-License-Identifier: Apache-2.0 */
#include "static_room.h"

#include "report.h"
#include "team_option.h"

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

enum cli_exit cli_static_room_open(struct cli_static_room *site,
                                   struct cli_context *context,
                                   const struct cli_args *args)
{
    const char *given = cli_args_value(args, "url");

    site->room = (struct web_room){.title = cli_args_value(args, "title"),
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
    return code == CLI_DONE ? find_team(site, context) : code;
}
