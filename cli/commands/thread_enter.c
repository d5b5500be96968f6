/* SPDX-License-Identifier: Apache-2.0 */
#include "thread_enter.h"

#include "../interrupt.h"
#include "../report.h"
#include "../thread_option.h"
#include "../values.h"
#include "../write/confirm.h"
#include "../write/editor.h"
#include "../write/saved_copy.h"
#include "../write/session.h"
#include "protocol/kinds/ratings.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"
#include "table.h"
#include "thread_pick.h"

#include <stdlib.h>
#include <strings.h>
#include <time.h>
#include <unistd.h>

struct entering {
    struct cli_context *context;
    const struct cli_args *args;
    const struct fmt_thread *thread;
    char claim[ASSAY_ID_TEXT_MAX];
};

/* An empty value is left out; NULL stands for a flag. */
static void add(struct cli_args *args, const char *name, const char *value)
{
    if (value == nullptr || value[0] != '\0') {
        args->names[args->option_count] = name;
        args->values[args->option_count++] = value;
    }
}

static void pass_on(const struct entering *entering, const char *name,
                    struct cli_args *args)
{
    if (cli_args_has(entering->args, name)) {
        add(args, name, cli_args_value(entering->args, name));
    }
}

static enum cli_exit run(const struct entering *entering, const char *noun,
                         struct cli_args args)
{
    const struct cli_command *command = cli_commands_find(noun, "add");
    struct cli_context *context = entering->context;
    struct cli_values values = {};
    enum cli_exit code = cli_values_convert(&values, command, &args);

    context->now_s = (uint64_t)time(nullptr);
    if (code == CLI_DONE) {
        code = cli_confirm_run(context, command, &args);
    }
    context->publishing = (struct cli_publishing){};
    cli_values_clear(&values);
    cli_interrupt_finish();
    cli_interrupt_release();
    return code;
}

static bool has_copy(struct cli_context *context, const char *url)
{
    struct store_view *view = nullptr;
    struct assay_id id;
    const bool has =
        cli_context_view(context, STORE_NOW, &view) == CLI_DONE &&
        cli_saved_copy_find(context->ledger, view, &context->session->signer,
                            assay_bytes_of(url), &id);

    store_view_end(view);
    return has;
}

/* Runs a command that quotes a file, a capture or an address. A page is fetched
 * only if the desk has no copy, so that its checks share one. */
static enum cli_exit run_at(const struct entering *entering, const char *noun,
                            struct cli_args args, const char *where)
{
    enum cli_exit code = CLI_REFUSED;
    bool fetches = true;

    if (!store_url_begins(assay_bytes_of(where), 0)) {
        add(&args, "capture", where);
        return run(entering, noun, args);
    }
    add(&args, "url", where);
    if (cli_args_has(&args, "quote") && has_copy(entering->context, where)) {
        code = run(entering, noun, args);
        fetches = false;
    }
    if (code == CLI_REFUSED && !fetches) {
        (void)cli_confirm_choose("Fetch the page again", &fetches);
    }
    add(&args, "save", nullptr);
    pass_on(entering, "allow-private", &args);
    return fetches ? run(entering, noun, args) : code;
}

/* A chat's sender is never offered, nor somebody who only forwards the words.
 */
static void ask_speaker(const struct entering *entering,
                        const struct fmt_post *post,
                        struct cli_answer *speaker_out)
{
    const bool has_author = post->author.len > 0 &&
                            !entering->thread->is_chat &&
                            !post->origin.is_forwarded;

    if (!cli_answer_read(has_author ? "Who said it (Enter for that name)"
                                    : "Who said it (Enter to name nobody)",
                         speaker_out) &&
        has_author) {
        (void)snprintf(speaker_out->text, sizeof(speaker_out->text), "%.*s",
                       (int)post->author.len, post->author.data);
    }
}

static enum cli_exit enter_claim(struct entering *entering,
                                 const struct cli_pick *pick)
{
    const struct assay_bytes words =
        assay_ascii_slice(pick->post->text, pick->range.begin, pick->range.end);
    char *quote = strndup((const char *)words.data, words.len);
    struct cli_answer speaker;
    struct cli_answer text;
    struct cli_args args = {};
    enum cli_exit code = CLI_NO;

    if (quote == nullptr) {
        return cli_report_err("memory", ASSAY_E_NOMEM, nullptr);
    }
    for (char *at = quote; (at = strchr(at, '\n')) != nullptr;) {
        *at = ' ';
    }
    ask_speaker(entering, pick->post, &speaker);
    const bool is_reworded =
        cli_answer_read("The claim (Enter for these words)", &text);

    add(&args, "text", is_reworded ? text.text : quote);
    add(&args, "quote", quote);
    add(&args, "speaker", speaker.text);
    pass_on(entering, "url", &args);
    pass_on(entering, "apart", &args);
    if (!cli_answers_are_over()) {
        code = run_at(entering, "claim", args,
                      cli_args_positional(entering->args, 0));
    }
    free(quote);
    return code;
}

