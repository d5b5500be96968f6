/* SPDX-License-Identifier: Apache-2.0 */
#include "help.h"

#include <stdlib.h>
#include <string.h>

#include "options.h"
#include "terminal/term.h"

/* Columns of what help prints. */
#define WIDTH 79
#define INDENT 26

/* Where a summary begins in the two lists of commands. */
#define DAILY_INDENT 15
#define ALL_INDENT 22

#define USAGE "assay [--ledger DIR] COMMAND ..."

/* Columns of an example in the manual page, which is indented twice. */
#define MAN_WIDTH 66

#define NAME_SIZE 64

static const char *name_of(const struct cli_command *command,
                           char name_out[NAME_SIZE])
{
    (void)snprintf(name_out, NAME_SIZE, "%s%s%s", command->name,
                   command->sub == NULL ? "" : " ",
                   command->sub == NULL ? "" : command->sub);
    return name_out;
}

/* Words of ASCII text, wrapped; later lines begin at the indent. */
static void print_wrapped(FILE *out, const char *text, size_t column,
                          size_t indent)
{
    size_t space = 0; /* One that stands before the next word, if it fits. */

    while (*text != '\0') {
        size_t len = strcspn(text, " \n");

        if (*text == '\n' ||
            (column + space + len > WIDTH && column > indent)) {
            (void)fprintf(out, "\n%*s", (int)indent, "");
            column = indent;
            space = 0;
            text += *text == '\n' ? 1 : 0;
            continue;
        }
        (void)fprintf(out, "%*s%.*s", (int)space, "", (int)len, text);
        column += space + len;
        text += len;
        space = *text == ' ' ? 1 : 0;
        text += space;
    }
    (void)fputc('\n', out);
}

/* A command line that may be copied as it is: where it is wider than that, it
 * goes on before an option on the next line. */
static void print_example(FILE *out, const char *example, const char *indent,
                          size_t width, const char *backslash)
{
    size_t column = strlen(indent);

    (void)fputs(indent, out);
    while (*example != '\0') {
        const char *next = strstr(example + 1, " --");
        size_t len = next == NULL ? strlen(example) : (size_t)(next - example);

        if (column + len + 2 > width && *example == ' ') {
            (void)fprintf(out, " %s\n%s   ", backslash, indent);
            column = strlen(indent) + 3;
        }
        (void)fprintf(out, "%.*s", (int)len, example);
        column += len;
        example += len;
    }
    (void)fputc('\n', out);
}

/* What must be typed: the name, the arguments and the required options. */
static void print_needed(FILE *out, const struct cli_command *command)
{
    char name[NAME_SIZE];

    (void)fprintf(out, "assay %s%s%s", name_of(command, name),
                  command->arguments[0] == '\0' ? "" : " ", command->arguments);
    for (const struct cli_option *at = command->options;
         at != NULL && at->name != NULL; at++) {
        if (at->is_required) {
            (void)fprintf(out, " --%s %s", at->name, at->value);
        }
    }
}

static void print_option(FILE *out, const struct cli_option *option)
{
    int used = fprintf(out, "  --%s%s%s", option->name,
                       option->value == NULL ? "" : " ",
                       option->value == NULL ? "" : option->value);
    size_t column = used > 0 ? (size_t)used : 0;

    if (column + 2 > INDENT) {
        (void)fprintf(out, "\n%*s", INDENT, "");
    } else {
        (void)fprintf(out, "%*s", (int)(INDENT - column), "");
    }
    print_wrapped(out, option->help, INDENT, INDENT);
}

static void print_row(FILE *out, const struct cli_command *command,
                      size_t indent)
{
    char name[NAME_SIZE];

    (void)fprintf(out, "  %-*s  ", (int)indent - 4, name_of(command, name));
    print_wrapped(out, command->summary, indent, indent);
}

static bool is_daily(const struct cli_commands *commands,
                     const struct cli_command *command)
{
    for (size_t i = 0; i < commands->daily_count; i++) {
        if (commands->daily[i] == command) {
            return true;
        }
    }
    return false;
}

