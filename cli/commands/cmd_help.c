/* SPDX-License-Identifier: Apache-2.0 */
/* assay help: how commands are used. */
#include "../help.h"
#include "../hints.h"
#include "../terminal/term.h"
#include "table.h"

#include <string.h>

/* "assay help remove". It fits one screen. */
/* clang-format off */
static const char removing[] =
"There are five ways to remove something. To mend a check instead: assay edit\n"
"\n"
"retract   It was wrong. Readers still see it, marked as retracted, and no\n"
"          earlier rating comes back. With --all, the whole check is withdrawn.\n"
"          With --erase, all ledgers are asked to delete its text.\n"
"takedown  Readers must not see it; this is how you unpublish. An editor takes\n"
"          a check off your pages and your partners'. Ledgers keep the text.\n"
"blackout  A name or a few other words must go, and the verdict stays. A black\n"
"          bar replaces them in the whole check.\n"
"hide      Your reading room must not show it, whoever wrote it. The ledger\n"
"          keeps the text, and partners still get and show it.\n"
"erase     Your ledger must not hold it, as after a court order. The text is\n"
"          deleted here. Other desks keep their copies.\n"
"\n"
"          reaches            readers see     ledgers keep the text  --undo\n"
"retract   all desks          it, marked      yes, unless --erase    no\n"
"takedown  all desks          nothing of it   yes                    yes\n"
"blackout  all desks          a black bar     without the words      no\n"
"hide      your desk's nodes  nothing of it   yes                    yes\n"
"erase     your desk's nodes  nothing of it   only other desks'      from a copy\n"
"\n"
"Other desks follow when they next sync. Nothing recalls a reader's own copy.\n"
"All but hide take --dry-run. For details, type for example: assay help erase\n";
/* clang-format on */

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
        if (cli_args_has(args, "all") || !cli_is_terminal(stdout)) {
            cli_help_print_all(stdout, &cli_commands);
        } else {
            cli_help_print_daily(stdout, &cli_commands);
        }
        return CLI_DONE;
    }
    if (strcmp(name, "remove") == 0 || strcmp(name, "unpublish") == 0) {
        (void)fputs(removing, stdout);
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
    {"all", NULL, "list all commands (the default in a pipe)", false, false},
    {"scdoc", NULL, "print the manual page's source", false, false},
    {0},
};

const struct cli_command cli_cmd_help = {
    .name = "help",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Show how to use a command, or list the commands.",
    .arguments = "[COMMAND [WORD]]",
    .positional_max = 2,
    .options = options,
    .details =
        "On a terminal, the list has the commands of the day's work. \"assay "
        "help remove\" compares the five ways to remove something.",
    .example = "assay help verdict add",
    .run = run,
};
