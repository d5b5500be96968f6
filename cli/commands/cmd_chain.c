/* SPDX-License-Identifier: Apache-2.0 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "../chain/chain.h"
#include "../chain/dot.h"
#include "../chain/since.h"
#include "../context.h"
#include "../query/resolve.h"
#include "../query/search_options.h"
#include "../render/chain_words.h"
#include "../render/delivery.h"
#include "../render/hits.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "../verify/undecided.h"
#include "../verify/verify_proof.h"
#include "../write/covers.h"
#include "../write/input.h"
#include "../write/schedules.h"
#include "formats/text/display.h"
#include "present/json/chain.h"
#include "store/chain/wordings.h"
#include "store/presented/markup.h"
#include "workflow/capture/pdf_text.h"

/* Entries of a list that one page may have: memory stays bounded. */
#define PAGE_MAX 1000

/* The most that a walk gives. The short chain reports problems in all. */
#define BRIEF_PAGE_MAX 4096

enum form { FORM_FULL, FORM_BRIEF, FORM_JSON, FORM_DOT, FORM_SINCE };

struct request {
    struct cli_context *context;
    const struct cli_args *args;
    enum form form;
    struct cli_found found;
    struct cli_since since;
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
                                 const struct store_check *check)
{
    struct fmt_doc doc = {false};
    json_t *document = present_chain_json(&doc, check);

    /* Scripts compare the chains of several newsrooms. */
    if (request->context->team_option == NULL) {
        fmt_doc_put(&doc, document, "lead", json_null());
    }
    fmt_doc_put(&doc, document, "found", cli_found_json(&doc, &request->found));
    return fmt_doc_write(&doc, document, stdout);
}

/* NULL if the user has named the check as it is now. */
static const char *warning_of(const struct cli_found *found,
                              const struct store_check *check)
{
    const struct store_verdict *named = store_check_find(check, &found->named);
    const char *earlier =
        store_item_is_withdrawn(check->item)
            ? "You named an earlier version. Its team has WITHDRAWN the newest "
              "wording."
            : "You named an earlier version. This is the check as it is now.";

    if (named != NULL && !named->item.is_overtaken) {
        return named->is_past ? earlier : NULL;
    }
    for (size_t i = 1; i < check->statement_count; i++) {
        const struct store_statement *other = &check->statements[i];

        if (assay_id_equal(&other->item->id, &found->id)) {
            return other->is_replaced && !other->is_set_aside
                       ? earlier
                       : "You named another wording. This is the check as it "
                         "is now.";
        }
    }
    return NULL;
}

static enum assay_err write_text(const struct request *request,
                                 const struct store_check *check)
{
    struct assay_buffer program = {0};
    struct cli_term term;

    cli_shell_begin(&program, request->context->ledger_option);
    const enum assay_err err = assay_buffer_err(&program);
    const struct cli_chain_form form = {
        .is_brief = request->form == FORM_BRIEF,
        .warning = warning_of(&request->found, check),
        .program = assay_buffer_bytes(&program)};

    if (err == ASSAY_OK) {
        cli_term_open(&term, stdout, NULL);
        cli_chain_write(&term, check, &form);
        cli_term_close(&term);
    }
    assay_buffer_clear(&program);
    return err == ASSAY_OK && ferror(stdout) != 0 ? ASSAY_E_IO : err;
}

