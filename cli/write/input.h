/* SPDX-License-Identifier: Apache-2.0 */
/*
 * input.h - texts that a person gives: on the command line, on standard input
 * ("-"), in an editor, or a passphrase on the terminal.
 */
#ifndef ASSAY_CLI_WRITE_INPUT_H
#define ASSAY_CLI_WRITE_INPUT_H

#include "../context.h"

/* The most that is taken in to be made shorter in an editor, 1 MiB: sixty times
 * what a text may have, and more than anybody does that with. */
#define CLI_TYPED_MAX 1048576

/*
 * Finds the option that takes a TEXT and was given "-". Nothing is read yet:
 * end it with cli_input_end. CLI_USAGE where "-" is given more than once, since
 * standard input can be read once only.
 */
enum cli_exit cli_input_begin(const struct cli_command *command,
                              struct cli_args *args);

/* Lets go of what was read for it. Where somebody typed it on a terminal and
 * code is not CLI_DONE, it is kept in a file, which is said. Returns code. */
enum cli_exit cli_input_end(struct cli_args *args, enum cli_exit code);

/*
 * The value of an option that takes a TEXT; NULL where it was not given. For
 * "-" standard input is read now, and converted as values.h would: so ask
 * for the value when what the text is about, and who signs it, are looked up.
 * CLI_REFUSED where that is longer than CLI_TYPED_MAX or can't be decoded,
 * CLI_INTERRUPTED where Ctrl-C comes before its end.
 */
enum cli_exit cli_input_value(const struct cli_args *args, const char *name,
                              const char **value_out);

/* The text of an option that may be long. */
struct cli_text {
    const char *option;
    const char *hint; /* For the editor; NULL: it may be left out. */
    char *value;      /* Out: malloc'ed; NULL where it was left out. */
    char *draft;      /* Out: the file it was written in; NULL: none. */
};

/* Whether the text is on the command line and nobody will be asked to type:
 * then it is looked at before anything else is asked for. */
bool cli_input_is_given(const struct cli_args *args,
                        const struct cli_text *text);

/*
 * Reads it. Left out or too long on a terminal, $VISUAL or $EDITOR is opened,
 * as git does. What comes back is allowed text of at most ASSAY_TEXT_MAX bytes,
 * without white space around it. End it with cli_input_text_end, also on
 * failure.
 */
enum cli_exit cli_input_text(const struct cli_args *args,
                             struct cli_text *text);

/* Frees it; what was written in an editor is kept unless code is CLI_DONE.
 * Returns code. */
enum cli_exit cli_input_text_end(struct cli_text *text, enum cli_exit code);

/* A time: Unix seconds, or the first second of a date
 * (formats/input/date.h). */
enum cli_exit cli_input_time(const char *text, uint64_t *time_s_out);

/* What a passphrase is for. */
enum cli_passphrase {
    CLI_PASSPHRASE_HELD,   /* Opens a key that has it. */
    CLI_PASSPHRASE_NEW,    /* Is given to a key that is made; may be none. */
    CLI_PASSPHRASE_SET,    /* Is given to a key that has none. */
    CLI_PASSPHRASE_CHANGED /* Takes the place of another. */
};

/*
 * A passphrase in sodium_malloc'ed memory of *len_out bytes (free it with
 * sodium_free): the first line of a file, else asked on the terminal without
 * echo, twice where it is set. The file is that of $ASSAY_PASSPHRASE_FILE for
 * one that is held, of $ASSAY_NEW_PASSPHRASE_FILE for one that is changed, and
 * for the others of the latter, else of the former. Without a file and a
 * terminal: NULL and CLI_DONE for a new one, CLI_ENVIRONMENT else.
 */
enum cli_exit cli_input_passphrase(const char *prompt, enum cli_passphrase use,
                                   char **passphrase_out, size_t *len_out);

/* Sets a variable to a line of standard input, which a terminal doesn't show.
 * False if there is none. */
bool cli_input_secret_variable(const char *name, const char *prompt);

/* Refuses an option's text as cli_input_text would, but opens no editor. */
enum cli_exit cli_input_try_text(const struct cli_args *args,
                                 const char *option);

#endif
