/* SPDX-License-Identifier: Apache-2.0 */
#include "finish.h"

#include "../query/resolve.h"
#include "../render/json.h"
#include "../report.h"
#include "../write/act.h"
#include "../write/confirm.h"
#include "../write/departure.h"
#include "../write/input.h"
#include "../write/schedules.h"
#include "checks.h"
#include "protocol/reading/ascii.h"
#include "store/chain/wordings.h"
#include "system/array.h"

#include <stdlib.h>

/* Room for some 300 numbers. */
#define ANSWER_SIZE 1024

static enum cli_exit leave_out(struct cli_finish *finish,
                               struct store_view *view, const char *text)
{
    struct store_wordings wordings;
    struct assay_id claim;
    enum cli_exit code = cli_resolve_certain(
        finish->context, view, &finish->signer.team, text, &claim);

    if (code == CLI_DONE) {
        code = cli_context_err(
            finish->context,
            store_wordings_find(view, &claim, STORE_FOR_DESK, &wordings));
    }
    for (size_t i = 0; code == CLI_DONE && i < finish->count; i++) {
        for (size_t j = 0; j < wordings.all.count; j++) {
            if (assay_id_equal(&wordings.all.claims[j].id,
                               &finish->checks[i].progress.claim)) {
                finish->checks[i].is_left_out = true;
                return CLI_DONE;
            }
        }
    }
    if (code == CLI_DONE) {
        cli_report("--leave-out: \"%s\" is not a check of this thread. See: "
                   "assay help thread",
                   text);
    }
    return code == CLI_DONE ? CLI_USAGE : code;
}

static enum assay_err list_checks(struct cli_finish *finish,
                                  const struct present_thread_work *work)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < work->count; i++) {
        struct cli_finish_check check = {.progress = work->claims[i]};

        if (check.progress.is_sent_back) {
            check.obstacle =
                "Its verdict was sent back, or is on an earlier wording.";
        }
        err = SYSTEM_ARRAY_PUSH(finish->checks, finish->count, &check);
    }
    return err;
}

static enum cli_exit read_thread(struct cli_finish *finish,
                                 const struct cli_args *args)
{
    struct present_thread_work work = {};
    struct store_view *view = nullptr;
    enum cli_exit code = cli_context_view(finish->context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_thread_find(finish->context, view,
                               cli_args_value(args, "thread"),
                               &finish->signer.team, &work);
    }
    if (code == CLI_DONE) {
        code = cli_context_err(finish->context, list_checks(finish, &work));
    }
    for (size_t i = 0;
         code == CLI_DONE && i < cli_args_count(args, "leave-out"); i++) {
        code = leave_out(finish, view, cli_args_value_at(args, "leave-out", i));
    }
    present_thread_work_clear(&work);
    store_view_end(view);
    return code;
}

/* Whether an answer has only numbers of checks. With marks, leaves them out. */
static bool read_numbers(struct cli_finish *finish, const char *answer,
                         bool marks)
{
    static const char gaps[] = " ,\t\r\n";

    while (*(answer += strspn(answer, gaps)) != '\0') {
        char *end = nullptr;
        const unsigned long number = strtoul(answer, &end, 10);

        if (number == 0 || number > finish->count) {
            return false;
        }
        finish->checks[number - 1].is_left_out |= marks;
        answer = end;
    }
    return true;
}

/* CLI_TRIED if the member has left out further checks. */
static enum cli_exit ask(struct cli_finish *finish)
{
    char line[ANSWER_SIZE];

    for (;;) {
        (void)fprintf(stderr,
                      "Go ahead with %zu check%s (y/n, or the numbers to leave "
                      "out)? ",
                      finish->going_count, finish->going_count == 1 ? "" : "s");
        const struct assay_bytes answer =
            assay_ascii_trim(assay_bytes_of(fgets(line, sizeof(line), stdin)));

        if (assay_ascii_is(answer, "y") || assay_ascii_is(answer, "yes")) {
            return CLI_DONE;
        }
        if (answer.len == 0 || strpbrk(line, "0123456789") == nullptr) {
            cli_note("%sNothing was saved.", feof(stdin) ? "\n" : "");
            return CLI_NO;
        }
        if (read_numbers(finish, line, false)) {
            (void)read_numbers(finish, line, true);
            (void)fputc('\n', stderr);
            return CLI_TRIED;
        }
        cli_note("Give only numbers from 1 to %zu.", finish->count);
    }
}

/* A check that is left out may change what the others take along, so they are
 * tried and shown anew. */
static enum cli_exit agree(struct cli_finish *finish, bool asks)
{
    enum cli_exit code = CLI_TRIED;

