/* SPDX-License-Identifier: Apache-2.0 */
#include "../interrupt.h"
#include "../render/chain_words.h"
#include "../render/claim_words.h"
#include "../render/json.h"
#include "../render/record_text.h"
#include "../report.h"
#include "bodiless.h"
#include "present/json/chain.h"
#include "present/json/check.h"
#include "receipts.h"
#include "scratch.h"
#include "store/lists.h"
#include "store/presented/read.h"
#include "store/transfer/transfer.h"
#include "undecided.h"
#include "verify.h"
#include "verify_proof.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

/* Claims whose standing is said, and teams that are counted: a file with more
 * is no proof of a claim but a whole ledger. */
#define CLAIMS_MAX 100
#define TEAMS_MAX 1024

/* Where the answer goes: to people, or into lists of a document. */
struct output {
    struct cli_watch watch;
    struct cli_term term;
    struct fmt_doc doc;
    json_t *document; /* NULL: for people. */
    json_t *faults;   /* Lent by the document, as claims is. */
    json_t *claims;
    struct cli_undecided undecided;
};

void cli_verify_add_fault(struct fmt_doc *doc, json_t *faults, uint64_t offset,
                          const struct assay_id *id, const char *sentence)
{
    json_t *fault = fmt_doc_object(doc);

    fmt_doc_put_id(doc, fault, "id", ASSAY_ID_RECORD,
                   id == NULL ? NULL : id->hash);
    fmt_doc_put_number(doc, fault, "offset", offset);
    fmt_doc_put_word(doc, fault, "sentence", sentence);
    fmt_doc_add(doc, faults, fault);
}

static bool go_on(void *context, const struct store_import_report *so_far)
{
    struct output *output = context;

    cli_progress_show(&output->watch.progress, so_far->records, 0,
                      "records read");
    return !cli_interrupt_has_come();
}

static void tell_refused(void *context, uint64_t offset,
                         const struct assay_id *id, enum assay_err err,
                         const char *rule)
{
    struct output *output = context;

    cli_progress_end(&output->watch.progress);
    if (output->document == NULL) {
        cli_report_refused(NULL, offset, id, err, rule);
        return;
    }
    if (json_array_size(output->faults) == CLI_VERIFY_FAULTS_MAX) {
        return;
    }
    cli_verify_add_fault(&output->doc, output->faults, offset, id,
                         rule == NULL ? assay_err_phrase(err) : rule);
}

static bool is_good(const struct store_import_report *report)
{
    return report->records > 0 && report->refused == 0 && report->early == 0 &&
           !report->is_cut;
}

/* What the file holds. */
static void write_report(struct cli_term *term,
                         const struct store_import_report *report,
                         const struct cli_bodiless *bodiless)
{
    cli_verify_count(term, CLI_STEP_GOOD, report->added,
                     "record verified: format, signature, author and order",
                     "records verified: format, signature, author and order");
    cli_verify_count(term, CLI_STEP_GOOD, report->captures,
                     "saved page matches its signed hash",
                     "saved pages match their signed hashes");
    cli_verify_count(term, CLI_STEP_BAD, report->refused, "record was REFUSED",
                     "records were REFUSED");
    cli_verify_count(term, CLI_STEP_BAD, report->early,
                     "record refers to earlier ones that are missing",
                     "records refer to earlier ones that are missing");
    cli_bodiless_write(term, bodiless);
    if (report->records == 0) {
        cli_verify_mark(term, CLI_STEP_BAD);
        cli_put(term, CLI_PLAIN, "the file has no records");
        cli_end(term);
    }
    if (report->is_cut) {
        cli_verify_mark(term, CLI_STEP_BAD);
        cli_putf(term, CLI_PLAIN,
                 "the file is INCOMPLETE after byte %" PRIu64 ". Get it again.",
                 report->cut_offset);
        cli_end(term);
    }
}

