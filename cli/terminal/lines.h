/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lines.h - a text from a record as the rest of a line of output, or of
 * an entry of a list.
 */
#ifndef ASSAY_CLI_TERMINAL_LINES_H
#define ASSAY_CLI_TERMINAL_LINES_H

#include <stdio.h>

#include "protocol/buffer.h"
#include "term.h"

/* Writes text, made harmless (cells.h) and unwrapped, and ends the line. No
 * bytes: says that it is not known. */
void cli_term_line(FILE *out, struct assay_bytes text);

/* Writes a whole id as a line of standard output. */
void cli_print_id(enum assay_id_type type, const uint8_t *bytes);

/*
 * Writes one entry of a list. On a terminal text goes below head, two columns
 * in and wrapped, so that a head with a whole id keeps to 80 columns; else it
 * goes behind head on the same line, however long, for programs.
 */
void cli_term_entry(FILE *out, const char *head, struct assay_bytes text);

/* Begins a suggested command with "assay", and with the --ledger that this
 * command was given, which may be NULL. */
void cli_shell_begin(struct assay_buffer *command, const char *ledger);

/* Adds words such as " --name " and a quoted value; nothing without a value. */
void cli_shell_add(struct assay_buffer *command, const char *words,
                   struct assay_bytes value);

/* Writes a command as a line of standard error, and clears it. ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err cli_shell_print(struct assay_buffer *command);

#endif