/* The names of the commands that are not daily work; none is split. */
static void print_others(FILE *out, const struct cli_commands *commands)
{
    const char *before = "\nOther commands:";
    size_t column = WIDTH;

    for (size_t i = 0; i < commands->count; i++) {
        char name[NAME_SIZE];

        if (is_daily(commands, commands->all[i].command)) {
            continue;
        }
        const size_t len = strlen(name_of(commands->all[i].command, name)) + 2;
        const bool fits = column + len <= WIDTH;

        (void)fprintf(out, "%s%s%s", before, fits ? " " : "\n  ", name);
        column = (fits ? column : 1) + len;
        before = ",";
    }
    (void)fputs("\n\n", out);
}

void cli_help_print_daily(FILE *out, const struct cli_commands *commands)
{
    (void)fputs("The commands of the day's work (" USAGE "):\n", out);
    for (size_t i = 0; i < commands->daily_count; i++) {
        print_row(out, commands->daily[i], DAILY_INDENT);
    }
    if (!cli_is_terminal(out)) {
        print_others(out, commands);
    }
    (void)fputs(
        "All commands: assay help --all    Details and an example: assay help "
        "COMMAND\n"
        "To compare the five ways to remove something: assay help remove\n",
        out);
}

void cli_help_print_all(FILE *out, const struct cli_commands *commands)
{
    const char *group = "";

    (void)fputs("assay - a ledger of signed fact-checks\n\nUsage: " USAGE "\n"
                "To begin, open the desk app in your browser: assay desk\n",
                out);
    for (size_t i = 0; i < commands->count; i++) {
        const struct cli_listed *row = &commands->all[i];

        if (strcmp(group, row->group) != 0) {
            group = row->group;
            (void)fprintf(out, "\n%s:\n", group);
        }
        print_row(out, row->command, ALL_INDENT);
    }
    (void)fputs("\nFor details and an example, type: assay help COMMAND\n"
                "To compare the five ways to remove something, type: assay "
                "help remove\n"
                "For the version, type: assay --version\n",
                out);
}

static void print_usage(FILE *out, const struct cli_command *command)
{
    char *text = NULL;
    size_t len = 0;
    FILE *usage = open_memstream(&text, &len);

    if (usage == NULL) {
        return;
    }
    (void)fputs("Usage: ", usage);
    print_needed(usage, command);
    if (command->options != NULL && command->options->name != NULL) {
        (void)fputs(" [options]", usage);
    }
    if (fclose(usage) == 0) {
        print_wrapped(out, text, 0, sizeof("Usage: ") - 1);
    }
    free(text);
}

void cli_help_print_command(FILE *out, const struct cli_command *command)
{
    print_usage(out, command);
    (void)fputc('\n', out);
    print_wrapped(out, command->summary, 0, 0);
    if (command->details != NULL) {
        (void)fputc('\n', out);
        print_wrapped(out, command->details, 0, 0);
    }
    (void)fputs("\nOptions:\n", out);
    for (const struct cli_option *at = command->options;
         at != NULL && at->name != NULL; at++) {
        print_option(out, at);
    }
    for (const struct cli_option *at = cli_options_global(); at->name != NULL;
         at++) {
        if (cli_options_is_offered(command, at)) {
            print_option(out, at);
        }
    }
    for (const struct cli_option *at = command->options;
         at != NULL && at->name != NULL; at++) {
        if (at->value != NULL && strcmp(at->value, "TEXT") == 0) {
            (void)fputs(
                "\nIf a TEXT is -, it is read from standard input. On a "
                "terminal, a text that is\ntoo long opens in an editor.\n",
                out);
            break;
        }
    }
    (void)fputs("\nExample:\n", out);
    print_example(out, command->example, "  ", WIDTH, "\\");
    (void)fputs("\nExit codes: 0 done; 1 nothing found, several claims fit, or "
                "the answer is no;\n"
                "2 wrong usage, or the words given as CLAIM fit no claim; 3 "
                "input refused;\n"
                "4 no ledger, no space or no permission; 130 interrupted;\n141 "
                "the program that read the output has ended.\n",
                out);
}

