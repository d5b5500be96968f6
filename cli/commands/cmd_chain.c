/* SPDX-License-Identifier: Apache-2.0 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "../context.h"
#include "../query/resolve.h"
#include "../query/search_options.h"
#include "../render/brief.h"
#include "../render/chain_words.h"
#include "../render/delivery.h"
#include "../render/hits.h"
#include "../render/render_dot.h"
#include "../render/render_tree.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "../verify/undecided.h"
#include "../verify/verify_proof.h"
#include "../write/covers.h"
#include "../write/input.h"
#include "../write/schedules.h"
#include "formats/text/display.h"
#include "present/json/chain.h"
#include "store/chain/chain.h"
#include "store/fact_check/state.h"
#include "store/presented/markup.h"
#include "store/presented/presenting.h"
#include "workflow/capture/pdf_text.h"

/* Entries of a list that one page may have: memory stays bounded. */
#define PAGE_MAX 1000

/* The most that a walk gives. The short chain reports problems in all. */
#define BRIEF_PAGE_MAX 4096

enum form { FORM_FULL, FORM_BRIEF, FORM_JSON, FORM_DOT };

struct request {
    struct cli_context *context;
    const struct cli_args *args;
    enum form form;
    struct cli_found found;
};

/* The pages to begin with: malloc'ed, one for each --after. */
static enum cli_exit take_after(const struct cli_args *args,
                                struct store_check_options *options,
                                uint64_t **after_out)
{
    size_t count = cli_args_count(args, "after");
    uint64_t *after = calloc(count + 1, sizeof(*after));

    if (after == NULL) {
        return cli_report_err("memory", ASSAY_E_NOMEM, NULL);
    }
    for (size_t i = 0; i < count; i++) {
        const struct cli_args one = {
            .names = {"after"},
            .values = {cli_args_value_at(args, "after", i)},
            .option_count = 1};

        if (!cli_args_number(&one, "after", 0, INT64_MAX, &after[i])) {
            free(after);
            return CLI_USAGE;
        }
    }
    options->after = after;
    options->after_count = count;
    *after_out = after;
    return CLI_DONE;
}

static enum assay_err write_json(const struct request *request,
                                 const struct store_chain *chain)
{
    struct fmt_doc doc = {false};
    json_t *document = present_chain_json(&doc, chain->check);

    /* Scripts compare the chains of several newsrooms. */
    if (request->context->team_option == NULL) {
        fmt_doc_put(&doc, document, "lead", json_null());
    }
    fmt_doc_put(&doc, document, "found", cli_found_json(&doc, &request->found));
    return fmt_doc_write(&doc, document, stdout);
}

static enum assay_err write_brief(const struct cli_context *context,
                                  const struct store_chain *chain)
{
    struct assay_buffer program = {0};
    struct cli_term term;

    cli_shell_begin(&program, context->ledger_option);
    enum assay_err err = assay_buffer_err(&program);

    if (err == ASSAY_OK) {
        cli_term_open(&term, stdout, NULL);
        err = cli_brief_write(&term, chain, assay_buffer_bytes(&program));
        cli_term_close(&term);
    }
    assay_buffer_clear(&program);
    return err == ASSAY_OK && ferror(stdout) != 0 ? ASSAY_E_IO : err;
}

/* NULL if the user has named the check as it is now. */
static const char *warning_of(const struct cli_found *found,
                              const struct store_chain *whole)
{
    const char *earlier =
        store_item_is_withdrawn(&whole->item)
            ? "You named an earlier version. Its team has WITHDRAWN the newest "
              "wording."
            : "You named an earlier version. This is the check as it is now.";

    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *claim = store_chain_at(whole, at);

        for (size_t i = 0; i < claim->verdict_count; i++) {
            if (assay_id_equal(&claim->verdicts[i].item.id, &found->named) &&
                !claim->verdicts[i].item.is_overtaken) {
                return cli_verdict_is_past(&claim->verdicts[i]) ? earlier
                                                                : NULL;
            }
        }
    }
    for (size_t i = 0; i < whole->joined_count; i++) {
        if (assay_id_equal(&whole->joined[i].item.id, &found->id)) {
            return whole->joined[i].is_replaced &&
                           !whole->joined[i].is_set_aside
                       ? earlier
                       : "You named another wording. This is the check as it "
                         "is now.";
        }
    }
    return NULL;
}

