/* SPDX-License-Identifier: Apache-2.0 */
#include <inttypes.h>
#include <sys/stat.h>

#include "../archives/export_checks.h"
#include "../interrupt.h"
#include "../output_file.h"
#include "../query/resolve.h"
#include "../query/search_options.h"
#include "../report.h"
#include "../restored.h"
#include "../team_option.h"
#include "../thread_option.h"
#include "../write/visibility.h"
#include "formats/text/display.h"
#include "formats/text/shell.h"
#include "store/public/cover.h"
#include "store/teams/follows.h"
#include "store/teams/profile.h"
#include "store/transfer/transfer.h"

static bool is_claim(struct store_view *view, const struct assay_id *id)
{
    struct store_row row;

    return id != NULL && store_view_by_id(view, id, &row) == ASSAY_OK &&
           row.record.payload.kind == ASSAY_KIND_CLAIM;
}

/* Says how large it got, and what a smaller one is for. */
static void tell_size(const char *path, uint64_t count, off_t size,
                      bool is_claim)
{
    char words[FMT_SIZE_MAX];

    fmt_size((uint64_t)size, words);
    cli_note("%" PRIu64
             " record%s in %s (%s). To check the file: assay verify %s",
             count, count == 1 ? " is" : "s are", path, words,
             fmt_shell_word(path).text);
    if (is_claim) {
        cli_note("Another ledger can import the file. For a small file to show "
                 "to readers: assay prove");
    }
}

/* Desks that pass files around have to ask for their drafts. */
static void tell_left_out(struct cli_context *context, struct store_view *view)
{
    struct store_teams own = {.count = 0};
    struct store_holding holding = {};
    enum assay_err err = store_own_teams(context->ledger, view, &own);

    for (size_t i = 0; err == ASSAY_OK && !holding.unfinished && i < own.count;
         i++) {
        err = store_team_holds(view, &own.ids[i], &holding);
    }
    store_teams_clear(&own);
    if (holding.unfinished) {
        cli_note("The file has no drafts. For a colleague, add --unpublished.");
    }
}

static enum cli_exit write_file(struct cli_context *context,
                                struct store_view *view,
                                const struct assay_id *id, bool has_captures,
                                const struct cli_args *args)
{
    const char *path = cli_args_value(args, "output");
    const bool is_inside = cli_args_has(args, "unpublished");
    struct cli_output_file file;
    struct cli_watch watch;
    struct store_ledger *captures = has_captures ? context->ledger : NULL;
    struct stat about = {0};
    uint64_t count = 0;
    enum assay_err err;
    struct cli_team_filter desk;
    enum cli_exit code = cli_team_filter_read(context, view, &desk);

    if (code == CLI_DONE) {
        code = cli_output_file_open(&file, path);
    }
    if (code != CLI_DONE) {
        return code;
    }
    cli_watch_begin(&watch, "records exported");
    store_ledger_watch(context->ledger, &watch.store);
    if (id != NULL) {
        err = store_export_record(view, id, file.fd, captures, &count);
    } else if (is_inside && desk.is_set) {
        err =
            store_export_for_desk(view, &desk.team, file.fd, captures, &count);
    } else {
        err = (is_inside ? store_export_inside
                         : store_export_all)(view, file.fd, captures, &count);
    }
    store_ledger_watch(context->ledger, NULL);
    cli_watch_end(&watch);
    (void)fstat(file.fd, &about);
    code = cli_output_file_finish(&file, err);
    if (code == CLI_INTERRUPTED) {
        cli_report("interrupted. %s was not written. Run the command again.",
                   path);
    } else if (code == CLI_DONE) {
        tell_size(path, count, about.st_size, is_claim(view, id));
    }
    if (code == CLI_DONE && is_inside) {
        cli_note(
            "The file has drafts and members' names. Keep it in the desk.");
    } else if (code == CLI_DONE && id == NULL) {
        tell_left_out(context, view);
    }
    return code;
}

static enum cli_exit find_shown(struct cli_context *context,
                                struct store_view *view, const char *text,
                                struct assay_id *id_out)
{
    enum cli_exit code = cli_resolve_record(context, view, text, id_out);

    if (code == CLI_DONE) {
        code = cli_visibility_check_public(view, text, id_out);
    }
    if (code == CLI_DONE &&
        store_cover_is_any(store_cover_of(view, NULL, id_out))) {
        cli_report("%s is taken down or hidden, so no file was written. See: "
                   "assay room list",
                   text);
        code = CLI_REFUSED;
    }
    return code;
}

static enum cli_exit run_records(struct cli_context *context,
                                 const struct cli_args *args)
{
    bool is_all = cli_args_has(args, "all");
    const char *text = cli_args_positional(args, 0);
    bool has_captures = is_all ? cli_args_has(args, "captures")
                               : !cli_args_has(args, "no-captures");
    struct store_view *view = NULL;
    struct assay_id id;
    enum cli_exit code;

    if (is_all == (text != NULL)) {
        cli_report("give either a record or --all. See: assay help export");
        return CLI_USAGE;
    }
    if (is_all && cli_args_has(args, "no-captures")) {
        cli_report("--no-captures works only with a RECORD. With --all, saved "
                   "pages are left out unless you add --captures.");
        return CLI_USAGE;
    }
    if (!is_all && cli_args_has(args, "captures")) {
        cli_report("--captures works only with --all. With a RECORD, saved "
                   "pages are included unless you add --no-captures.");
        return CLI_USAGE;
    }
    if (!is_all && cli_args_has(args, "unpublished")) {
        cli_report("--unpublished works only with --all.");
        return CLI_USAGE;
    }
    code = cli_context_view(context, STORE_NOW, &view);
    if (code == CLI_DONE && !is_all) {
        code = find_shown(context, view, text, &id);
    }
    if (code == CLI_DONE) {
        code =
            write_file(context, view, is_all ? NULL : &id, has_captures, args);
    }
    store_view_end(view);
    return code;
}

