/* SPDX-License-Identifier: Apache-2.0 */
#include "static_room.h"

#include "report.h"

#include <stdio.h>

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
    return code;
}