void cli_verify_put_report(struct fmt_doc *doc, json_t *document,
                           const char *kind,
                           const struct store_import_report *report)
{
    fmt_doc_put_word(doc, document, "kind", kind);
    fmt_doc_put_null(doc, document, "desk");
    fmt_doc_put_bool(doc, document, "is_good", is_good(report));
    fmt_doc_put_number(doc, document, "records", report->records);
    fmt_doc_put_number(doc, document, "verified", report->added);
    fmt_doc_put_number(doc, document, "refused", report->refused);
    fmt_doc_put_number(doc, document, "early", report->early);
    fmt_doc_put_number(doc, document, "captures", report->captures);
    fmt_doc_put_bool(doc, document, "is_cut", report->is_cut);
    if (report->is_cut) {
        fmt_doc_put_number(doc, document, "cut_offset", report->cut_offset);
    } else {
        fmt_doc_put_null(doc, document, "cut_offset");
    }
}

void cli_verify_put_no_extras(struct fmt_doc *doc, json_t *document)
{
    cli_receipts_put(&(struct cli_receipts){.proof = NULL}, doc, document);
    fmt_doc_put(doc, document, "passages", fmt_doc_list(doc));
    fmt_doc_put_null(doc, document, "saved_files");
    fmt_doc_put_null(doc, document, "second_opinion");
}

/* The teams in the file, up to TEAMS_MAX. */
static enum assay_err find_teams(struct store_view *view,
                                 struct assay_id *teams, size_t *count_out)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_FOUND};
    struct store_row row;
    uint64_t cursor = 0;
    size_t found = 0;
    enum assay_err err = store_list_next(view, &query, &cursor, &row);

    while (err == ASSAY_OK && found < TEAMS_MAX) {
        teams[found++] = row.record.id;
        err = store_list_next(view, &query, &cursor, &row);
    }
    *count_out = found;
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* The chain is that of the wording to which the claim leads. */
static void write_standing(struct cli_term *term, const struct assay_id *claim,
                           const struct store_check *check)
{
    cli_put_id(term, CLI_PLAIN, ASSAY_ID_CLAIM, claim->hash, 0);
    if (!assay_id_equal(claim, &check->item->id)) {
        cli_put(term, CLI_PLAIN, ", now ");
        cli_put_id(term, CLI_PLAIN, ASSAY_ID_CLAIM, check->item->id.hash, 0);
    }
    cli_put(term, CLI_PLAIN, ": ");
    cli_check_state_words(term, CLI_BOLD, check);
    if (check->statement_count > 1) {
        cli_putf(term, CLI_PLAIN, ", over %zu joined claims",
                 check->statement_count);
    }
    if (check->claim->text.data != NULL) {
        cli_put(term, CLI_PLAIN, ". The claim: ");
        cli_claim_put(
            term, &(struct cli_claim_words){.words.text = check->claim->text});
    }
    cli_end(term);
    for (size_t i = 0; i < check->current.count; i++) {
        const struct store_item *verdict = &check->current.list[i]->item;

        cli_node_begin(term, i + 1 == check->current.count);
        cli_put(term, CLI_BOLD, assay_rating_name(verdict->rating));
        cli_rating_word(term, verdict->rating, verdict->word);
        cli_review_mark(term, &verdict->review);
        cli_put(term, CLI_PLAIN, " by ");
        cli_put_team(term, CLI_PLAIN, verdict);
        cli_node_end(term);
    }
}

static void add_standing(struct output *output, const struct store_check *check,
                         const struct store_check *shown)
{
    struct fmt_doc *doc = &output->doc;
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_id(doc, object, "id", ASSAY_ID_CLAIM, check->item->id.hash);
    fmt_doc_put_text(doc, object, "text", check->claim->text);
    fmt_doc_put(doc, object, "standing",
                present_standing_json(doc, &check->statements->standing));
    fmt_doc_put(doc, object, "joint_standing",
                check->has_too_many_joined
                    ? json_null()
                    : present_joint_json(doc, &check->joint));
    fmt_doc_put_word(doc, object, "check_state",
                     store_state_name(check->state));
    fmt_doc_put(doc, object, "lead", present_lead_json(doc, check));
    present_check_put(doc, object, check, shown);
    fmt_doc_add(doc, output->claims, object);
}

