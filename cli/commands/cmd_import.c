/* SPDX-License-Identifier: Apache-2.0 */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "../archives/files.h"
#include "../archives/import_checks.h"
#include "../interrupt.h"
#include "../report.h"
#include "../restored.h"
#include "../verify/undecided.h"
#include "formats/text/shell.h"
#include "protocol/kinds/ratings.h"
#include "store/contents.h"
#include "store/transfer/desk_file.h"
#include "store/transfer/fresh.h"
#include "store/transfer/transfer.h"
#include "store/transfer/upgrade.h"

/* How often Ctrl-C is looked for while a pipe is silent. */
#define LOOK_MS 100

struct job {
    const char *path;
    int fd;
    uint64_t now_s;
    struct store_import_report report;
    struct cli_watch watch;
    uint64_t durable; /* Records added by the batches that are durable. */
    struct cli_undecided before;
    struct cli_undecided after;
};

static bool show_progress(void *context,
                          const struct store_import_report *so_far)
{
    struct job *job = context;

    job->durable = so_far->added;
    cli_progress_show(&job->watch.progress, so_far->records, 0, "records read");
    return !cli_interrupt_has_come();
}

static void tell_refused(void *context, uint64_t offset,
                         const struct assay_id *id, enum assay_err err,
                         const char *rule)
{
    struct job *job = context;

    cli_progress_end(&job->watch.progress);
    cli_report_refused(NULL, offset, id, err, rule);
}

static enum cli_exit summarise(const struct job *job)
{
    const struct store_import_report *report = &job->report;

    (void)printf("%" PRIu64 " record%s read: %" PRIu64 " added, %" PRIu64
                 " already here, %" PRIu64 " refused, %" PRIu64 " incomplete\n",
                 report->records, report->records == 1 ? "" : "s",
                 report->added, report->held, report->refused, report->early);
    if (report->bodies > 0 || report->captures > 0) {
        (void)printf("%" PRIu64 " missing text%s and %" PRIu64
                     " missing capture%s added\n",
                     report->bodies, report->bodies == 1 ? "" : "s",
                     report->captures, report->captures == 1 ? "" : "s");
    }
    if (report->is_cut) {
        cli_report("%s is incomplete. Its records up to byte %" PRIu64
                   " were imported. Get the file again.",
                   job->path, report->cut_offset);
    }
    if (report->early > 0) {
        cli_report("%" PRIu64 " record%s on earlier records that are missing "
                   "here. Import those first, then this file again.",
                   report->early, report->early == 1 ? " depends" : "s depend");
    }
    cli_undecided_warn(&job->after);
    return report->is_cut || report->early > 0 || report->refused > 0 ||
                   job->after.count > job->before.count
               ? CLI_REFUSED
               : CLI_DONE;
}

static const char *kept_words(uint64_t count)
{
    return count == 1 ? " record was imported" : " records were imported";
}

static enum assay_err read_file(struct store_ledger *ledger, struct job *job)
{
    struct store_import_hooks hooks = {
        .context = job, .refused = tell_refused, .progress = show_progress};
    enum assay_err err = cli_undecided_find(ledger, &job->before);

    if (err != ASSAY_OK) {
        return err;
    }
    cli_watch_begin(&job->watch, NULL);
    store_ledger_watch(ledger, &job->watch.store);
    err = store_import(ledger, job->fd, 0, job->now_s, &hooks, &job->report);
    store_ledger_watch(ledger, NULL);
    cli_watch_end(&job->watch);
    return err == ASSAY_OK ? cli_undecided_find(ledger, &job->after) : err;
}

static enum cli_exit report_failure(const struct job *job, enum assay_err err)
{
    if (err == ASSAY_E_STOPPED) {
        cli_report("interrupted. %" PRIu64
                   "%s. Import %s again to get the rest.",
                   job->durable, kept_words(job->durable), job->path);
        return CLI_INTERRUPTED;
    }
    if (err == ASSAY_E_MALFORMED) {
        cli_report("%s is not an Assay export file.", job->path);
        return CLI_REFUSED;
    }
    enum cli_exit code = cli_report_err(job->path, err, NULL);
    if (err != ASSAY_E_PROOF) {
        cli_note("%" PRIu64 "%s.", job->durable, kept_words(job->durable));
    }
    return code;
}