size_t cli_help_print_named(FILE *out, const struct cli_commands *commands,
                            const char *name, const char *sub)
{
    size_t found = 0;

    for (size_t i = 0; i < commands->count; i++) {
        const struct cli_command *command = commands->all[i].command;

        if (strcmp(command->name, name) == 0 &&
            (sub == NULL ||
             (command->sub != NULL && strcmp(command->sub, sub) == 0))) {
            (void)fputs(found++ > 0 ? "\n----\n\n" : "", out);
            cli_help_print_command(out, command);
        }
    }
    return found;
}

/* scdoc takes these for markup. */
static void put_escaped(FILE *out, const char *text)
{
    for (; *text != '\0'; text++) {
        if (strchr("\\*_#`[]<>.~-", *text) != NULL) {
            (void)fputc('\\', out);
        }
        (void)fputc(*text, out);
    }
}

static void put_scdoc_option(FILE *out, const struct cli_option *option)
{
    (void)fprintf(out, "*--");
    put_escaped(out, option->name);
    (void)fputc('*', out);
    if (option->value != NULL) {
        (void)fputs(" _", out);
        put_escaped(out, option->value);
        (void)fputc('_', out);
    }
    (void)fputs("\n\t", out);
    put_escaped(out, option->help);
    (void)fputs("\n\n", out);
}

static void put_scdoc_command(FILE *out, const struct cli_command *command)
{
    /* A heading is taken as it is, markup or not. */
    (void)fputs("## ", out);
    print_needed(out, command);
    (void)fputs("\n\n", out);
    put_escaped(out, command->summary);
    (void)fputs("\n\n", out);
    if (command->details != NULL) {
        put_escaped(out, command->details);
        (void)fputs("\n\n", out);
    }
    for (const struct cli_option *at = command->options;
         at != NULL && at->name != NULL; at++) {
        put_scdoc_option(out, at);
    }
    if (command->team == CLI_TEAM_HEEDED) {
        put_scdoc_option(out, cli_options_find(command, "team"));
    }
    (void)fputs("Example:\n\n```\n", out);
    print_example(out, command->example, "", MAN_WIDTH, "\\\\");
    (void)fputs("```\n\n", out);
}

void cli_help_print_scdoc(FILE *out, const struct cli_commands *commands)
{

    (void)fputs("assay(1)\n\n# NAME\n\nassay - a ledger of signed "
                "fact-checks\n\n# SYNOPSIS\n\n*assay* [*--ledger* _DIR_] "
                "_command_ ...\n\n# OPTIONS OF ALL COMMANDS\n\n",
                out);
    for (const struct cli_option *at = cli_options_global(); at->name != NULL;
         at++) {
        if (cli_options_is_offered(NULL, at)) {
            put_scdoc_option(out, at);
        }
    }
    (void)fputs(
        "*--version*\n\tprint the version and exit (before any command)\n\n",
        out);
    (void)fputs(
        "# COMMANDS\n\nWhere an option takes a _TEXT_, one of them can be *-* "
        "to read it from standard input.\n\nA record can hold 16384 bytes of "
        "text. On a terminal, an editor opens (*$VISUAL*, *$EDITOR* or vi) if "
        "a reason, a rationale or a claim's text is left out, or if a text is "
        "too long. If the text cannot be signed, it is kept in a file, and a "
        "message names the file.\n\n",
        out);
    for (size_t i = 0; i < commands->count; i++) {
        put_scdoc_command(out, commands->all[i].command);
    }
    (void)fputs(
        "# EXIT STATUS\n\n0 done; 1 nothing found, several claims fit, or the "
        "answer is no; 2 "
        "wrong usage, or the words given as _CLAIM_ fit no claim; 3 input "
        "refused; 4 no ledger, no space or no permission; "
        "5 rows of an import, or a request to join, wait for an answer; "
        "130 interrupted; 141 the program that read the output has ended.\n",
        out);
}