static enum assay_err tell_claim(struct output *output,
                                 struct store_ledger *ledger,
                                 struct store_view *view,
                                 const struct store_check_options *options,
                                 const struct assay_id *claim)
{
    const struct store_viewer examiner = {.view = view,
                                          .desk = options->desk,
                                          .teams = options->own_teams,
                                          .team_count = options->own_team_count,
                                          .ledger = ledger,
                                          .is_examiner = true};
    struct store_check *check = NULL;
    struct store_check *later = NULL;
    enum assay_err err = store_check_read(&examiner, claim, options, &check);

    if (err == ASSAY_OK && check->leads_to != check->statements) {
        err = store_check_read(&examiner, &check->leads_to->item->id, options,
                               &later);
    }
    const struct store_check *shown = later != NULL ? later : check;

    if (err == ASSAY_OK && output->document == NULL) {
        write_standing(&output->term, claim, shown);
    } else if (err == ASSAY_OK) {
        add_standing(output, check, shown);
    }
    store_check_free(later);
    store_check_free(check);
    return err;
}

/* The record that the file is the proof of, for programs; NULL: of none. */
static void put_proved(struct output *output, enum assay_id_type type,
                       const struct assay_id *proved)
{
    if (output->document != NULL) {
        fmt_doc_put_id(&output->doc, output->document, "proof_of", type,
                       proved == NULL ? NULL : proved->hash);
    }
}

/* How the record stands that the file is the proof of. Of other claims in it
 * only some of what bears on them is there: nothing is said of those. */
static enum assay_err tell_proved(struct output *output,
                                  struct store_ledger *ledger,
                                  struct store_view *view,
                                  const struct store_check_options *options,
                                  const struct assay_id *proved)
{
    struct store_row row;
    struct store_item item;
    enum assay_err err = store_view_by_id(view, proved, &row);

    if (err == ASSAY_E_NOT_FOUND) {
        put_proved(output, ASSAY_ID_RECORD, proved);
        if (output->document == NULL) {
            cli_put(&output->term, CLI_BAD, "\u2717 ");
            cli_put_id(&output->term, CLI_PLAIN, ASSAY_ID_RECORD, proved->hash,
                       0);
            cli_put(&output->term, CLI_PLAIN, " was refused; see above");
            cli_end(&output->term);
        }
        return ASSAY_OK;
    }
    if (err != ASSAY_OK) {
        return err;
    }
    put_proved(output, assay_id_type_of_kind(row.record.payload.kind), proved);
    if (row.record.payload.kind == ASSAY_KIND_CLAIM) {
        return tell_claim(output, ledger, view, options, &row.record.id);
    }
    err = store_item_fill(view, &row, true, &item);
    if (err == ASSAY_OK && output->document == NULL) {
        cli_record_lines(&output->term, view, &item);
    }
    return err;
}

/* How each claim stands, up to CLAIMS_MAX. */
static enum assay_err tell_claims(struct output *output,
                                  struct store_ledger *ledger,
                                  struct store_view *view,
                                  const struct store_check_options *options,
                                  bool *has_more_out)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_CLAIM};
    struct store_row row;
    uint64_t cursor = 0;
    size_t claims = 0;
    enum assay_err err = store_list_next(view, &query, &cursor, &row);

    while (err == ASSAY_OK && claims++ < CLAIMS_MAX) {
        if (cli_interrupt_has_come()) {
            return ASSAY_E_STOPPED;
        }
        err = tell_claim(output, ledger, view, options, &row.record.id);
        if (err == ASSAY_OK) {
            err = store_list_next(view, &query, &cursor, &row);
        }
    }
    *has_more_out = err == ASSAY_OK;
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err tell_standings(struct output *output,
                                     struct store_ledger *ledger,
                                     const struct store_import_report *report,
                                     bool *has_more_out)
{
    struct assay_id *teams = calloc(TEAMS_MAX, sizeof(*teams));
    struct store_check_options options = {.own_teams = teams};
    struct store_view *view = NULL;
    enum assay_err err = ASSAY_E_NOMEM;

    if (teams == NULL) {
        return err;
    }
    err = store_view_begin(ledger, STORE_NOW, &view);
    if (err == ASSAY_OK) {
        err = find_teams(view, teams, &options.own_team_count);
    }
    if (err == ASSAY_OK && report->is_proof) {
        err = tell_proved(output, ledger, view, &options, &report->proved);
    } else if (err == ASSAY_OK) {
        put_proved(output, ASSAY_ID_RECORD, NULL);
        err = tell_claims(output, ledger, view, &options, has_more_out);
    }
    store_view_end(view);
    free(teams);
    return err;
}

