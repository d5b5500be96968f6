/* SPDX-License-Identifier: Apache-2.0 */
/* assay help: how commands are used. */
#include "../help.h"
#include "../hints.h"
#include "table.h"

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *name = cli_args_positional(args, 0);

    (void)context;
    if (cli_args_has(args, "scdoc")) {
        cli_help_print_scdoc(stdout, &cli_commands);
        return CLI_DONE;
    }
    if (name == NULL) {
        cli_help_print(stdout, &cli_commands, false);
        return CLI_DONE;
    }
    if (cli_help_print_named(stdout, &cli_commands, name,
                             cli_args_positional(args, 1)) == 0) {
        return cli_hint_command(&cli_commands, name,
                                cli_args_positional(args, 1));
    }
    return CLI_DONE;
}

static const struct cli_option options[] = {
    {"scdoc", NULL, "print the manual page's source", false, false},
    {0},
};

const struct cli_command cli_cmd_help = {
    .name = "help",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Show how to use a command, or list all commands.",
    .arguments = "[COMMAND [WORD]]",
    .positional_max = 2,
    .options = options,
    .example = "assay help verdict add",
    .run = run,
};
