/* SPDX-License-Identifier: Apache-2.0 */
/* assay - the command line of the ledger. */
#include <jansson.h>
#include <locale.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "bucket.h"
#include "commands/table.h"
#include "context.h"
#include "erasing.h"
#include "help.h"
#include "hints.h"
#include "interrupt.h"
#include "protocol/key.h"
#include "render/stale.h"
#include "report.h"
#include "service_user.h"
#include "spool.h"
#include "store/guard.h"
#include "store/reads.h"
#include "system/user.h"
#include "team_option.h"
#include "values.h"
#include "workflow/capture/difference.h"
#include "workflow/capture/newer_copy.h"
#include "write/confirm.h"
#include "write/covers.h"
#include "write/input.h"
#include "write/schedules.h"
#include "write/visibility.h"

/* What comes before the command: the global options, and what needs none. */
static const struct cli_option own_options[] = {
    {"version", NULL, "print the version", false, false}, {0}};
static const struct cli_command no_command = {.name = "help",
                                              .arguments = "",
                                              .positional_max = CLI_ARGS_MAX,
                                              .options = own_options};

/* The converted values before and after the name of the command. */
struct line {
    struct cli_values global;
    struct cli_values own;
};

static void take_options(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *value = cli_args_value(args, "ledger");

    context->ledger_option = value != NULL ? value : context->ledger_option;
    value = cli_args_value(args, "as");
    context->as_option = value != NULL ? value : context->as_option;
    value = cli_args_value(args, "team");
    context->team_option = value != NULL ? value : context->team_option;
    context->json = context->json || cli_args_has(args, "json");
    context->publishes_barred |= cli_args_has(args, "publish-blacked-out");
}

/* Where the command's name stands: behind global options and their values. */
static int find_name(int argc, char **argv)
{
    int at = 1;

    while (at < argc && argv[at][0] == '-') {
        bool has_value =
            strchr(argv[at], '=') == NULL &&
            (strcmp(argv[at], "--ledger") == 0 ||
             strcmp(argv[at], "--as") == 0 || strcmp(argv[at], "--team") == 0);

        at += has_value ? 2 : 1;
    }
    return at < argc ? at : argc;
}

/* Whether nothing but options follows a name, with --help among them. */
static bool asks_for_help(int count, char **words)
{
    bool has_help = false;

    for (int i = 0; i < count; i++) {
        if (words[i][0] != '-') {
            return false;
        }
        has_help = has_help || strcmp(words[i], "--help") == 0;
    }
    return has_help;
}

/* "assay desk" is short for "assay desk open"; its help lists all commands. */
static bool is_desk_alone(int count, char **words)
{
    return strcmp(words[0], "desk") == 0 &&
           (count == 1 || words[1][0] == '-') &&
           !asks_for_help(count - 1, words + 1);
}

/* The command may have taken a failed read for "no". */
static enum cli_exit run_watched(struct cli_context *context,
                                 const struct cli_command *command,
                                 const struct cli_args *args)
{
    struct store_reads reads = {.checks_bodies = command->lists_texts};

    store_reads_use(command->expects_damage ? NULL : &reads);
    const enum cli_exit code = cli_confirm_run(context, command, args);

    store_reads_use(NULL);
    if (reads.has_bad_signature) {
        cli_note("The ledger is damaged: a record is not as it was signed, so "
                 "don't rely on its words. See: assay check");
    }
    cli_report_damaged(&reads.damaged);
    if (code == CLI_ENVIRONMENT || code == CLI_INTERRUPTED) {
        return code;
    }
    if (reads.err == ASSAY_OK) {
        return command->lists_texts && reads.damaged.count > 0 ? CLI_ENVIRONMENT
                                                               : code;
    }
    const enum cli_exit failure =
        cli_report_err("reading the ledger", reads.err, NULL);

    if (code == CLI_DONE && reads.has_committed) {
        cli_note("The change was saved, but what was said about it may be "
                 "incomplete.");
        return code;
    }
    cli_note("Don't rely on what this command has printed or written.");
    return failure;
}

static enum cli_exit run_command(struct cli_context *context,
                                 const struct cli_command *command,
                                 struct cli_args *args)
{
    enum cli_exit code =
        command->stays_root ? CLI_DONE : cli_service_user_enter(context);

