/* SPDX-License-Identifier: Apache-2.0 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "../bucket.h"
#include "../client.h"
#include "../erasing.h"
#include "../interrupt.h"
#include "../render/json.h"
#include "../repair/background.h"
#include "../repair/repair.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "../terminal/progress.h"
#include "store/captures/upload.h"
#include "store/desk/files.h"
#include "store/guard.h"
#include "store/integrity/damage.h"
#include "store/integrity/unlisted.h"
#include "workflow/bucket/owner.h"
#include "workflow/bucket/survey.h"

struct told {
    struct cli_progress progress;
    struct fmt_doc doc;
    json_t *problems; /* NULL: said as they come. */
    uint64_t recovered;
    struct store_files_missing missing;
    json_t *unlisted; /* NULL likewise. */
    bool downloads;
    bool has_bucket;
    uint64_t object_count;
    uint64_t damaged_count; /* Of those. */
};

static void say_problem(void *context, uint64_t lsn, const char *sentence)
{
    struct told *told = context;

    cli_progress_end(&told->progress);
    if (told->problems != NULL) {
        json_t *object = fmt_doc_object(&told->doc);

        if (lsn != 0) {
            fmt_doc_put_number(&told->doc, object, "lsn", lsn);
        } else {
            fmt_doc_put_null(&told->doc, object, "lsn");
        }
        fmt_doc_put_word(&told->doc, object, "problem", sentence);
        fmt_doc_add(&told->doc, told->problems, object);
    } else if (lsn != 0) {
        (void)printf("record %" PRIu64 ": %s\n", lsn, sentence);
    } else {
        (void)printf("%s\n", sentence);
    }
    (void)fflush(stdout); /* The next page may end the program. */
}

static void say_unlisted(void *context, const char *name)
{
    struct told *told = context;

    if (told->unlisted != NULL) {
        fmt_doc_add_text(&told->doc, told->unlisted, assay_bytes_of(name));
    } else {
        (void)printf("unknown to this program, and left out of backups: ");
        cli_term_line(stdout, assay_bytes_of(name));
    }
}

static void say_unsigned(void *context, const char *name)
{
    (void)context;
    cli_note("No record names this saved file, so no backup has it. Delete it "
             "unless somebody will still sign it: %s",
             name);
}

/* None of this is damage that a repair could mend. */
static enum assay_err look_at_folder(struct store_ledger *ledger,
                                     uint64_t now_s, struct told *told)
{
    enum assay_err err = store_unlisted_find(ledger, say_unlisted, told);

    if (err == ASSAY_OK) {
        err = store_unlisted_find_unsigned(ledger, now_s - STORE_UPLOAD_KEPT_S,
                                           say_unsigned, NULL);
    }
    return err == ASSAY_OK ? store_files_count_missing(ledger, &told->missing)
                           : err;
}

static enum assay_err survey(struct bucket_session *session, struct told *told)
{
    enum assay_err err =
        bucket_settings_load(session->ledger, &session->settings);

    told->has_bucket = err != ASSAY_E_NOT_FOUND;
    if (err == ASSAY_OK) {
        err = bucket_owner_check(session);
    }
    if (err == ASSAY_OK) {
        err =
            bucket_survey_check(session, told->downloads, &told->object_count);
    }
    if (err == ASSAY_OK) {
        err = bucket_session_check_safety(session);
    }
    return told->has_bucket ? err : ASSAY_OK;
}

/* Returns the number of problems. */
static uint64_t check_bucket(struct store_ledger *ledger, struct told *told)
{
    char sentence[2 * BUCKET_WHY_SIZE];
    struct cli_bucket bucket;
    const struct assay_buffer *damaged = &bucket.session.damaged;

    cli_bucket_begin(&bucket, ledger, "files of the bucket read");
    const enum assay_err err = survey(&bucket.session, told);

    cli_watch_end(&bucket.watch);
    for (size_t at = 0; at < damaged->len; at += ASSAY_HASH_SIZE) {
        (void)snprintf(sentence, sizeof(sentence),
                       "missing or damaged in the bucket: %s",
                       cli_bucket_describe(&bucket, damaged->data + at).text);
        say_problem(told, 0, sentence);
        told->damaged_count++;
    }
    if (err != ASSAY_OK) {
        (void)snprintf(sentence, sizeof(sentence), "the bucket: %s",
                       bucket_session_why(&bucket.session, err));
        say_problem(told, 0, sentence);
    }
    bucket_session_clear(&bucket.session);
    return told->damaged_count + (err != ASSAY_OK);
}