static enum assay_err render(const struct request *request,
                             const struct store_chain *chain)
{
    const struct cli_tree_options tree = {
        .look = cli_look_of(stdout),
        .warning = warning_of(&request->found, chain)};

    switch (request->form) {
    case FORM_JSON:
        return write_json(request, chain);
    case FORM_DOT:
        return cli_render_dot(chain, stdout);
    case FORM_BRIEF:
        return write_brief(request->context, chain);
    case FORM_FULL:
        break;
    }
    return cli_render_tree(chain, stdout, &tree);
}

/* A list below a record goes on where that record is shown. */
static enum cli_exit say_unknown(uint64_t after)
{
    cli_report("--after %" PRIu64
               " does not belong to a list shown here. Use the numbers that "
               "the last page gave, all of them.",
               after);
    return CLI_USAGE;
}

/* The claim that is meant is one that is here now, whatever time is asked
 * about: so a claim that came later is told from one that never did. */
static enum cli_exit find_claim(struct request *request, const char *text,
                                struct store_row *row_out)
{
    struct store_view *now = NULL;
    enum assay_err err = ASSAY_OK;
    enum cli_exit code = cli_context_view(request->context, STORE_NOW, &now);

    if (code == CLI_DONE) {
        code = cli_resolve_found(request->context, now, text, &request->found);
    }
    if (code == CLI_DONE) {
        err = store_view_by_id(now, &request->found.id, row_out);
    }
    if (code == CLI_DONE && err == ASSAY_OK) {
        /* The short chain begins with the claim. */
        cli_found_tell(&request->found,
                       request->form == FORM_BRIEF ? NULL : &row_out->record);
    }
    store_view_end(now);
    return err == ASSAY_OK ? code : cli_report_err(text, err, NULL);
}

static enum cli_exit say_not_yet(const struct store_view *view,
                                 const char *text, uint64_t received_s)
{
    char asked[FMT_TIME_MAX];
    char received[FMT_TIME_MAX];

    fmt_time_words(store_view_as_of(view), asked);
    fmt_time_words(received_s, received);
    cli_report("this ledger did not have %s on %s yet. It received it on %s.",
               text, asked, received);
    return CLI_NO;
}

static void write_original(struct store_view *view,
                           const struct store_chain *chain,
                           struct store_check_options options)
{
    const struct search_asker asker = {.desk = options.desk,
                                       .own_teams = options.own_teams,
                                       .own_team_count =
                                           options.own_team_count};
    struct store_check *original = NULL;
    struct cli_term term;

    if (search_original_find(view, &asker, chain->check, &original) ==
            ASSAY_OK &&
        original != NULL) {
        cli_term_open(&term, stdout, NULL);
        cli_gap_line(&term);
        cli_original_write(&term, store_presenting_chain(original));
        cli_term_close(&term);
    }
    store_check_free(original);
}

static void tell_takedowns_of(const struct cli_context *context,
                              struct store_view *view,
                              const struct store_chain *chain)
{
    cli_cover_tell_takedown(context, view, &chain->item.id);
    if (store_cover_of(view, NULL, &chain->item.id).is_taken_down) {
        return;
    }
    for (size_t i = 0; i < chain->traced_count; i++) {
        cli_cover_tell_takedown(context, view, &chain->traced[i]->item.id);
    }
    for (size_t i = 0; i < chain->verdict_count; i++) {
        cli_cover_tell_takedown(context, view, &chain->verdicts[i].item.id);
    }
    for (size_t i = 0; i < chain->source_count; i++) {
        cli_cover_tell_takedown(context, view, &chain->sources[i].item.id);
    }
}

static void tell_takedowns(const struct cli_context *context,
                           struct store_view *view,
                           const struct store_chain *whole)
{
    tell_takedowns_of(context, view, whole);
    if (store_cover_of(view, NULL, &whole->item.id).is_taken_down) {
        return;
    }
    for (size_t i = 0; i < whole->joined_count; i++) {
        tell_takedowns_of(context, view, &whole->joined[i]);
    }
    for (size_t i = 0; i < whole->part_count; i++) {
        tell_takedowns_of(context, view, whole->parts[i]);
    }
}

/* The full chain may go into a file for others, so there it is a note. */
static enum cli_exit tell_delivery(const struct request *request,
                                   struct store_view *view,
                                   const struct store_teams *own,
                                   const struct assay_id *claim)
{
    struct cli_context *context = request->context;
    const struct assay_id *chosen = cli_context_desk(context);
    const bool is_brief = request->form == FORM_BRIEF;
    struct store_delivery_question question = {
        .ledger = context->ledger, .view = view, .now_s = context->now_s};
    struct cli_term term;
    enum cli_exit code = CLI_DONE;

    (void)fflush(stdout);
    cli_term_open(&term, is_brief ? stdout : stderr, NULL);
    for (size_t i = 0; code == CLI_DONE && i < own->count; i++) {
        question.desk = &own->ids[i];
        if (chosen == NULL || assay_id_equal(chosen, question.desk)) {
            code = cli_context_err(
                context, cli_delivery_write(&term, &question, claim, is_brief));
        }
    }
    cli_term_close(&term);
    return code;
}

