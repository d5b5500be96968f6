/* SPDX-License-Identifier: Apache-2.0 */
/*
 * values.h - converts every value of a command line
 * (formats/input/typed_value.h) before the command sees it. The word that the
 * help has for a value, such as DATE or URL, decides its form, so no command
 * converts anything itself.
 */
#ifndef ASSAY_CLI_VALUES_H
#define ASSAY_CLI_VALUES_H

#include "command.h"

#include "protocol/bytes.h"

/* Owns the converted values. Begin with zeros. */
struct cli_values {
    char *items[2 * CLI_ARGS_MAX];
    size_t count;
};

/* Replaces the values in args with ones that borrow from values. CLI_USAGE,
 * reported, for one that is wrong or ambiguous. */
enum cli_exit cli_values_convert(struct cli_values *values,
                                 const struct cli_command *command,
                                 struct cli_args *args);

void cli_values_clear(struct cli_values *values);

/* The text for an option that came from standard input or an editor, in UTF-8
 * with LF; the caller frees it. CLI_REFUSED, reported, if it can't be decoded.
 */
enum cli_exit cli_values_decode(const char *option_name,
                                struct assay_bytes bytes, char **text_out);

/* Whether an option has quoted words, which keep the spaces around them. */
bool cli_values_is_exact(const char *option_name);

#endif
