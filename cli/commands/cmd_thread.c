/* SPDX-License-Identifier: Apache-2.0 */
#include "../capture/open_thread.h"
#include "../query/search_options.h"
#include "../render/hits.h"
#include "../render/json.h"
#include "../render/thread.h"
#include "../render/work.h"
#include "../report.h"
#include "../thread_option.h"
#include "../write/confirm.h"
#include "../write/same_file.h"
#include "../write/session.h"
#include "present/desk/thread_json.h"
#include "present/json/annotations.h"
#include "present/json/thread.h"
#include "store/url/split.h"
#include "thread_enter.h"
#include "web/room/search.h"

/* Some 60,000 posts, and a few minutes of work in a large ledger. */
#define SENTENCES_MAX 200000

#define TIMEOUT_MAX_S 3600

static const struct cli_option options[] = {
    {"brief", NULL, "show only the marked passages", false, false},
    {"enter", NULL, "then enter checks of its sentences, as drafts", false,
     false},
    CLI_APART_OPTION,
    {"url", "URL", "the web address that a file is from", false, false},
    {"annotations", NULL, "print W3C Web Annotations", false, false},
    {"allow-private", NULL, "also open addresses in your own network", false,
     false},
    {"timeout", "SECONDS", "how long to wait for the web server", false, false},
    {0},
};

/* The desk's work on the thread. A ledger without a desk has none. */
struct working {
    struct present_desk desk;
    bool has_desk;
    struct present_thread_work work;
    const char *name;
    bool allows_private;
    char address[ASSAY_URL_MAX + 1];
};

/* Clear it in any case. An address may have led to another, which the checks
 * then have. */
static enum cli_exit find_work(struct cli_context *context,
                               struct store_view *view,
                               const struct cli_args *args,
                               const struct fmt_thread *thread,
                               struct working *working)
{
    const struct assay_id *team =
        context->session != NULL ? &context->session->signer.team : NULL;
    enum cli_exit code = cli_thread_desk(context, view, team, &working->desk);

    working->name = cli_args_positional(args, 0);
    working->allows_private = cli_args_has(args, "allow-private");
    working->has_desk = team != NULL || cli_context_desk(context) != NULL;
    if (code == CLI_DONE && working->has_desk) {
        code = cli_thread_work(context, &working->desk, working->name,
                               thread->sha256, &working->work);
    }
    if (code == CLI_DONE && working->has_desk && working->work.count == 0 &&
        thread->url.len > 0 &&
        store_url_begins(assay_bytes_of(working->name), 0)) {
        (void)snprintf(working->address, sizeof(working->address), "%.*s",
                       (int)thread->url.len, thread->url.data);
        present_thread_work_clear(&working->work);
        code = cli_thread_work(context, &working->desk, working->address, NULL,
                               &working->work);
        working->name =
            working->work.count > 0 ? working->address : working->name;
    }
    return code;
}

static void clear_work(struct working *working)
{
    present_thread_work_clear(&working->work);
    store_teams_clear(&working->desk.counted);
}

static enum cli_exit write_text(const struct cli_context *context,
                                const struct search_marks *marks,
                                const struct working *working, bool is_brief)
{
    struct cli_term term;

    cli_term_open(&term, stdout, NULL);
    const enum assay_err err = cli_thread_write(
        &term, marks, working->has_desk ? &working->desk : NULL, &working->work,
        is_brief);

    cli_term_close(&term);
    if (err != ASSAY_OK) {
        return cli_report_err("reading a claim", err, NULL);
    }
    const enum cli_exit code = cli_report_output();

    if (code != CLI_DONE || context->session != NULL) {
        return code;
    }
    if (marks->count > 0) {
        cli_note("For a claim's reasons and sources, run: assay chain CLAIM");
    }
    return working->has_desk
               ? cli_work_print(context, &working->desk, &working->work,
                                working->name, working->allows_private)
               : code;
}

static enum cli_exit write_json(const struct search_marks *marks,
                                const struct working *working)
{
    struct fmt_doc doc = {false};
    struct assay_buffer link = {};
    json_t *document = present_json_thread(&doc, marks);

    if (working->has_desk) {
        const bool has_url = working->work.has_page &&
                             cli_thread_link(marks->view, &working->desk.team,
                                             &working->work, &link);

        fmt_doc_put(&doc, document, "work",
                    present_thread_work_json(&doc, &working->desk,
                                             &working->work, marks,
                                             has_url ? assay_buffer_bytes(&link)
                                                     : ASSAY_BYTES_NONE));
    }
    assay_buffer_clear(&link);
    return cli_doc_print(&doc, document);
}

static enum cli_exit print(struct cli_context *context,
                           const struct cli_args *args,
                           const struct search_marks *marks)
{
    struct fmt_doc doc = {false};
    struct working working = {};

    if (cli_args_has(args, "annotations")) {
        return cli_doc_print(&doc, present_json_annotations(&doc, marks, NULL));
    }
    enum cli_exit code =
        find_work(context, marks->view, args, marks->thread, &working);

    if (code == CLI_DONE) {
        code = context->json ? write_json(marks, &working)
                             : write_text(context, marks, &working,
                                          cli_args_has(args, "brief"));
    }
    clear_work(&working);
    return code;
}