/* Texts show a check as it is now, from any of its wordings. In JSON, the
 * members are about the claim that was named. */
static enum assay_err find_chain(const struct request *request,
                                 struct store_view *view,
                                 struct store_check_options *options,
                                 struct store_chain **chain_out)
{
    const struct store_viewer members = {.view = view,
                                         .desk = options->desk,
                                         .teams = options->own_teams,
                                         .team_count = options->own_team_count,
                                         .ledger = request->context->ledger};
    struct store_check *check = NULL;

    options->follows_wordings = request->form != FORM_JSON;
    const enum assay_err err =
        store_check_read(&members, &request->found.id, options, &check);

    *chain_out = err == ASSAY_OK ? store_presenting_chain(check) : NULL;
    return err;
}

static enum cli_exit walk(const struct request *request,
                          struct store_view *view,
                          const struct store_teams *own,
                          struct store_check_options *options)
{
    struct cli_context *context = request->context;
    struct store_chain *chain = NULL;
    struct store_teams counted = {NULL, 0};
    enum assay_err err;
    enum cli_exit code = cli_context_counted_for(context, view, own, &counted);

    if (code != CLI_DONE) {
        return code;
    }
    options->own_teams = counted.ids;
    options->own_team_count = counted.count;
    options->desk = cli_context_desk(context);
    err = find_chain(request, view, options, &chain);
    if (err == ASSAY_OK && chain->after_unknown != 0) {
        code = say_unknown(chain->after_unknown);
    } else if (err == ASSAY_OK) {
        capture_pdf_check_quotes(context->ledger, chain->check);
        store_check_find_all_markup(view, chain->check);
        err = render(request, chain);
        cli_undecided_warn_of(view, chain);
    }
    if (err == ASSAY_OK && code == CLI_DONE &&
        (request->form == FORM_FULL || request->form == FORM_BRIEF)) {
        if (store_view_as_of(view) == STORE_NOW) {
            code = tell_delivery(request, view, own, &chain->item.id);
        }
        write_original(view, chain, *options);
        tell_takedowns(context, view, chain);
        cli_schedules_tell_of_check(view, own, &chain->item.id);
    }
    store_chain_free(chain);
    store_teams_clear(&counted);
    return err == ASSAY_OK
               ? code
               : cli_report_err(cli_args_positional(request->args, 0), err,
                                NULL);
}

static enum cli_exit show(struct request *request, uint64_t as_of_s,
                          struct store_check_options *options)
{
    const char *text = cli_args_positional(request->args, 0);
    struct store_view *view = NULL;
    struct store_teams own = {NULL, 0};
    struct store_row row;
    enum cli_exit code = find_claim(request, text, &row);

    if (code == CLI_DONE) {
        code = cli_context_view(request->context, as_of_s, &view);
    }
    if (code == CLI_DONE && row.lsn > store_view_last_lsn(view)) {
        code = say_not_yet(view, text, row.received_s);
    }
    if (code == CLI_DONE) {
        code =
            cli_context_own_teams(request->context, view, &own.ids, &own.count);
    }
    if (code == CLI_DONE) {
        code = walk(request, view, &own, options);
    }
    store_teams_clear(&own);
    store_view_end(view);
    return code;
}

static enum cli_exit run_in_ledger(struct request *request)
{
    const struct cli_args *args = request->args;
    struct store_check_options options = {.verify_signatures = true,
                                          .check_captures = true,
                                          .finds_witnesses = true};
    const char *as_of = cli_args_value(args, "as-of");
    uint64_t as_of_s = STORE_NOW;
    uint64_t limit = 0;
    uint64_t *after = NULL;
    enum cli_exit code = CLI_DONE;

    if (as_of != NULL) {
        code = cli_input_time(as_of, &as_of_s);
    }
    if (code == CLI_DONE &&
        !cli_args_number(args, "limit", 0, PAGE_MAX, &limit)) {
        code = CLI_USAGE;
    }
    if (code == CLI_DONE) {
        code = take_after(args, &options, &after);
    }
    options.page_max =
        request->form == FORM_BRIEF ? BRIEF_PAGE_MAX : (uint32_t)limit;
    if (code == CLI_DONE) {
        code = show(request, as_of_s, &options);
    }
    free(after);
    return code;
}