static void say_missing(uint64_t count, const char *whose)
{
    if (count > 0) {
        (void)printf("%" PRIu64 " saved page%s %s %s missing\n", count,
                     count == 1 ? "" : "s", whose, count == 1 ? "is" : "are");
    }
}

static bool show_progress(void *context, uint64_t done, uint64_t total)
{
    struct told *told = context;

    cli_progress_show(&told->progress, done, total, "records");
    return !cli_interrupt_has_come();
}

static void summarise(const struct store_integrity_report *report,
                      bool repaired, const struct store_files_missing *missing)
{
    (void)printf("%" PRIu64 " record%s verified, %" PRIu64
                 " index entr%s %s, %" PRIu64 " capture%s hashed: ",
                 report->records, report->records == 1 ? "" : "s",
                 report->index_entries,
                 report->index_entries == 1 ? "y" : "ies",
                 repaired ? "rebuilt" : "confirmed", report->captures,
                 report->captures == 1 ? "" : "s");
    if (report->problems == 0) {
        (void)printf("no problems found%s\n",
                     missing->own > 0 ? " in these, but" : "");
    } else {
        (void)printf("%" PRIu64 " problem%s\n", report->problems,
                     report->problems == 1 ? "" : "s");
    }
    say_missing(missing->own, "of this ledger's own desks");
    say_missing(missing->others, "that other teams cite");
}

static enum cli_exit print_json(const struct store_integrity_report *report,
                                bool repaired, struct told *told)
{
    struct fmt_doc *doc = &told->doc;
    json_t *document = fmt_doc_begin(doc, "assay-check/1");

    fmt_doc_put_bool(doc, document, "is_repair", repaired);
    fmt_doc_put_number(doc, document, "records", report->records);
    fmt_doc_put_number(doc, document, "index_entries", report->index_entries);
    fmt_doc_put_number(doc, document, "captures", report->captures);
    fmt_doc_put_number(doc, document, "bucket_files", told->object_count);
    fmt_doc_put_number(doc, document, "recovered", told->recovered);
    fmt_doc_put_number(doc, document, "missing_own_captures",
                       told->missing.own);
    fmt_doc_put_number(doc, document, "missing_other_captures",
                       told->missing.others);
    fmt_doc_put(doc, document, "unlisted", json_incref(told->unlisted));
    fmt_doc_put(doc, document, "problems", json_incref(told->problems));
    return cli_doc_print(doc, document);
}

/* Prints the report on a ledger that was checked or repaired. */
static enum cli_exit print(const struct store_integrity_report *report,
                           bool repaired, struct told *told)
{
    const enum cli_exit code = report->problems == 0 ? CLI_DONE : CLI_NO;

    if (told->problems != NULL) {
        enum cli_exit printed = print_json(report, repaired, told);

        return printed == CLI_DONE ? code : printed;
    }
    if (told->recovered > 0) {
        (void)printf("%" PRIu64 " lost record%s fetched and verified\n",
                     told->recovered, told->recovered == 1 ? "" : "s");
    }
    if (told->object_count > 0) {
        (void)printf("%" PRIu64 " file%s in the bucket %s\n",
                     told->object_count, told->object_count == 1 ? "" : "s",
                     told->downloads ? "hashed" : "compared by name and size");
    }
    summarise(report, repaired, &told->missing);
    return code;
}

static void advise(const struct told *told, bool is_sound)
{
    if (told->missing.own > 0) {
        cli_note("Copy the folder captures from a backup into the ledger's "
                 "folder, or sync with a node that has the pages.");
    }
    if (!is_sound) {
        cli_note("To copy all undamaged records to a new database: assay check "
                 "--repair. To restore a damaged copy of a page, capture the "
                 "page again.");
    }
    if (told->damaged_count > 0) {
        cli_note("Put good copies of those objects into the bucket. Or delete "
                 "them there, so that they are taken from the cache or from "
                 "peers, and run: assay files move");
    }
}

static enum cli_exit check(struct cli_context *context,
                           const struct store_integrity_hooks *hooks,
                           struct told *told)
{
    struct store_integrity_report report = {0};
    enum cli_exit code;
    enum assay_err err;

    store_guard_widen();
    code = cli_context_open(context, STORE_READ);
    if (code != CLI_DONE) {
        return code;
    }
    store_guard_note_in(context->ledger);
    cli_interrupt_catch();
    err = store_damage_check(context->ledger, false, hooks, &report);
    cli_progress_end(&told->progress);
    if (err == ASSAY_E_STOPPED) {
        cli_report("interrupted. Nothing was changed. Run the command again.");
        return CLI_INTERRUPTED;
    }
    if (err == ASSAY_E_CORRUPT || err == ASSAY_E_NOT_FOUND) {
        cli_report("the database is too damaged to be checked to its end. To "
                   "save what is in it: assay check --repair");
        return CLI_ENVIRONMENT;
    }
    if (err != ASSAY_OK) {
        return cli_context_err(context, err);
    }
    err = report.problems == 0
              ? look_at_folder(context->ledger, context->now_s, told)
              : ASSAY_OK;
    if (err != ASSAY_OK) {
        cli_note("Missing pages could not be counted: %s.",
                 assay_err_phrase(err));
    }
    const bool is_sound = report.problems == 0;