    while (code == CLI_TRIED) {
        code = cli_finish_try(finish, false);
        if (code == CLI_DONE) {
            code = cli_finish_print(
                finish, stderr, asks ? CLI_FINISH_PREVIEW : CLI_FINISH_REST);
        }
        if (code == CLI_DONE && asks && finish->going_count > 0) {
            code = ask(finish);
        }
    }
    return code;
}

static enum cli_exit tell_only(struct cli_finish *finish)
{
    struct cli_context *context = finish->context;
    enum cli_exit code = cli_finish_try(finish, context->json);

    if (code == CLI_DONE) {
        code = context->json
                   ? cli_finish_print(finish, stderr, CLI_FINISH_REST)
                   : cli_finish_print(finish, stdout, CLI_FINISH_PREVIEW);
    }
    if (code == CLI_DONE && context->json) {
        code = cli_doc_print(&(struct fmt_doc){},
                             json_incref(context->effect.found));
    } else if (code == CLI_DONE) {
        cli_note("This was a dry run. Nothing was saved.");
    }
    return code == CLI_DONE && finish->going_count == 0 ? CLI_NO : code;
}

/* Sends and tells at once what main() would afterwards, so that the link comes
 * last. */
static enum cli_exit sign(struct cli_finish *finish,
                          const struct cli_args *args)
{
    struct cli_context *context = finish->context;
    struct cli_publishing *publishing = &context->publishing;
    enum cli_exit code =
        publishing->at_s != 0
            ? cli_schedules_reach(context, args, &finish->signer.team)
            : CLI_DONE;

    if (code == CLI_DONE) {
        code = cli_signer_unlock(context, &finish->signer);
    }
    if (code == CLI_DONE) {
        code = cli_finish_sign(finish);
    }
    if (code == CLI_DONE) {
        (void)cli_finish_print(finish, stdout, CLI_FINISH_SIGNED);
        code = cli_schedules_send(context, args);
    }
    if (code == CLI_DONE && publishing->at_s != 0) {
        cli_note("Until then only your desk can read them. To cancel one, give "
                 "its id to: assay retract");
    } else if (code == CLI_DONE && publishing->released_count > 0) {
        store_ledger_close(context->ledger);
        context->ledger = nullptr;
        cli_departure_tell(context);
    }
    *publishing = (struct cli_publishing){};
    return code;
}

/* Publishing may have changed which page readers get. */
static void print_link(const struct cli_finish *finish, const char *name)
{
    const struct assay_id *team = &finish->signer.team;
    struct present_thread_work work = {};
    struct store_view *view = nullptr;

    if (cli_context_view(finish->context, STORE_NOW, &view) == CLI_DONE &&
        cli_thread_find(finish->context, view, name, team, &work) == CLI_DONE) {
        cli_thread_link_print(view, team, &work, name);
    }
    present_thread_work_clear(&work);
    store_view_end(view);
}

static enum cli_exit run(struct cli_finish *finish, const struct cli_args *args)
{
    enum cli_exit code = agree(finish, cli_confirm_asks(args));

    if (code != CLI_DONE) {
        return code;
    }
    if (finish->going_count == 0) {
        cli_report("no check of this thread can go on. Nothing was saved.");
        code = CLI_NO;
    } else {
        code = sign(finish, args);
    }
    if (code == CLI_DONE || code == CLI_NO) {
        print_link(finish, cli_args_value(args, "thread"));
    }
    return code;
}

bool cli_finish_is_named(const struct cli_args *args, const char *what)
{
    const bool has_thread = cli_args_has(args, "thread");

    if (has_thread == (args->positional_count > 0)) {
        cli_report("give either %s or --thread THREAD.", what);
        return false;
    }
    if (!has_thread && cli_args_has(args, "leave-out")) {
        cli_report("--leave-out is for a whole thread. Add --thread THREAD.");
        return false;
    }
    return true;
}

enum cli_exit cli_finish_thread(struct cli_context *context,
                                const struct cli_args *args, bool approves)
{
    struct cli_finish finish = {.context = context, .how.approves = approves};
    struct cli_text note = {.option = "note"};
    enum cli_exit code = cli_act_options(context, args);

    context->signs_as_editor = true;
    if (code == CLI_DONE) {
        code = cli_signer_choose(context, false, &finish.signer);
    }
    if (code == CLI_DONE) {
        code = read_thread(&finish, args);
    }
    if (code == CLI_DONE) {
        code = cli_input_text(args, &note);
    }
    finish.how.note = assay_bytes_of(note.value);
    if (code == CLI_DONE) {
        code = cli_args_has(args, "dry-run") ? tell_only(&finish)
                                             : run(&finish, args);
    }
    for (size_t i = 0; i < finish.count; i++) {
        cli_finish_plan_clear(&finish.checks[i].plan);
    }
    free(finish.checks);
    cli_signer_clear(&finish.signer);
    context->publishing = (struct cli_publishing){};
    return cli_input_text_end(&note, code);
}
