/* SPDX-License-Identifier: Apache-2.0 */
#include "lines.h"

#include "formats/text/shell.h"

/* Columns that an entry's text begins further in: what a paragraph's later
 * lines have, too. */
#define INDENT 2

static void put(struct cli_term *term, struct assay_bytes text)
{
    if (text.data == NULL) {
        cli_put(term, CLI_DIM, "(not known here)");
    } else {
        cli_put_text(term, CLI_PLAIN, text, CLI_LINE);
    }
    cli_end(term);
}

void cli_term_line(FILE *out, struct assay_bytes text)
{
    struct cli_term term;

    cli_term_open(&term, out, NULL);
    cli_unwrap(&term);
    put(&term, text);
    cli_term_close(&term);
}

void cli_print_id(enum assay_id_type type, const uint8_t *bytes)
{
    char text[ASSAY_ID_TEXT_MAX];

    assay_id_format(type, bytes, text);
    (void)puts(text);
}

void cli_term_entry(FILE *out, const char *head, struct assay_bytes text)
{
    struct cli_term term;

    if (!cli_is_terminal(out)) {
        (void)fprintf(out, "%s  ", head);
        cli_term_line(out, text);
        return;
    }
    (void)fprintf(out, "%s\n%*s", head, INDENT, "");
    cli_term_open(&term, out, NULL);
    term.look.width -= INDENT;
    put(&term, text);
    cli_term_close(&term);
}

void cli_shell_begin(struct assay_buffer *command, const char *ledger)
{
    assay_buffer_add(command, assay_bytes_of("assay"));
    cli_shell_add(command, " --ledger ", assay_bytes_of(ledger));
}

void cli_shell_add(struct assay_buffer *command, const char *words,
                   struct assay_bytes value)
{
    if (value.data != NULL) {
        assay_buffer_add(command, assay_bytes_of(words));
        fmt_shell_quote(command, value);
    }
}

enum assay_err cli_shell_print(struct assay_buffer *command)
{
    const enum assay_err err = assay_buffer_err(command);

    if (err == ASSAY_OK) {
        cli_term_line(stderr, assay_buffer_bytes(command));
    }
    assay_buffer_clear(command);
    return err;
}
