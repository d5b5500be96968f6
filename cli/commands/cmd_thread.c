/* SPDX-License-Identifier: Apache-2.0 */
#include "../capture/open_thread.h"
#include "../query/search_options.h"
#include "../render/hits.h"
#include "../render/json.h"
#include "../render/thread.h"
#include "../report.h"
#include "present/json/annotations.h"
#include "present/json/thread.h"
#include "web/room/search.h"

/* Some 60,000 posts, and a few minutes of work in a large ledger. */
#define SENTENCES_MAX 200000

#define TIMEOUT_MAX_S 3600

static const struct cli_option options[] = {
    {"brief", NULL, "show only the marked passages", false, false},
    {"url", "URL", "the web address that a file is from", false, false},
    {"annotations", NULL, "print W3C Web Annotations", false, false},
    {"allow-private", NULL, "also open addresses in your own network", false,
     false},
    {"timeout", "SECONDS", "how long to wait for the web server", false, false},
    {0},
};

static enum cli_exit write_text(const struct search_marks *marks, bool is_brief)
{
    struct cli_term term;

    cli_term_open(&term, stdout, NULL);
    const enum assay_err err = cli_thread_write(&term, marks, is_brief);

    cli_term_close(&term);
    if (err != ASSAY_OK) {
        return cli_report_err("reading a claim", err, NULL);
    }
    const enum cli_exit code = cli_report_output();

    if (marks->count > 0) {
        cli_note("For a claim's reasons and sources, run: assay chain CLAIM");
    }
    return code;
}

static enum cli_exit print(const struct cli_context *context,
                           const struct cli_args *args,
                           const struct search_marks *marks)
{
    struct fmt_doc doc = {false};

    if (cli_args_has(args, "annotations")) {
        return cli_doc_print(&doc, present_json_annotations(&doc, marks, NULL));
    }
    if (context->json) {
        return cli_doc_print(&doc, present_json_thread(&doc, marks));
    }
    return write_text(marks, cli_args_has(args, "brief"));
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

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct cli_thread_source source = {
        .name = cli_args_positional(args, 0),
        .url = assay_bytes_of(cli_args_value(args, "url")),
        .allows_private = cli_args_has(args, "allow-private")};
    struct cli_search search = {0};
    struct fmt_thread thread = {0};
    uint64_t timeout_s = 0;

    if (!cli_args_number(args, "timeout", 1, TIMEOUT_MAX_S, &timeout_s)) {
        return CLI_USAGE;
    }
    source.timeout_s = (unsigned)timeout_s;
    enum cli_exit code = cli_search_begin(&search, context, args);

    if (code == CLI_DONE) {
        code = cli_thread_open(context, search.view, &source, &thread);
    }
    if (code == CLI_DONE) {
        code = cli_search_index(&search);
    }
    if (code == CLI_DONE) {
        code = cli_args_has(args, "annotations")
                   ? mark_for_readers(search, args, &thread)
                   : mark(&search, args, &thread);
    }
    fmt_thread_clear(&thread);
    cli_search_end(&search);
    return code;
}

const struct cli_command cli_cmd_thread = {
    .name = "thread",
    .lists_texts = true,
    .team = CLI_TEAM_HEEDED,
    .summary = "Show a thread or speech with its checked sentences.",
    .arguments = "FILE|URL|CAPTURE",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "Reads a thread of Hacker News, Reddit, Discourse, Mastodon or "
        "Bluesky, a chat, a transcript or captions, or any page or text (- "
        "reads standard input). Nothing is saved.\n\n"
        "[[Double brackets]] mark words that a desk has quoted from this very "
        "place. [Single brackets] mark a sentence that was checked elsewhere, "
        "word for word. Both have their verdicts below them.\n\n"
        "~Tildes~ mark a sentence that only shares words with a claim. It gets "
        "no rating, since it may say the opposite. Nor does a sentence that "
        "was checked as another speaker's.",
    .example = "assay thread thread.txt --brief",
    .run = run,
};