static const struct cli_option options[] = {
    {"output", "FILE", "the file to write; -o is short for --output", false,
     false},
    {"all", NULL, "the whole ledger", false, false},
    {"captures", NULL, "with --all: include saved pages", false, false},
    {"unpublished", NULL,
     "with --all: include drafts, members' names and what is taken down; with "
     "--team, only that desk's",
     false, false},
    {"no-captures", NULL, "with a RECORD: leave out saved pages", false, false},
    {"claimreview", "VERDICT", "the markup of a verdict, as JSON-LD", false,
     false},
    {"script", NULL, "with --claimreview: as an element to paste into a page",
     false, false},
    {"feed", "TEAM", "a team's verdicts as a DataFeed of ClaimReview", false,
     false},
    {"url", "URL",
     "the page that gets the markup; for the other forms, your reading room",
     false, false},
    {"csv", NULL,
     "what your team, or --team, has checked or imported, as a spreadsheet",
     false, false},
    {"xlsx", NULL, "the same as a workbook for Excel; needs --output", false,
     false},
    {"rows", "checks|citations|versions",
     "what a row of a spreadsheet stands for (default: checks)", false, false},
    {"search", "WORDS", "only checks that a search for these words finds",
     false, false},
    CLI_SEARCH_OPTIONS,
    CLI_THREAD_OPTION("only checks of this thread"),
    {"corrected", NULL, "only checks that were corrected", false, false},
    {0},
};

/* The option that chooses each format, and those that go with it. */
static const struct format {
    const char *name;
    const char *options[4];
    bool has_filters;
} formats[] = {
    {"claimreview", {"claimreview", "script", "url"}, false},
    {"feed", {"feed", "url"}, true},
    {"csv", {"csv", "rows", "url"}, true},
    {"xlsx", {"xlsx", "rows", "url"}, true},
    {NULL, {"all", "captures", "unpublished", "no-captures"}, false},
};

static bool is_filter(const char *name)
{
    static const struct cli_option filters[] = {CLI_SEARCH_OPTIONS};

    for (size_t i = 0; i < sizeof(filters) / sizeof(filters[0]); i++) {
        if (strcmp(filters[i].name, name) == 0) {
            return true;
        }
    }
    return strcmp(name, "search") == 0 || strcmp(name, "corrected") == 0 ||
           strcmp(name, "thread") == 0;
}

static bool goes_with(const struct format *format, const char *name)
{
    for (size_t i = 0; i < sizeof(format->options) / sizeof(format->options[0]);
         i++) {
        if (format->options[i] != NULL &&
            strcmp(format->options[i], name) == 0) {
            return true;
        }
    }
    return strcmp(name, "output") == 0 ||
           (format->has_filters && is_filter(name));
}

static enum cli_exit run_export(struct cli_context *context,
                                const struct cli_args *args)
{
    const struct format *format = formats;

    while (format->name != NULL && !cli_args_has(args, format->name)) {
        format++;
    }
    for (const struct cli_option *at = options; at->name != NULL; at++) {
        if (cli_args_has(args, at->name) && !goes_with(format, at->name)) {
            cli_report("--%s doesn't go with %s%s. See: assay help export",
                       at->name,
                       format->name != NULL ? "--" : "a file of records",
                       format->name != NULL ? format->name : "");
            return CLI_USAGE;
        }
    }
    if (format->name != NULL && args->positional_count > 0) {
        cli_report(
            "--%s takes no further argument. Name the file with -o, %sand "
            "another team with --team.",
            format->name, format->has_filters ? "words with --search, " : "");
        return CLI_USAGE;
    }
    if ((format->name == NULL || cli_args_has(args, "xlsx")) &&
        !cli_args_has(args, "output")) {
        cli_report("--output FILE is required. See: assay help export");
        return CLI_USAGE;
    }
    return (format->name != NULL ? cli_export_checks : run_records)(context,
                                                                    args);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const enum cli_exit code = run_export(context, args);

    cli_restored_warn(context);
    return code;
}

const struct cli_command cli_cmd_export = {
    .name = "export",
    .lists_texts = true,
    .team = CLI_TEAM_HEEDED,
    .summary = "Export records, ClaimReview or a spreadsheet of checks.",
    .arguments = "[RECORD]",
    .positional_max = 1,
    .options = options,
    .details =
        "Another ledger can add the records with \"assay import\". For "
        "a claim, the file has its evidence chain and the full logs of "
        "everyone who signed a part of it, so it can be large. To show "
        "a claim to readers, use: assay prove\n\n--claimreview, --feed, "
        "--csv and --xlsx give published, current checks without signatures, "
        "on standard output unless you add -o. The last three take the "
        "filters of \"assay search\". For Excel, use --xlsx: it opens "
        "the same in every country. To make the rows "
        "verdicts of another team, import them with --own.\n\nEach row has "
        "its check's id and page. --rows citations has a row for each address "
        "that a check cites, and --rows versions one for each version that "
        "readers had. The filters choose among the current checks. Only a "
        "sheet "
        "of checks can be imported.",
    .example = "assay export claim1qxy... -o claim.assay",
    .run = run,
};
