/* SPDX-License-Identifier: Apache-2.0 */
/*
 * shell.h - a folder, file, address, name or text in a command that a person is
 * to copy. Every such value goes through here, so that a shell reads it as one
 * word and runs nothing of it.
 */
#ifndef ASSAY_FORMATS_TEXT_SHELL_H
#define ASSAY_FORMATS_TEXT_SHELL_H

#include "protocol/buffer.h"

/* Adds a value to a command, in quotes if it needs them. */
void fmt_shell_quote(struct assay_buffer *command, struct assay_bytes value);

/* Several of them fit into one message. */
#define FMT_SHELL_WORD_MAX 2048

struct fmt_shell_word {
    char text[FMT_SHELL_WORD_MAX];
};

/* The same for an argument of printf, which is the result's text. A value that
 * is too long gives "...", since half of a quoted word is not safe. */
struct fmt_shell_word fmt_shell_word(const char *value);

#endif
