/* SPDX-License-Identifier: Apache-2.0 */
/*
 * help.h - what the table of commands says to people.
 */
#ifndef ASSAY_CLI_HELP_H
#define ASSAY_CLI_HELP_H

#include <stdio.h>

#include "command.h"

/* The last paragraph in the help of each command that removes something. */
#define CLI_HELP_REMOVING                                                      \
    "\n\nTo compare the five ways to remove something: assay help remove"

/* The commands of the day's work. On a terminal they fit one screen of 24
 * lines; a pipe also gets the names of all others. */
void cli_help_print_daily(FILE *out, const struct cli_commands *commands);

/* All commands, in groups. */
void cli_help_print_all(FILE *out, const struct cli_commands *commands);

/* One command: usage, options, an example, exit codes. */
void cli_help_print_command(FILE *out, const struct cli_command *command);

/* The same for every command of that name, or for the one with that second
 * word (may be NULL). Returns how many there are. */
size_t cli_help_print_named(FILE *out, const struct cli_commands *commands,
                            const char *name, const char *sub);

/* The manual page's source for scdoc(5). */
void cli_help_print_scdoc(FILE *out, const struct cli_commands *commands);

#endif
