/* SPDX-License-Identifier: Apache-2.0 */
#include "args.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "command.h"
#include "formats/text/characters.h"
#include "options.h"
#include "report.h"

static const struct cli_option global_options[] = {
    {"ledger", "DIR",
     "the ledger's folder (default: $ASSAY_LEDGER, or the one in your home "
     "folder, or for root the service's)",
     false, false},
    {"as", "KEY", "the name of the key to sign with", false, false},
    {"team", "TEAM",
     "the team to sign for, or whose things to show, by name or id", false,
     false},
    {"json", NULL, "print JSON instead of text, if the command can", false,
     false},
    {"publish-blacked-out", NULL,
     "as an editor, publish what the desk has blacked out before", false,
     false},
    {"help", NULL, "show how to use the command", false, false},
    {0},
};

const struct cli_option *cli_options_global(void)
{
    return global_options;
}

bool cli_options_is_offered(const struct cli_command *command,
                            const struct cli_option *option)
{
    if (strcmp(option->name, "publish-blacked-out") == 0) {
        return command != NULL && strcmp(command->name, "publish") == 0;
    }
    return strcmp(option->name, "team") != 0 ||
           (command != NULL && command->team == CLI_TEAM_HEEDED);
}

const char *cli_args_value_at(const struct cli_args *args, const char *name,
                              size_t index)
{
    for (size_t i = 0; i < args->option_count; i++) {
        if (strcmp(args->names[i], name) == 0 && index-- == 0) {
            return args->values[i];
        }
    }
    return NULL;
}

size_t cli_args_count(const struct cli_args *args, const char *name)
{
    size_t count = 0;

    for (size_t i = 0; i < args->option_count; i++) {
        count += strcmp(args->names[i], name) == 0 ? 1U : 0U;
    }
    return count;
}

const char *cli_args_value(const struct cli_args *args, const char *name)
{
    size_t count = cli_args_count(args, name);

    return count == 0 ? NULL : cli_args_value_at(args, name, count - 1);
}

bool cli_args_has(const struct cli_args *args, const char *name)
{
    return cli_args_count(args, name) > 0;
}

bool cli_args_number(const struct cli_args *args, const char *name,
                     uint64_t min, uint64_t max, uint64_t *number_out)
{
    const char *text = cli_args_value(args, name);
    uint64_t number = *number_out;

    if (text != NULL &&
        (!fmt_chars_number(assay_bytes_of(text), FMT_DIGITS_MAX, &number) ||
         number < min || number > max)) {
        cli_report("--%s needs a number from %" PRIu64 " to %" PRIu64 ".", name,
                   min, max);
        return false;
    }
    *number_out = number;
    return true;
}

const char *cli_args_positional(const struct cli_args *args, size_t index)
{
    return index < args->positional_count ? args->positionals[index] : NULL;
}

/* Long words are no slips of each other. */
#define WORD_MAX 63

static size_t smaller(size_t a, size_t b)
{
    return a < b ? a : b;
}

/* Edit distance with swaps (optimal string alignment) of two short words; large
 * for long ones. */