    report.problems += check_bucket(context->ledger, told);
    code = print(&report, false, told);
    if (told->problems == NULL) {
        advise(told, is_sound);
    }
    if (is_sound) {
        cli_erasing_enforce(context);
    }
    return code;
}

static enum cli_exit repair(struct cli_context *context,
                            const struct cli_args *args,
                            const struct store_integrity_hooks *hooks,
                            struct told *told)
{
    struct cli_repaired repaired = {.is_in_place = false};
    char *folder = cli_context_folder(context);
    enum cli_exit code =
        folder == NULL ? CLI_ENVIRONMENT
                       : cli_repair(context, args, folder, hooks, &repaired);

    if (repaired.is_in_place) {
        told->recovered = repaired.recovered;
        enum cli_exit printed = print(&repaired.report, true, told);

        code = code == CLI_DONE ? printed : code;
        cli_note("The old database is now %s/%s. Delete it when you no longer "
                 "need it.",
                 folder, repaired.old_name);
        cli_note("A repair leaves saved pages as they are. To check them: "
                 "assay check");
    }
    if (repaired.is_in_place && repaired.report.problems > 0) {
        cli_note("To fetch what was lost from a node that has it: assay sync "
                 "NODE@HOST:PORT");
        cli_note("If only your backup has it, restore that into another "
                 "folder, export it from there, and import the file here.");
    }
    free(folder);
    return code;
}

static enum cli_exit run_in_background(struct cli_context *context,
                                       const struct cli_args *args)
{
    if (context->json || cli_args_has(args, "repair") ||
        cli_args_has(args, "complete") || cli_args_has(args, "download")) {
        cli_report("--background takes no other option. See: assay help check");
        return CLI_USAGE;
    }
    return cli_background_check(context);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct told told = {.downloads = cli_args_has(args, "download")};
    struct store_integrity_hooks hooks = {
        .context = &told, .problem = say_problem, .progress = show_progress};
    const bool is_repair = cli_args_has(args, "repair");
    enum cli_exit code;

    if (!is_repair &&
        (cli_args_has(args, "from") || cli_args_has(args, "reset-times"))) {
        cli_report("--%s works only with --repair. See: assay help check",
                   cli_args_has(args, "from") ? "from" : "reset-times");
        return CLI_USAGE;
    }
    if (cli_args_has(args, "background")) {
        return run_in_background(context, args);
    }
    cli_progress_begin(&told.progress);
    told.problems = context->json ? fmt_doc_list(&told.doc) : NULL;
    told.unlisted = context->json ? fmt_doc_list(&told.doc) : NULL;
    code = is_repair ? repair(context, args, &hooks, &told)
                     : check(context, &hooks, &told);
    if (code == CLI_DONE && told.missing.own > 0 &&
        cli_args_has(args, "complete")) {
        code = CLI_NO;
    }
    json_decref(told.unlisted);
    json_decref(told.problems);
    return code;
}

static const struct cli_option options[] = {
    {"complete", NULL, "exit with 1 if saved pages of own desks are missing",
     false, false},
    {"download", NULL, "hash the files in the bucket, too", false, false},
    {"repair", NULL, "copy what is undamaged to a new database", false, false},
    {"from", "NODE@HOST:PORT",
     "with --repair: fetch lost records from this node", false, false},
    {"reset-times", NULL,
     "with --repair: reset arrival times that are in the future", false, false},
    {"background", NULL, "check slowly, as the node does every day", false,
     false},
    CLI_CLIENT_OPTION,
    {0},
};

const struct cli_command cli_cmd_check = {
    .name = "check",
    .team = CLI_TEAM_NEEDLESS,
    .expects_damage = true,
    .summary = "Test the ledger's integrity, or repair it.",
    .arguments = "",
    .options = options,
    .details =
        "Checks every record's signature, every index entry and every saved "
        "copy, counts missing copies, and names unknown files. --repair copies "
        "every undamaged record to a new database and "
        "keeps the old one. A running node pauses meanwhile, and then fetches "
        "lost records from its peers. The exit code is 1 if problems remain.",
    .example = "assay check",
    .run = run,
};