static enum cli_exit add_to_ledger(struct cli_context *context, struct job *job)
{
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    if (code != CLI_DONE) {
        return code;
    }
    enum assay_err err = read_file(context->ledger, job);
    return err == ASSAY_OK ? summarise(job) : report_failure(job, err);
}

/* The ledger appears only when the whole file is in it. */
static enum cli_exit fill_ledger(const char *folder, struct store_fresh *fresh,
                                 struct job *job)
{
    struct store_ledger *ledger = store_fresh_ledger(fresh);
    enum assay_err err = store_upgrade(ledger, job->now_s);

    if (err == ASSAY_OK) {
        err = read_file(ledger, job);
    }
    if (err == ASSAY_OK && job->report.is_cut) {
        cli_report("%s is incomplete, so no ledger was created. Get the file "
                   "again. To import the part that is there, first run: assay "
                   "--ledger %s init",
                   job->path, fmt_shell_word(folder).text);
        return CLI_REFUSED;
    }
    if (err == ASSAY_OK) {
        err = store_fresh_place(fresh);
    }
    if (err != ASSAY_OK) {
        job->durable = 0;
        return report_failure(job, err);
    }
    cli_note("Created a new ledger at %s.", folder);
    return summarise(job);
}

static bool lacks_database(const char *folder)
{
    char path[PATH_MAX];

    return snprintf(path, sizeof(path), "%s/" STORE_PATH_DB, folder) <
               (int)sizeof(path) &&
           access(path, F_OK) != 0 && errno == ENOENT;
}

static enum cli_exit import(struct cli_context *context, struct job *job)
{
    struct assay_fault fault = {0, NULL};
    struct store_fresh *fresh = NULL;
    char *folder = cli_context_folder(context);
    enum cli_exit code = CLI_ENVIRONMENT;

    if (folder == NULL) {
        return code;
    }
    enum assay_err err = lacks_database(folder)
                             ? store_fresh_open(folder, &fresh, &fault)
                             : ASSAY_E_EXISTS;
    if (err == ASSAY_OK) {
        code = fill_ledger(folder, fresh, job);
    } else if (err == ASSAY_E_EXISTS) {
        code = add_to_ledger(context, job);
    } else {
        (void)cli_report_err(folder, err, &fault);
    }
    store_fresh_close(fresh);
    free(folder);
    return code;
}

static const struct cli_option options[] = {
    {"dry-run", NULL, "show what would happen, and import nothing", false,
     false},
    {"own", NULL, "the checks are your desk's: sign them as its verdicts",
     false, false},
    {"own-site", "SITE", "like --own, but only for checks on this site", false,
     true},
    {"map", "FILE",
     "save your choices for the import in a file that you can edit", false,
     false},
    {"column", "FIELD=NAME", "name a column, as in claim=Rumour", false, true},
    {"word", "RATING=WORD", "say which rating a word means, as in false=Humbug",
     false, true},
    {"dates", "ORDER", "read 3/4/2024 as day-first or month-first", false,
     false},
    {"answer", "QUESTION=WORD", "answer a question, as in speakers=drop", false,
     true},
    {"archive", NULL, "also fetch a website's old articles", false, false},
    {"allow-private", NULL, "also fetch from addresses that are not public",
     false, false},
    {"encoding", "NAME", "the file's encoding, such as windows-1251", false,
     false},
    {"refused", "FILE", "where refused rows go (default: NAME.refused.csv)",
     false, false},
    {"publish", NULL, "publish at once, if your team holds checks back", false,
     false},
    {"force", NULL, "also import what was withdrawn or corrected here", false,
     false},
    {"quiet", NULL, "print only what needs attention, for cron", false, false},
    {"yes", NULL, "confirm a new sheet, and don't ask on a terminal", false,
     false},
    {0},
};

/* A file of records would be imported in spite of --dry-run. */
static enum cli_exit refuse_options(const char *path,
                                    const struct cli_args *args)
{
    for (const struct cli_option *at = options; at->name != NULL; at++) {
        if (cli_args_has(args, at->name)) {
            cli_report("--%s doesn't apply to a file of signed records. To "
                       "check the file without importing it: assay verify %s",
                       at->name, fmt_shell_word(path).text);
            return CLI_USAGE;
        }
    }
    return CLI_DONE;
}

