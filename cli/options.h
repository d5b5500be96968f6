/* SPDX-License-Identifier: Apache-2.0 */
/*
 * options.h - the options that every command has, and the nearness of words.
 */
#ifndef ASSAY_CLI_OPTIONS_H
#define ASSAY_CLI_OPTIONS_H

#include "args.h"

#include <stdint.h>

/* --ledger, --as, --team, --json, --help; ends with a NULL name. */
const struct cli_option *cli_options_global(void);

/* Whether help and completion name a global option for a command. With NULL:
 * for every command. */
bool cli_options_is_offered(const struct cli_command *command,
                            const struct cli_option *option);

/* The option of a command, or the global one, with a name; else NULL. */
const struct cli_option *cli_options_find(const struct cli_command *command,
                                          const char *name);

/* How many letters must be changed, added, left out or swapped with the next to
 * make a of b. */
size_t cli_options_distance(const char *a, const char *b);

/* The same where typed may be a slip for word: at most one letter in three is
 * wrong. Else CLI_NO_TYPO, which is above all distances. */
#define CLI_NO_TYPO SIZE_MAX
size_t cli_options_typo(const char *typed, const char *word);

#endif