static bool needs_ledger(const struct cli_args *args)
{
    return cli_args_has(args, "dot") || cli_args_has(args, "as-of") ||
           cli_args_has(args, "limit") || cli_args_has(args, "after");
}

/* The short chain has no pages, and no room for a second opinion. */
static enum cli_exit choose_form(struct request *request)
{
    const struct cli_args *args = request->args;
    const bool is_json = request->context->json;
    const bool is_dot = cli_args_has(args, "dot");
    const bool needs_full =
        cli_args_has(args, "full") || cli_args_has(args, "limit") ||
        cli_args_has(args, "after") || cli_args_has(args, "ask");

    if (is_json && is_dot) {
        cli_report("--json and --dot cannot be used together.");
        return CLI_USAGE;
    }
    if (cli_args_has(args, "brief") && (is_json || is_dot || needs_full)) {
        cli_report(
            "--brief cannot be used with --full, --json, --dot, --limit, "
            "--after or --ask.");
        return CLI_USAGE;
    }
    if (is_json || is_dot) {
        request->form = is_json ? FORM_JSON : FORM_DOT;
    } else if (cli_args_has(args, "brief") ||
               (!needs_full && cli_is_terminal(stdout))) {
        request->form = FORM_BRIEF;
    }
    return CLI_DONE;
}

static enum cli_exit run_named(struct cli_context *context,
                               const struct cli_args *args)
{
    const char *text = cli_args_positional(args, 0);
    struct request request = {.context = context, .args = args};
    struct fmt_claim_page page;
    const enum cli_exit code = choose_form(&request);

    if (code != CLI_DONE) {
        return code;
    }
    if (!needs_ledger(args) &&
        fmt_claim_page_read(assay_bytes_of(text), &page)) {
        return cli_verify_page(&page, args, context->json,
                               request.form == FORM_BRIEF);
    }
    if (cli_args_has(args, "ask")) {
        cli_report("--ask needs the address of a claim's page, and none of "
                   "--dot, --as-of, --limit and --after.");
        return CLI_USAGE;
    }
    return run_in_ledger(&request);
}

/* Words without quotation marks come as several arguments. */
static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct cli_search search = {0};
    struct cli_args joined = *args;
    enum cli_exit code = cli_search_words(&search, args);

    assay_buffer_add_byte(&search.words, 0);
    if (code == CLI_DONE && search.words.has_failed) {
        code = cli_report_err("the words", ASSAY_E_NOMEM, NULL);
    }
    if (code == CLI_DONE) {
        joined.positionals[0] = (const char *)search.words.data;
        joined.positional_count = 1;
        code = run_named(context, &joined);
    }
    cli_search_end(&search);
    return code;
}

static const struct cli_option options[] = {
    {"brief", NULL, "show the short chain (the default on a terminal)", false,
     false},
    {"full", NULL, "show all reasons and records (the default in a pipe)",
     false, false},
    {"dot", NULL, "print a graph for Graphviz instead of the tree", false,
     false},
    {"as-of", "TIME", "show what this ledger had at that time", false, false},
    {"limit", "N", "entries per list on a page (default: 50)", false, false},
    {"after", "N", "show the rest of a list, from this number on", false, true},
    {"ask", NULL, "with a room's page: ask other rooms for a second opinion",
     false, false},
    {"allow-private", NULL, "also ask rooms in your own network", false, false},
    {0},
};

const struct cli_command cli_cmd_chain = {
    .name = "chain",
    .team = CLI_TEAM_HEEDED,
    .summary = "Show a claim with its verdicts, sources and objections.",
    .arguments = "CLAIM...",
    .positional_min = 1,
    .positional_max = CLI_ARGS_MAX,
    .options = options,
    .details =
        "The short chain has the claim, each desk's finding, the tree of "
        "sources with their quotes, and what is not in order. The full chain "
        "adds where "
        "the claim was said, the reasons and sign-offs, and each record. "
        "Both check every signature, and every quote but those of "
        "parts. Once you have corrected or removed a check, both say which "
        "other desks have that.\n\n" CLI_RESOLVE_HELP
        "\n\nFor a claim's page at any room, you need no ledger. The "
        "proof is fetched and checked; in full and with --json, it is shown as "
        "by "
        "assay verify. With --dot, --as-of, --limit or --after, the command "
        "reads your own ledger instead.\n\nIn the full chain, long lists are "
        "cut. The last "
        "line of such a list gives a number for --after, which shows "
        "the rest. For several lists, give --after several times.",
    .example = "assay chain claim1qxy...",
    .run = run,
};