size_t cli_options_distance(const char *a, const char *b)
{
    size_t rows[3][WORD_MAX + 1]; /* The last three, in turn. */
    const size_t a_len = strlen(a);
    const size_t b_len = strlen(b);

    if (a_len > WORD_MAX || b_len > WORD_MAX) {
        return WORD_MAX + 1;
    }
    for (size_t j = 0; j <= b_len; j++) {
        rows[0][j] = j;
    }
    for (size_t i = 1; i <= a_len; i++) {
        const size_t *above = rows[(i + 2) % 3];
        size_t *row = rows[i % 3];

        row[0] = i;
        for (size_t j = 1; j <= b_len; j++) {
            row[j] = above[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
            row[j] = smaller(row[j], smaller(above[j], row[j - 1]) + 1);
            if (i > 1 && j > 1 && a[i - 1] == b[j - 2] &&
                a[i - 2] == b[j - 1]) {
                row[j] = smaller(row[j], rows[(i + 1) % 3][j - 2] + 1);
            }
        }
    }
    return rows[a_len % 3][b_len];
}

size_t cli_options_typo(const char *typed, const char *word)
{
    const size_t longer =
        strlen(typed) > strlen(word) ? strlen(typed) : strlen(word);
    const size_t distance = cli_options_distance(typed, word);

    return distance * 3 <= longer ? distance : CLI_NO_TYPO;
}

static const struct cli_option *find_in(const struct cli_option *table,
                                        const char *name, size_t len)
{
    for (const struct cli_option *at = table; at != NULL && at->name != NULL;
         at++) {
        if (strlen(at->name) == len && strncmp(at->name, name, len) == 0) {
            return at;
        }
    }
    return NULL;
}

static const struct cli_option *find_option(const struct cli_command *command,
                                            const char *name, size_t len)
{
    const struct cli_option *found = find_in(command->options, name, len);

    return found != NULL ? found : find_in(cli_options_global(), name, len);
}

const struct cli_option *cli_options_find(const struct cli_command *command,
                                          const char *name)
{
    return find_option(command, name, strlen(name));
}

static void nearest_in(const struct cli_option *table, const char *name,
                       size_t *best, const char **nearest)
{
    for (const struct cli_option *at = table; at != NULL && at->name != NULL;
         at++) {
        size_t distance = cli_options_typo(name, at->name);

        if (distance < *best) {
            *best = distance;
            *nearest = at->name;
        }
    }
}

/* The command's name as typed: "claim add". */
static const char *space_of(const struct cli_command *command)
{
    return command->sub == NULL ? "" : " ";
}

static const char *sub_of(const struct cli_command *command)
{
    return command->sub == NULL ? "" : command->sub;
}

static void say_unknown(const struct cli_command *command, const char *text,
                        size_t len)
{
    const char *nearest = NULL;
    char name[WORD_MAX + 1];
    size_t best = CLI_NO_TYPO;

    (void)snprintf(name, sizeof(name), "%.*s", (int)smaller(len, WORD_MAX),
                   text);
    nearest_in(command->options, name, &best, &nearest);
    nearest_in(cli_options_global(), name, &best, &nearest);
    if (nearest != NULL) {
        cli_report("unknown option --%s. Did you mean --%s?", name, nearest);
    } else if (strcmp(command->name, "help") == 0) {
        cli_report("unknown option --%s. See: assay help", name);
    } else {
        cli_report("unknown option --%s. See: assay help %s%s%s", name,
                   command->name, space_of(command), sub_of(command));
    }
}

/* The value that follows an option; NULL, said why, where it is none. An
 * option in its place is a value that was forgotten, or a variable of a script
 * that is empty: signing "--erase" as a reason helps nobody. */
static const char *next_value(const struct cli_command *command,
                              const struct cli_option *option, const char *next)
{
    if (next == NULL) {
        cli_report("--%s needs a value, as in --%s %s.", option->name,
                   option->name, option->value);
        return NULL;
    }
    if (strncmp(next, "--", 2) == 0 &&
        find_option(command, next + 2, strcspn(next + 2, "=")) != NULL) {
        cli_report("--%s needs a value, but %s follows. If that is the value, "
                   "type --%s=%s",
                   option->name, next, option->name, next);
        return NULL;
    }
    return next;
}

/* Reads one option at argv[*index]; moves *index behind its value. */
static bool parse_option(const struct cli_command *command, int argc,
                         char **argv, int *index, struct cli_args *args)
{
    const char *name = argv[*index] + 2;
    size_t len = strcspn(name, "=");
    const struct cli_option *option = find_option(command, name, len);
    const char *value = name[len] == '=' ? name + len + 1 : NULL;

    if (option == NULL) {
        say_unknown(command, name, len);
        return false;
    }
    if (option->value == NULL && value != NULL) {
        cli_report("--%s takes no value.", option->name);
        return false;
    }
    if (option->value != NULL && value == NULL) {
        value = next_value(command, option,
                           *index + 1 < argc ? argv[*index + 1] : NULL);
        if (value == NULL) {
            return false;
        }
        (*index)++;
    }
    if (!option->may_repeat && cli_args_has(args, option->name)) {
        cli_report("--%s can be given only once.", option->name);
        return false;
    }
    if (args->option_count == CLI_ARGS_MAX) {
        cli_report("too many options: at most %d are allowed.", CLI_ARGS_MAX);
        return false;
    }
    args->names[args->option_count] = option->name;
    args->values[args->option_count++] = value;
    return true;
}

static bool check_counts(const struct cli_command *command,
                         const struct cli_args *args)
{
    if (args->positional_count < command->positional_min ||
        args->positional_count > command->positional_max) {
        cli_report("%s. Usage: assay %s%s%s%s%s",
                   args->positional_count < command->positional_min
                       ? "an argument is missing"
                       : "too many arguments",
                   command->name, space_of(command), sub_of(command),
                   command->arguments[0] == '\0' ? "" : " ",
                   command->arguments);
        return false;
    }
    for (const struct cli_option *at = command->options;
         at != NULL && at->name != NULL; at++) {
        if (at->is_required && !cli_args_has(args, at->name)) {
            cli_report("--%s %s is required. See: assay help %s%s%s", at->name,
                       at->value == NULL ? "" : at->value, command->name,
                       space_of(command), sub_of(command));
            return false;
        }
    }
    return true;
}

bool cli_args_parse(const struct cli_command *command, int argc, char **argv,
                    struct cli_args *args_out)
{
    bool options_ended = false;

    memset(args_out, 0, sizeof(*args_out));
    for (int i = 0; i < argc; i++) {
        if (!options_ended && strcmp(argv[i], "--") == 0) {
            options_ended = true;
        } else if (!options_ended && strncmp(argv[i], "--", 2) == 0) {
            if (!parse_option(command, argc, argv, &i, args_out)) {
                return false;
            }
        } else if (!options_ended && argv[i][0] == '-' && argv[i][1] != '\0' &&
                   strcmp(argv[i], "-o") != 0) {
            cli_report("unknown option %s. Options begin with two dashes, as "
                       "in --help.",
                       argv[i]);
            return false;
        } else if (!options_ended && strcmp(argv[i], "-o") == 0) {
            char output[] = "--output";
            char *pair[] = {output, i + 1 < argc ? argv[i + 1] : NULL};
            int at = 0;

            if (!parse_option(command, pair[1] == NULL ? 1 : 2, pair, &at,
                              args_out)) {
                return false;
            }
            i++;
        } else if (args_out->positional_count == CLI_ARGS_MAX) {
            cli_report("too many arguments: at most %d are allowed.",
                       CLI_ARGS_MAX);
            return false;
        } else {
            args_out->positionals[args_out->positional_count++] = argv[i];
        }
    }
    return cli_args_has(args_out, "help") || check_counts(command, args_out);
}