static enum cli_exit import_by_content(struct cli_context *context,
                                       const struct cli_args *args,
                                       struct job *job)
{
    struct pollfd input = {.fd = job->fd, .events = POLLIN};
    bool is_ready = false;
    bool has_records = false;

    cli_interrupt_catch();
    while (!is_ready && !cli_interrupt_has_come()) {
        is_ready = poll(&input, 1, LOOK_MS) != 0;
    }
    if (cli_interrupt_has_come()) {
        return report_failure(job, ASSAY_E_STOPPED);
    }
    enum cli_exit code = cli_files_peek(job->fd, job->path, &has_records);

    if (code != CLI_DONE) {
        return code;
    }
    if (!has_records) {
        cli_interrupt_release();
        return cli_import_checks(context, args, job->fd);
    }
    code = refuse_options(job->path, args);
    return code == CLI_DONE ? import(context, job) : code;
}

static enum cli_exit run_import(struct cli_context *context,
                                const struct cli_args *args)
{
    struct job job = {.path = cli_args_positional(args, 0),
                      .fd = STDIN_FILENO,
                      .now_s = context->now_s};

    if (cli_import_is_beyond_a_file(args)) {
        return cli_import_checks(context, args, -1);
    }
    if (store_desk_file_is_at(job.path)) {
        cli_report("this is the file of one desk. Use: assay desk restore %s",
                   fmt_shell_word(job.path).text);
        return CLI_USAGE;
    }
    if (strcmp(job.path, "-") != 0) {
        job.fd = open(job.path, O_RDONLY | O_CLOEXEC);
    }
    if (job.fd < 0) {
        cli_report("%s cannot be opened: %s.", job.path, strerror(errno));
        return CLI_ENVIRONMENT;
    }
    enum cli_exit code = import_by_content(context, args, &job);
    if (job.fd != STDIN_FILENO) {
        (void)close(job.fd);
    }
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const enum cli_exit code = run_import(context, args);

    cli_restored_warn(context);
    return code;
}

const struct cli_command cli_cmd_import = {
    .name = "import",
    .team = CLI_TEAM_HEEDED,
    .shows_own_plan = true,
    .summary = "Import checks from files or a website, or exported records.",
    .arguments = "FILE...",
    .positional_min = 1,
    .positional_max = CLI_ARGS_MAX,
    .options = options,
    .details =
        "FILE is a spreadsheet (.xlsx, .ods, CSV), a list in JSON, ClaimReview "
        "(JSON-LD, a DataFeed or a saved web page), or a file from \"assay "
        "export\". It may also be a folder, - for standard input, or the "
        "address of your website or of a published spreadsheet.\n\n"
        "Begin with --dry-run, which shows how columns and rating words are "
        "read. A sheet needs a claim and a rating in each row. Further fields "
        "are url (of the article), published, desk, speaker, said (when), "
        "appearances (where), title, rationale, sources, topics, language and "
        "status. "
        "A rating is " ASSAY_RATING_NAMES
        ". To leave out a column, or the rows with a certain rating word, give "
        "skip as the field or rating.\n\nChecks on the site in your team's "
        "profile, or all with --own, become your verdicts, dated as published. "
        "Others become evidence of what another desk found.\n\nThe command "
        "asks before it imports rows that could reverse a finding, name the "
        "wrong person or desk, publish a draft or rewrite many checks. Until "
        "you answer, those rows are not imported, and the exit code is 5. An "
        "answer with a code covers only the rows that were shown. The rows "
        "of a new sheet wait until you confirm what its columns hold, with "
        "--yes or an answer.\n\n"
        "You can import a file again at any time: new checks are added, and "
        "changed "
        "ones replace the old. Refused rows don't stop the rest; the exit code "
        "is then 3. The command prints the id of the import, which \"assay "
        "endorse\" approves and \"assay retract\" takes back as a "
        "whole.\n\nExported records keep their signatures, and each is checked "
        "first. If there is no ledger yet, one is created from them.",
    .example = "assay import checks.csv --own --map checks.map --dry-run",
    .run = run,
};