static enum cli_exit mark(const struct cli_search *search,
                          const struct cli_args *args,
                          const struct fmt_thread *thread)
{
    struct search_marks marks = {.view = search->view,
                                 .asker = search->asker,
                                 .filters = search->query,
                                 .thread = thread,
                                 .sentences_max = SENTENCES_MAX};
    const enum assay_err err = search_marks_find(&marks);
    enum cli_exit code = CLI_REFUSED;

    if (err == ASSAY_OK) {
        code = print(search->context, args, &marks);
    } else if (err == ASSAY_E_LIMIT) {
        cli_report(
            "the text has more than 200,000 sentences. Give a part of it.");
    } else {
        code = cli_search_report(search, err);
    }
    if (code == CLI_DONE && thread->problem != NULL) {
        cli_note("%s", thread->problem);
    }
    cli_replaced_tell(&marks.replaced);
    search_marks_clear(&marks);
    return code;
}

/* Annotations are made to be passed on, so they have no drafts, and nothing
 * that is taken down. */
static enum cli_exit mark_for_readers(struct cli_search search,
                                      const struct cli_args *args,
                                      const struct fmt_thread *thread)
{
    const struct present_room room = {.ledger = search.context->ledger,
                                      .is_static = true};
    struct present_visit visit;
    const enum assay_err err =
        present_visit_begin_on(&visit, &room, search.view);

    if (err != ASSAY_OK) {
        return cli_report_err("reading the ledger", err, NULL);
    }
    search.view = visit.view;
    search.asker = web_visit_asker(&visit);
    const enum cli_exit code = mark(&search, args, thread);

    present_visit_end(&visit);
    return code;
}

/* Clear the thread in any case. */
static enum cli_exit show(struct cli_context *context,
                          const struct cli_args *args,
                          struct fmt_thread *thread)
{
    struct cli_thread_source source = {
        .name = cli_args_positional(args, 0),
        .url = assay_bytes_of(cli_args_value(args, "url")),
        .allows_private = cli_args_has(args, "allow-private")};
    struct cli_search search = {0};
    uint64_t timeout_s = 0;

    if (!cli_args_number(args, "timeout", 1, TIMEOUT_MAX_S, &timeout_s)) {
        return CLI_USAGE;
    }
    source.timeout_s = (unsigned)timeout_s;
    enum cli_exit code = cli_search_begin(&search, context, args);

    if (code == CLI_DONE) {
        code = cli_thread_open(context, search.view, &source, thread);
    }
    if (code == CLI_DONE) {
        code = cli_search_index(&search);
    }
    if (code == CLI_DONE) {
        code = cli_args_has(args, "annotations")
                   ? mark_for_readers(search, args, thread)
                   : mark(&search, args, thread);
    }
    cli_search_end(&search);
    return code;
}

static enum cli_exit sum_up(struct cli_context *context,
                            const struct cli_args *args,
                            const struct fmt_thread *thread)
{
    struct working working = {};
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = find_work(context, view, args, thread, &working);
    }
    if (code == CLI_DONE) {
        code = cli_work_print(context, &working.desk, &working.work,
                              working.name, working.allows_private);
    }
    clear_work(&working);
    store_view_end(view);
    return code;
}

static enum cli_exit enter(struct cli_context *context,
                           const struct cli_args *args,
                           struct fmt_thread *thread)
{
    struct cli_session session = {};
    enum cli_exit code = cli_signer_choose(context, false, &session.signer);

    context->session = &session;
    if (code == CLI_DONE) {
        code = show(context, args, thread);
    }
    if (code == CLI_DONE) {
        code = cli_thread_enter(context, args, thread);
    }
    if (code == CLI_DONE) {
        code = sum_up(context, args, thread);
    }
    context->session = NULL;
    cli_signer_clear(&session.signer);
    return code;
}

/* NULL if the options fit each other. */
static const char *find_misuse(const struct cli_context *context,
                               const struct cli_args *args)
{
    const char *name = cli_args_positional(args, 0);
    const bool enters = cli_args_has(args, "enter");

    if (cli_args_has(args, "apart") &&
        (!enters || cli_thread_is_id(name) ||
         store_url_begins(assay_bytes_of(name), 0))) {
        return "--apart needs --enter and a file.";
    }
    if (enters && (context->json || cli_args_has(args, "annotations"))) {
        return "--enter doesn't go with --json or --annotations.";
    }
    if (enters && strcmp(name, "-") == 0) {
        return "--enter can't read the text from standard input. Save it as a "
               "file.";
    }
    return enters && !cli_confirm_asks(args)
               ? "--enter asks questions, so it needs a terminal. For scripts, "
                 "see: assay help claim add"
               : NULL;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *misuse = find_misuse(context, args);
    struct fmt_thread thread = {};

    if (misuse != NULL) {
        cli_report("%s", misuse);
        return CLI_USAGE;
    }
    const enum cli_exit code =
        (cli_args_has(args, "enter") ? enter : show)(context, args, &thread);

    fmt_thread_clear(&thread);
    return code;
}

const struct cli_command cli_cmd_thread = {
    .name = "thread",
    .lists_texts = true,
    .team = CLI_TEAM_HEEDED,
    .summary = "Show a thread or speech with its checks, or enter some.",
    .arguments = "FILE|URL|CAPTURE",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "Reads a thread of Hacker News, Reddit, Discourse, Mastodon or "
        "Bluesky, a chat, a transcript or captions, or any page or text (- "
        "reads standard input). Nothing is saved without --enter.\n\n"
        "[[Double brackets]] mark words that a desk has quoted from this very "
        "place. [Single brackets] mark a sentence that was checked elsewhere, "
        "word for word. Both have their verdicts below them.\n\n"
        "~Tildes~ mark a sentence that only shares words with a claim. It gets "
        "no rating, since it may say the opposite. Nor does a sentence that "
        "was checked as another speaker's.\n\nEach claim says how far your "
        "desk is with it. The counts, the next step and the link to the "
        "thread's page come last. --enter then asks for sentences, sources and "
        "verdicts, and saves them as drafts.",
    .example = "assay thread thread.txt --brief",
    .run = run,
};