    if (code == CLI_DONE) {
        code = cli_team_option_check(context, command);
    }
    if (code != CLI_DONE) {
        return code;
    }
    code = cli_input_begin(command, args);
    if (code == CLI_DONE) {
        struct cli_spool spool;

        cli_spool_begin(&spool, command);
        code = run_watched(context, command, args);
        if (code != CLI_INTERRUPTED && code != CLI_ENVIRONMENT) {
            cli_erasing_finish(context);
        }
        if (code == CLI_DONE) {
            cli_stale_tell(context);
        }
        if (code == CLI_DONE) {
            cli_cover_tell_unseen(context);
        }
        if (code == CLI_DONE || code == CLI_WAITING) {
            const enum cli_exit sent = cli_schedules_send(context, args);

            code = sent == CLI_DONE ? code : sent;
        }
        (void)cli_bucket_tell_missed(context->ledger);
        store_ledger_close(context->ledger);
        context->ledger = NULL;
        code = cli_spool_end(&spool, code);
    }
    if (code == CLI_DONE) {
        cli_visibility_tell(context);
    }
    return cli_input_end(args, code);
}

static enum cli_exit run(struct cli_context *context, struct line *line,
                         int argc, char **argv)
{
    int at = find_name(argc, argv);
    struct cli_args args;

    if (!cli_args_parse(&no_command, at - 1, argv + 1, &args)) {
        return CLI_USAGE;
    }
    enum cli_exit code = cli_values_convert(&line->global, &no_command, &args);
    if (code != CLI_DONE) {
        return code;
    }
    take_options(context, &args);
    if (cli_args_has(&args, "version")) {
        (void)printf("assay %s\n", ASSAY_VERSION);
        return CLI_DONE;
    }
    if (at == argc) {
        cli_help_print_daily(stdout, &cli_commands);
        return cli_args_has(&args, "help") ? CLI_DONE : CLI_USAGE;
    }
    const char *sub = at + 1 < argc ? argv[at + 1] : NULL;
    const struct cli_command *command = cli_commands_find(argv[at], sub);
    const int word_count = command != NULL && command->sub != NULL ? 2 : 1;
    if (is_desk_alone(argc - at, argv + at)) {
        command = cli_commands_find("desk", "open");
    }
    if (command == NULL) {
        return asks_for_help(argc - at - 1, argv + at + 1) &&
                       cli_help_print_named(stdout, &cli_commands, argv[at],
                                            NULL) > 0
                   ? CLI_DONE
                   : cli_hint_command(&cli_commands, argv[at], sub);
    }
    at += word_count;
    if (!cli_args_parse(command, argc - at, argv + at, &args)) {
        return CLI_USAGE;
    }
    if (cli_args_has(&args, "help")) {
        cli_help_print_command(stdout, command);
        return CLI_DONE;
    }
    code = cli_values_convert(&line->own, command, &args);
    take_options(context, &args);
    return code == CLI_DONE ? run_command(context, command, &args) : code;
}

/* Jansson's parser takes a lack of memory for wrong input, or goes on without
 * the character that it could not store. Ending here loses nothing. */
static void *allocate_for_json(size_t size)
{
    void *memory = malloc(size);

    if (memory == NULL) {
        _Exit((int)cli_report_err("JSON", ASSAY_E_NOMEM, NULL));
    }
    return memory;
}

int main(int argc, char **argv)
{
    time_t now = time(NULL);
    /* A clock that was set before 1970 counts as 1970: taken for a number
     * without a sign it would be after all times, and receive times in a ledger
     * never go back. */
    struct cli_context context = {.now_s = now > 0 ? (uint64_t)now : 0};

    if (setlocale(LC_CTYPE, "") == NULL) {
        (void)setlocale(LC_CTYPE, "C.UTF-8");
    }
    /* Writing to a closed pipe is an error first, so that what is open is
     * closed, and then ends the program as the signal would have. */
    (void)signal(SIGPIPE, SIG_IGN);
    /* A limit on the size of files is reported like a full disk. */
    (void)signal(SIGXFSZ, SIG_IGN);
    json_set_alloc_funcs(allocate_for_json, free);
    store_guard_begin("assay");
    capture_newer_copy_attach();
    capture_difference_attach();
    if (assay_key_self_test() != ASSAY_OK) {
        cli_report("the signature library (libsodium) on this machine does not "
                   "check signatures as Assay requires. Nothing was done. "
                   "Install a current libsodium.");
        return CLI_ENVIRONMENT;
    }
    struct line line = {.global.count = 0};
    enum cli_exit code = run(&context, &line, argc, argv);
    system_user_return();
    cli_values_clear(&line.global);
    cli_values_clear(&line.own);
    if (code == CLI_DONE) {
        code = cli_report_output();
    }
    if (code == CLI_INTERRUPTED) {
        cli_interrupt_finish();
    }
    if (code == CLI_UNREAD) {
        (void)signal(SIGPIPE, SIG_DFL);
        (void)raise(SIGPIPE);
    }
    return (int)code;
}