/* What the records say, and what no file can show. */
static enum assay_err write_claims(struct output *output,
                                   struct store_ledger *ledger,
                                   const struct store_import_report *report)
{
    struct cli_term *term = &output->term;
    bool has_more = false;
    enum assay_err err;

    cli_gap_line(term);
    cli_put(term, CLI_PLAIN,
            report->is_proof
                ? "The exported record (all teams in the file count):"
                : "The claims (all teams in the file count):");
    cli_end(term);
    err = tell_standings(output, ledger, report, &has_more);
    if (err == ASSAY_OK && has_more) {
        cli_put(term, CLI_PLAIN,
                "The file has more claims. To see them all: assay import FILE");
        cli_end(term);
    }
    cli_gap_line(term);
    cli_put(term, CLI_WARN, "\u25cb ");
    cli_put(term, CLI_PLAIN,
            "The file can be imported. It cannot show what was signed after "
            "the export: a newer verdict or a withdrawal may be missing.");
    cli_end(term);
    return err;
}

static enum assay_err tell_people(struct output *output,
                                  struct store_ledger *ledger,
                                  const struct store_import_report *report)
{
    struct cli_term *term = &output->term;
    struct cli_bodiless bodiless;
    enum assay_err err = cli_bodiless_count(ledger, &bodiless);

    if (err != ASSAY_OK) {
        return err;
    }
    cli_term_open(term, stdout, NULL);
    write_report(term, report, &bodiless);
    if (output->undecided.count > 0) {
        cli_verify_mark(term, CLI_STEP_BAD);
        cli_putf(term, CLI_PLAIN, "%s. Get a complete file.",
                 output->undecided.sentence);
        cli_end(term);
    } else if (report->records > 0) {
        err = write_claims(output, ledger, report);
    }
    cli_term_close(term);
    if (err == ASSAY_OK && (fflush(stdout) != 0 || ferror(stdout) != 0)) {
        err = ASSAY_E_IO;
    }
    return err;
}

static enum assay_err put_answer(struct output *output,
                                 struct store_ledger *ledger,
                                 const struct store_import_report *report)
{
    struct cli_bodiless bodiless;
    bool has_more = false;
    enum assay_err err = cli_bodiless_count(ledger, &bodiless);

    if (err != ASSAY_OK) {
        return err;
    }
    cli_verify_put_report(&output->doc, output->document,
                          report->is_proof ? "record" : "ledger", report);
    cli_bodiless_put(&output->doc, output->document, &bodiless);
    if (output->undecided.count > 0) {
        fmt_doc_put_bool(&output->doc, output->document, "is_good", false);
        cli_verify_add_fault(&output->doc, output->faults, 0,
                             &output->undecided.missing,
                             output->undecided.sentence);
        put_proved(output, ASSAY_ID_RECORD,
                   report->is_proof ? &report->proved : NULL);
    } else {
        err = tell_standings(output, ledger, report, &has_more);
    }
    fmt_doc_put_bool(&output->doc, output->document, "has_more_claims",
                     has_more);
    return err;
}

static enum cli_exit say_stopped(const char *path)
{
    cli_report(
        "interrupted. Only a part of %s was verified. Run the command again.",
        path);
    return CLI_INTERRUPTED;
}

/* Reads the file into the ledger, which is of no other use. */
static enum cli_exit read_file(struct output *output,
                               struct store_ledger *ledger, int fd,
                               const char *path, uint64_t now_s)
{
    const struct store_import_hooks hooks = {
        .context = output, .refused = tell_refused, .progress = go_on};
    struct store_import_report report = {0};
    enum assay_err err;

    cli_watch_begin(&output->watch, NULL);
    store_ledger_watch(ledger, &output->watch.store);
    err = store_import(ledger, fd, 0, now_s, &hooks, &report);
    store_ledger_watch(ledger, NULL);
    cli_watch_end(&output->watch);
    /* The last batch of a file is never stopped behind. */
    if (err == ASSAY_OK && cli_interrupt_has_come()) {
        err = ASSAY_E_STOPPED;
    }
    if (err == ASSAY_OK) {
        err = cli_undecided_find(ledger, &output->undecided);
    }
    if (err == ASSAY_OK) {
        err = output->document == NULL ? tell_people(output, ledger, &report)
                                       : put_answer(output, ledger, &report);
    }
    if (err == ASSAY_E_STOPPED) {
        return say_stopped(path);
    }
    if (err == ASSAY_E_MALFORMED) {
        cli_report("%s is not a file from assay export or assay prove.", path);
        return CLI_REFUSED;
    }
    if (err != ASSAY_OK) {
        return cli_report_err(path, err, NULL);
    }
    return is_good(&report) && output->undecided.count == 0 ? CLI_DONE : CLI_NO;
}