/* The first letter of a stance is enough. NULL if none is given. */
static const char *ask_stance()
{
    static const char *const stances[] = {"supports", "refutes", "context"};
    struct cli_answer answer;

    while (
        cli_answer_read("Its stance (supports, refutes or context)", &answer)) {
        for (size_t i = 0; i < sizeof(stances) / sizeof(stances[0]); i++) {
            if (strncasecmp(stances[i], answer.text, strlen(answer.text)) ==
                0) {
                return stances[i];
            }
        }
        cli_note("Type s, r or c, or press Enter to leave the source out.");
    }
    return nullptr;
}

static void enter_source(const struct entering *entering, const char *where)
{
    struct cli_answer title = {};
    struct cli_answer quote;

    if (!store_url_begins(assay_bytes_of(where), 0)) {
        if (!cli_thread_is_id(where) && access(where, R_OK) != 0) {
            cli_note("There is no such file. An address begins with https://.");
            return;
        }
        (void)cli_answer_read("Its title, for readers", &title);
    }
    const char *stance = ask_stance();
    bool goes_on = stance != nullptr;

    if (goes_on) {
        (void)cli_answer_read("The words that matter (Enter to quote none)",
                              &quote);
    }
    while (goes_on && !cli_answers_are_over()) {
        struct cli_args args = {.positionals = {entering->claim},
                                .positional_count = 1};

        add(&args, "stance", stance);
        add(&args, "title", title.text);
        add(&args, "quote", quote.text);
        const enum cli_exit code = run_at(entering, "source", args, where);

        cli_note(code == CLI_DONE ? "The source is saved as a draft."
                                  : "The source was not added.");
        goes_on = code == CLI_REFUSED && quote.text[0] != '\0' &&
                  cli_answer_read("Other words (Enter to leave the source out)",
                                  &quote);
    }
}

/* Takes "Mostly false", too. False if none is given. */
static bool ask_rating(struct cli_answer *rating_out)
{
    while (cli_answer_read("The rating (Enter to leave it for later)",
                           rating_out)) {
        for (char *at = rating_out->text; *at != '\0'; at++) {
            *at = (char)(*at == ' ' ? '-' : assay_ascii_lower(*at));
        }
        if (assay_rating_by_name(assay_bytes_of(rating_out->text)) != 0) {
            return true;
        }
        cli_note("The ratings are " ASSAY_RATING_NAMES ".");
    }
    return false;
}

static void enter_verdict(const struct entering *entering)
{
    struct cli_answer rating;
    struct cli_answer reasons;

    while (
        ask_rating(&rating) &&
        (cli_answer_read("The reasons (Enter to open an editor)", &reasons) ||
         !cli_answers_are_over())) {
        struct cli_args args = {.positionals = {entering->claim},
                                .positional_count = 1};

        add(&args, "rating", rating.text);
        add(&args, "rationale", reasons.text);
        if (run(entering, "verdict", args) == CLI_DONE) {
            cli_note("The verdict is saved as a draft.");
            return;
        }
        cli_editor_keep(reasons.text);
        cli_note("The verdict was not added.");
    }
}

static void enter_check(struct entering *entering, const struct cli_pick *pick)
{
    const struct assay_id *claim = &pick->claim;
    struct cli_answer where;

    if (!pick->has_claim) {
        if (enter_claim(entering, pick) != CLI_DONE) {
            cli_note("The claim was not added.");
            return;
        }
        cli_note("The claim is saved as a draft.");
        claim = &entering->context->session->last;
    }
    assay_id_format(ASSAY_ID_CLAIM, claim->hash, entering->claim);
    while (cli_answer_read("A source's address or file (Enter for no more)",
                           &where)) {
        enter_source(entering, where.text);
    }
    enter_verdict(entering);
}

enum cli_exit cli_thread_enter(struct cli_context *context,
                               const struct cli_args *args,
                               const struct fmt_thread *thread)
{
    struct entering entering = {
        .context = context, .args = args, .thread = thread};
    struct cli_signer *signer = &context->session->signer;
    struct cli_pick pick;
    enum cli_exit code = cli_signer_unlock(context, signer);

    signer->does_team_hold = true;
    if (code == CLI_DONE) {
        cli_note("Each claim, source and verdict is saved at once, as a draft, "
                 "and stays if you press Ctrl-C. A page that is fetched from "
                 "an address will go out whole. Of a local file, readers will "
                 "get only the quoted words.");
    }
    while (code == CLI_DONE &&
           (code = cli_thread_pick(context, &signer->team, thread, &pick)) ==
               CLI_DONE) {
        enter_check(&entering, &pick);
    }
    (void)fputc('\n', stderr);
    return code == CLI_NO ? CLI_DONE : code;
}
