/* SPDX-License-Identifier: Apache-2.0 */
/*
 * confirm.h - shows what a command would change for readers and partners: for
 * --dry-run, as a question on a terminal, and afterwards.
 */
#ifndef ASSAY_CLI_WRITE_CONFIRM_H
#define ASSAY_CLI_WRITE_CONFIRM_H

#include "../context.h"

/* Runs a command. One that has CLI_EFFECT_OPTIONS may run twice, first as a dry
 * run, and so must change nothing but by its batch. */
enum cli_exit cli_confirm_run(struct cli_context *context,
                              const struct cli_command *command,
                              const struct cli_args *args);

/* Frees the context's effect, as that does at its end. */
void cli_confirm_clear(struct cli_context *context);

/* Shows the effect of a dry run that has ended with code, and asks. The next
 * write has that effect, or fails. */
enum cli_exit cli_confirm_agree(struct cli_context *context,
                                enum cli_exit code);

/* Whether a person is there to be asked, and has not given --yes. */
bool cli_confirm_asks(const struct cli_args *args);

/* Asks whether to go ahead. CLI_NO, with a note, for any answer but yes. */
enum cli_exit cli_confirm_ask(void);

/* For a question with which the command goes on either way. CLI_NO, with a
 * note, for an answer that is neither yes nor no. */
enum cli_exit cli_confirm_choose(const char *question, bool *is_yes_out);

#endif