static enum cli_exit read_apart(struct output *output, int fd, const char *path,
                                uint64_t now_s)
{
    struct cli_scratch scratch = {0};
    enum cli_exit code;
    enum assay_err err = cli_scratch_open(&scratch);

    if (err != ASSAY_OK) {
        return cli_report_err("a temporary ledger", err, NULL);
    }
    code = read_file(output, scratch.ledger, fd, path, now_s);
    err = cli_scratch_close(&scratch);
    return err == ASSAY_OK
               ? code
               : cli_report_err("removing the temporary ledger", err, NULL);
}

static enum cli_exit verify_as_json(int fd, const char *path, uint64_t now_s)
{
    struct output output = {.document = NULL};
    struct fmt_doc *doc = &output.doc;
    enum cli_exit printed;
    enum cli_exit code;

    output.document = fmt_doc_begin(doc, "assay-verify-file/1");
    output.faults = fmt_doc_list(doc);
    output.claims = fmt_doc_list(doc);
    fmt_doc_put(doc, output.document, "faults", output.faults);
    fmt_doc_put(doc, output.document, "claims", output.claims);
    cli_verify_put_no_extras(doc, output.document);
    code = doc->has_failed ? cli_report_err(path, ASSAY_E_NOMEM, NULL)
                           : read_apart(&output, fd, path, now_s);
    if (code != CLI_DONE && code != CLI_NO) {
        json_decref(output.document);
        return code;
    }
    printed = cli_doc_print(doc, output.document);
    return printed == CLI_DONE ? code : printed;
}

/* Verifies a file that can be read from any place. */
static enum cli_exit verify_open(int fd, const struct cli_args *args,
                                 uint64_t now_s, bool is_json)
{
    const char *path = cli_args_positional(args, 0);
    struct output for_people = {.document = NULL};
    struct stat status;

    if (fstat(fd, &status) == 0 && S_ISDIR(status.st_mode)) {
        return cli_verify_folder(fd, args, is_json);
    }
    if (cli_is_proof(fd)) {
        return cli_verify_proof(fd, args, is_json, false);
    }
    if (cli_verify_asks(args)) {
        cli_report("%s is not a proof, so no room can be asked about it. See: "
                   "assay help prove",
                   path);
        return CLI_USAGE;
    }
    return is_json ? verify_as_json(fd, path, now_s)
                   : read_apart(&for_people, fd, path, now_s);
}

/* The same for a pipe. */
static enum cli_exit verify_copy(int fd, const struct cli_args *args,
                                 uint64_t now_s, bool is_json)
{
    const char *path = cli_args_positional(args, 0);
    int copy = -1;
    enum cli_exit code;
    enum assay_err err = cli_scratch_copy(fd, &copy);

    if (err != ASSAY_OK) {
        return err == ASSAY_E_STOPPED ? say_stopped(path)
                                      : cli_report_err(path, err, NULL);
    }
    code = verify_open(copy, args, now_s, is_json);
    (void)close(copy);
    return code;
}

enum cli_exit cli_verify_file(const struct cli_args *args, uint64_t now_s,
                              bool is_json)
{
    const char *path = cli_args_positional(args, 0);
    enum cli_exit code;
    int fd;

    /* Before anything is made that must be removed. */
    cli_interrupt_catch();
    if (strcmp(path, "-") == 0) {
        return verify_copy(STDIN_FILENO, args, now_s, is_json);
    }
    fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0 && errno == EINTR) {
        return say_stopped(path);
    }
    if (fd < 0) {
        cli_report("%s cannot be opened: %s.", path, strerror(errno));
        return CLI_ENVIRONMENT;
    }
    code = lseek(fd, 0, SEEK_CUR) == 0 ? verify_open(fd, args, now_s, is_json)
                                       : verify_copy(fd, args, now_s, is_json);
    (void)close(fd);
    return code;
}