static enum assay_err render(struct request *request,
                             const struct store_check *check)
{
    if (request->form == FORM_SINCE && check->as_of_s != STORE_NOW) {
        cli_since_remember(&request->since, check);
        return ASSAY_OK;
    }
    if (request->form == FORM_SINCE) {
        return cli_since_write(&request->since, check, request->context->json);
    }
    if (request->form == FORM_JSON) {
        return write_json(request, check);
    }
    return request->form == FORM_DOT ? cli_render_dot(check, stdout)
                                     : write_text(request, check);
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

static void write_original(const struct store_viewer *members,
                           const struct store_check *check)
{
    const struct search_asker asker = {.desk = members->desk,
                                       .own_teams = members->teams,
                                       .own_team_count = members->team_count};
    struct store_check *original = NULL;
    struct cli_term term;

    if (search_original_find(members->view, &asker, check, &original) ==
            ASSAY_OK &&
        original != NULL) {
        cli_term_open(&term, stdout, NULL);
        cli_gap_line(&term);
        cli_original_write(&term, original);
        cli_term_close(&term);
    }
    store_check_free(original);
}

/* Returns whether the claim itself is taken down. */
static bool tell_takedowns_on(const struct cli_context *context,
                              struct store_view *view,
                              const struct store_statement *claim)
{
    cli_cover_tell_takedown(context, view, &claim->item->id);
    if (store_cover_of(view, NULL, &claim->item->id).is_taken_down) {
        return true;
    }
    for (size_t i = 0; i < claim->verdict_count; i++) {
        cli_cover_tell_takedown(context, view, &claim->verdicts[i].item.id);
    }
    for (size_t i = 0; i < claim->source_count; i++) {
        cli_cover_tell_takedown(context, view, &claim->sources[i].item.id);
    }
    return false;
}

static void tell_takedowns(const struct cli_context *context,
                           struct store_view *view,
                           const struct store_check *check)
{
    if (tell_takedowns_on(context, view, check->statements)) {
        return;
    }
    for (size_t i = 0; i < check->traced.count; i++) {
        cli_cover_tell_takedown(context, view, &check->traced.list[i]->item.id);
    }
    for (size_t i = 1; i < check->statement_count; i++) {
        (void)tell_takedowns_on(context, view, &check->statements[i]);
    }
    for (size_t i = 0; i < check->part_count; i++) {
        (void)tell_takedowns_on(context, view, check->parts[i]->statements);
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

static enum cli_exit walk(struct request *request, struct store_view *view,
                          const struct store_teams *own,
                          struct store_check_options *options)
{
    struct cli_context *context = request->context;
    struct store_check *check = NULL;
    struct store_teams counted = {NULL, 0};
    enum assay_err err;
    enum cli_exit code = cli_context_counted_for(context, view, own, &counted);

    if (code != CLI_DONE) {
        return code;
    }
    const struct store_viewer members = {.view = view,
                                         .desk = cli_context_desk(context),
                                         .teams = counted.ids,
                                         .team_count = counted.count,
                                         .ledger = context->ledger};

    /* In JSON, the members are about the claim that was named. */
    options->follows_wordings = request->form != FORM_JSON;
    err = store_check_read(&members, &request->found.id, options, &check);
    if (err == ASSAY_OK && check->after_unknown != 0) {
        code = say_unknown(check->after_unknown);
    } else if (err == ASSAY_OK) {
        capture_pdf_check_quotes(context->ledger, check);
        store_check_find_all_markup(view, check);
        err = render(request, check);
        if (request->form != FORM_SINCE || check->as_of_s == STORE_NOW) {
            cli_undecided_warn_of(view, check);
        }
    }
    if (err == ASSAY_OK && code == CLI_DONE &&
        (request->form == FORM_FULL || request->form == FORM_BRIEF)) {
        if (store_view_as_of(view) == STORE_NOW) {
            code = tell_delivery(request, view, own, &check->item->id);
        }
        write_original(&members, check);
        tell_takedowns(context, view, check);
        cli_schedules_tell_of_check(view, own, &check->item->id);
    }
    store_check_free(check);
    store_teams_clear(&counted);
    return err == ASSAY_OK
               ? code
               : cli_report_err(cli_args_positional(request->args, 0), err,
                                NULL);
}

static enum cli_exit walk_at(struct request *request, struct store_view *view,
                             struct store_check_options *options)
{
    struct store_teams own = {NULL, 0};
    enum cli_exit code =
        cli_context_own_teams(request->context, view, &own.ids, &own.count);

    if (code == CLI_DONE) {
        code = walk(request, view, &own, options);
    }
    store_teams_clear(&own);
    return code;
}

/* The check may have had another wording then, or none at all. */
static enum cli_exit remember_past(struct request *request,
                                   struct store_check_options *options)
{
    const struct assay_id named = request->found.id;
    struct store_wordings wordings;
    struct store_view *view = NULL;
    struct store_row row;
    enum cli_exit code = cli_context_view(request->context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_context_err(
            request->context,
            store_wordings_find(view, &named, STORE_FOR_DESK, &wordings));
    }
    store_view_end(view);
    if (code != CLI_DONE) {
        return code;
    }
    view = NULL;
    code = cli_context_view(request->context, request->since.time_s, &view);
    for (size_t i = 0; code == CLI_DONE && i < wordings.all.count; i++) {
        request->found.id = wordings.all.claims[i].id;
        if (store_view_by_id(view, &request->found.id, &row) == ASSAY_OK) {
            code = walk_at(request, view, options);
            break;
        }
    }
    request->found.id = named;
    store_view_end(view);
    return code;
}

static enum cli_exit show(struct request *request, uint64_t as_of_s,
                          struct store_check_options *options)
{
    const char *text = cli_args_positional(request->args, 0);
    struct store_view *view = NULL;
    struct store_row row;
    enum cli_exit code = find_claim(request, text, &row);

    if (code == CLI_DONE && request->form == FORM_SINCE) {
        code = remember_past(request, options);
    }
    if (code == CLI_DONE) {
        code = cli_context_view(request->context, as_of_s, &view);
    }
    if (code == CLI_DONE && row.lsn > store_view_last_lsn(view)) {
        code = say_not_yet(view, text, row.received_s);
    }
    if (code == CLI_DONE) {
        code = walk_at(request, view, options);
    }
    store_view_end(view);
    cli_since_clear(&request->since);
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
    } else if (request->form == FORM_SINCE) {
        code = cli_input_time(cli_args_value(args, "since"),
                              &request->since.time_s);
    }
    if (code == CLI_DONE &&
        !cli_args_number(args, "limit", 0, PAGE_MAX, &limit)) {
        code = CLI_USAGE;
    }
    if (code == CLI_DONE) {
        code = take_after(args, &options, &after);
    }
    options.page_max =
        request->form == FORM_BRIEF || request->form == FORM_SINCE
            ? BRIEF_PAGE_MAX
            : (uint32_t)limit;
    if (code == CLI_DONE) {
        code = show(request, as_of_s, &options);
    }
    free(after);
    return code;
}

static bool needs_ledger(const struct cli_args *args)
{
    return cli_args_has(args, "dot") || cli_args_has(args, "as-of") ||
           cli_args_has(args, "limit") || cli_args_has(args, "after") ||
           cli_args_has(args, "since");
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

    if (cli_args_has(args, "since")) {
        request->form = FORM_SINCE;
        if (!is_dot && !needs_full && !cli_args_has(args, "as-of") &&
            !cli_args_has(args, "brief")) {
            return CLI_DONE;
        }
        cli_report("--since goes only with --json and --team.");
        return CLI_USAGE;
    }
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
    {"since", "TIME", "show only what has changed in this ledger since then",
     false, false},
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
        "assay verify. With --dot, --as-of, --since, --limit or --after, the "
        "command "
        "reads your own ledger instead.\n\nIn the full chain, long lists are "
        "cut. The last "
        "line of such a list gives a number for --after, which shows "
        "the rest. For several lists, give --after several times.",
    .example = "assay chain claim1qxy...",
    .run = run,
};
