/* SPDX-License-Identifier: Apache-2.0 */
#include "work.h"

#include "../report.h"
#include "../terminal/lines.h"
#include "../thread_option.h"

/* The words of each step, and those that lead to its names. */
static const struct {
    const char *words;
    const char *between;
    enum cli_style style;
} steps[PRESENT_STEPS] = {
    [PRESENT_STEP_NOT_BEGUN] = {"not begun", "", CLI_WARN},
    [PRESENT_STEP_WRITING] = {"being written", " and ", CLI_WARN},
    [PRESENT_STEP_APPROVAL] = {"waiting for approval", " or ", CLI_WARN},
    [PRESENT_STEP_READY] = {"waiting to be published", "", CLI_WARN},
    [PRESENT_STEP_SCHEDULED] = {"scheduled", "", CLI_WARN},
    [PRESENT_STEP_PUBLISHED] = {"published", "", CLI_GOOD},
    [PRESENT_STEP_ELSEWHERE] = {"rated by another desk", "", CLI_PLAIN},
    [PRESENT_STEP_WITHDRAWN] = {"retracted or taken down", "", CLI_PLAIN},
};

void cli_work_put(struct cli_term *term,
                  const struct present_progress *progress)
{
    const enum cli_style style = steps[progress->step].style;

    cli_put(term, style,
            progress->is_change ? "published, with a change " : "");
    cli_put(term, style, steps[progress->step].words);
    for (size_t i = 0; i < progress->name_count; i++) {
        cli_put(term, style, i == 0 ? " by " : steps[progress->step].between);
        cli_put_text(term, style, progress->names[i], CLI_LINE);
    }
    if (progress->step == PRESENT_STEP_SCHEDULED) {
        cli_put(term, style, " for ");
        cli_put_time(term, style, progress->at_s);
    }
}

static void write_counts(struct cli_term *term,
                         const struct present_thread_work *work)
{
    const char *before = ": ";

    if (work->count == 0) {
        cli_put(term, CLI_BOLD, "No claim quotes this text");
    } else {
        cli_putf(term, CLI_BOLD, "%zu claim%s from this text", work->count,
                 work->count == 1 ? "" : "s");
    }
    for (size_t i = 0; i < PRESENT_STEPS; i++) {
        if (work->counts[i] > 0) {
            cli_putf(term, CLI_PLAIN, "%s%zu %s", before, work->counts[i],
                     steps[i].words);
            before = ", ";
        }
    }
    cli_put(term, CLI_PLAIN, ".");
    cli_end(term);
}

struct suggesting {
    struct cli_term *term;
    const struct cli_context *context;
    const char *name;
};

/* The command has its words before and after the thread's name. */
static void suggest(const struct suggesting *suggesting, const char *purpose,
                    const char *const words[2])
{
    const struct cli_context *context = suggesting->context;
    struct assay_buffer command = {};

    cli_shell_begin(&command, context->ledger_option);
    cli_shell_add(&command, " --team ", assay_bytes_of(context->team_option));
    cli_shell_add(&command, words[0], assay_bytes_of(suggesting->name));
    assay_buffer_add(&command, assay_bytes_of(words[1]));
    cli_unwrap(suggesting->term);
    cli_put(suggesting->term, CLI_PLAIN, purpose);
    cli_put_text(suggesting->term, CLI_PLAIN, assay_buffer_bytes(&command),
                 CLI_LINE);
    cli_end(suggesting->term);
    assay_buffer_clear(&command);
}

static void write_next(const struct suggesting *suggesting, bool allows_private,
                       const struct present_thread_work *work)
{
    const size_t *counts = work->counts;

    if (work->count == 0 ||
        counts[PRESENT_STEP_NOT_BEGUN] + counts[PRESENT_STEP_WRITING] > 0) {
        suggest(suggesting, "To enter checks: ",
                (const char *const[]){
                    " thread ",
                    allows_private ? " --enter --allow-private" : " --enter"});
    }
    if (counts[PRESENT_STEP_APPROVAL] > 0) {
        suggest(suggesting, "To approve, an editor runs: ",
                (const char *const[]){" endorse --thread ", ""});
    }
    if (counts[PRESENT_STEP_READY] > 0) {
        suggest(suggesting, "To publish: ",
                (const char *const[]){" publish --thread ", ""});
    }
}

enum cli_exit cli_work_print(const struct cli_context *context,
                             const struct present_desk *desk,
                             const struct present_thread_work *work,
                             const char *name, bool allows_private)
{
    char id[ASSAY_ID_TEXT_MAX] = "FILE";
    struct cli_term term;

    if (work->has_page) {
        assay_id_format(ASSAY_ID_CAPTURE, work->page.hash, id);
    }
    name = strcmp(name, "-") == 0 ? id : name;
    cli_term_open(&term, stdout, nullptr);
    write_counts(&term, work);
    write_next(&(struct suggesting){&term, context, name}, allows_private,
               work);
    cli_term_close(&term);
    cli_thread_link_print(desk->view, &desk->team, work, name);
    return cli_report_output();
}
