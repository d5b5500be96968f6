/* SPDX-License-Identifier: Apache-2.0 */
#include "verify_proof.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "../chain/chain.h"
#include "../interrupt.h"
#include "../render/json.h"
#include "../report.h"
#include "ask.h"
#include "bodiless.h"
#include "folder.h"
#include "formats/text/display.h"
#include "passages.h"
#include "present/json/chain.h"
#include "present/json/check.h"
#include "present/json/fields.h"
#include "proof_text.h"
#include "proofs.h"
#include "store/transfer/transfer.h"
#include "system/files.h"
#include "verify.h"
#include "verify_team.h"

/* ["assay-records", 2 */
static const char head[] = "\x82\x6d"
                           "assay-records\x02";
#define HEAD_LEN (sizeof(head) - 1)

struct checking {
    const struct cli_args *args;
    int folder; /* -1: it is a file. */
    bool is_fetched;
    bool is_brief;
    struct assay_proof *proof;
    struct assay_passages passages;
    struct cli_receipts receipts;
    struct cli_folder_counts files;
    struct cli_opinion opinion;
};

/* With a second opinion, all records are judged together. */
static const struct assay_proof *judged(const struct checking *checking)
{
    const struct assay_proof *merged = checking->opinion.merged.proof;

    return merged != NULL ? merged : checking->proof;
}

static bool has_fault(const struct checking *checking)
{
    return checking->receipts.has_fault ||
           checking->passages.changed_count > 0 ||
           checking->files.changed + checking->files.missing > 0;
}

bool cli_verify_asks(const struct cli_args *args)
{
    return cli_args_has(args, "ask") || cli_args_has(args, "room");
}

bool cli_is_proof(int fd)
{
    char begin[HEAD_LEN];

    return pread(fd, begin, sizeof(begin), 0) == (ssize_t)sizeof(begin) &&
           memcmp(begin, head, sizeof(begin)) == 0;
}

/* Reads a file of at most ASSAY_PROOF_MAX bytes; of a longer one a byte more,
 * so that it is refused. The caller frees. */
static enum assay_err read_file(int fd, uint8_t **bytes_out, size_t *len_out)
{
    uint8_t *bytes = malloc(ASSAY_PROOF_MAX + 1);
    size_t len = 0;
    ssize_t got = 1;

    if (bytes == NULL) {
        return ASSAY_E_NOMEM;
    }
    while (got != 0 && len <= ASSAY_PROOF_MAX) {
        got = pread(fd, bytes + len, ASSAY_PROOF_MAX + 1 - len, (off_t)len);
        if (got < 0 && errno != EINTR) {
            free(bytes);
            return ASSAY_E_IO;
        }
        len += got > 0 ? (size_t)got : 0;
    }
    *bytes_out = bytes;
    *len_out = len;
    return ASSAY_OK;
}

static void write_counts(struct cli_term *term, const struct assay_proof *proof,
                         const struct cli_bodiless *bodiless)
{
    char number[FMT_NUMBER_MAX];

    fmt_number(assay_proof_record_count(proof), number);
    cli_put(term, CLI_GOOD, "\u2713 ");
    cli_putf(term, CLI_PLAIN,
             "This is the proof of one claim. All %s records in it are signed "
             "by their authors.",
             number);
    cli_end(term);
    cli_bodiless_write(term, bodiless);
    cli_gap_line(term);
}

static void write_teams(struct cli_term *term, const struct assay_proof *proof)
{
    struct assay_proof_item item;

    cli_gap_line(term);
    cli_put(term, CLI_DIM,
            "Anybody can found a team and choose its name. Compare each id "
            "with that desk's own site:");
    cli_end(term);
    for (size_t i = 0; i < assay_proof_record_count(proof); i++) {
        const struct assay_record *record = assay_proof_record(proof, i);

        if (record->payload.kind == ASSAY_KIND_FOUND &&
            assay_proof_judge(proof, record, &item) == ASSAY_OK) {
            cli_put_text(term, CLI_PLAIN, item.team_name, CLI_LINE);
            cli_put(term, CLI_PLAIN, " ");
            cli_put_id(term, CLI_DIM, ASSAY_ID_TEAM, record->id.hash,
                       ASSAY_ID_TEXT_MAX);
            cli_end(term);
        }
    }
}

static void write_folder(struct cli_term *term, struct checking *checking)
{
    cli_gap_line(term);
    checking->files = cli_folder_check(checking->folder, checking->proof, term);
    cli_verify_count(term, CLI_STEP_GOOD, checking->files.sound,
                     "saved file is unchanged, byte for byte.",
                     "saved files are unchanged, byte for byte.");
    cli_verify_mark(term, CLI_STEP_UNKNOWN);
    cli_put(term, CLI_PLAIN,
            "Nobody has signed the folder's web pages, or any other file in "
            "it. Rely on what is printed here.");
    cli_end(term);
}

/* What the reader has to find out elsewhere. */
static void write_limits(struct cli_term *term, const struct assay_proof *proof)
{
    char id[ASSAY_ID_TEXT_MAX];

    fmt_id_short(ASSAY_ID_CLAIM, assay_proof_claim(proof)->id.hash, 0, id);
    cli_gap_line(term);
    cli_put(term, CLI_WARN, "\u25cb ");
    cli_putf(term, CLI_PLAIN,
             "A proof shows who signed what. It cannot show what happened "
             "later: a newer verdict, a withdrawal or the revocation of a "
             "stolen key may be missing. To ask other desks' rooms, add --ask. "
             "To see the current state in a ledger "
             "that has the claim: assay chain %s",
             id);
    cli_end(term);
}

static void write_full(struct cli_term *term, struct checking *checking,
                       const struct cli_bodiless *bodiless,
                       const struct cli_proof_reader *reader,
                       const struct store_check *check)
{
    const struct assay_proof *proof = checking->proof;

    cli_passages_write_changed(term, proof, &checking->passages);
    write_counts(term, proof, bodiless);
    if (cli_opinion_exit(&checking->opinion) == CLI_NO) {
        cli_verify_mark(term, CLI_STEP_BAD);
        cli_put(term, CLI_BAD,
                "Other rooms have records that it lacks. What follows is "
                "judged with all records together.");
        cli_end(term);
        cli_gap_line(term);
    }
    cli_proof_write(term, reader, check);
    cli_receipts_write(&checking->receipts, term);
    if (checking->folder >= 0 || checking->is_fetched ||
        checking->receipts.entries.len > 0) {
        write_teams(term, proof);
    }
    if (checking->folder >= 0) {
        write_folder(term, checking);
    }
    if (cli_verify_asks(checking->args)) {
        cli_opinion_write(&checking->opinion, &checking->receipts, term);
    } else {
        write_limits(term, proof);
    }
}

static void write_brief(struct cli_term *term, const struct checking *checking,
                        const struct store_check *check)
{
    cli_chain_write(
        term, check,
        &(struct cli_chain_form){.is_brief = true, .is_of_proof = true});
    if (!checking->is_fetched) {
        return;
    }
    cli_put(term, CLI_WARN, "\u25cb ");
    cli_put(
        term, CLI_PLAIN,
        "This is one room's proof. It may lack newer records (--ask asks "
        "others), and desks choose their own names (--full has their ids).");
}

/* What the short chain has no words for is told in full. */
static bool fits_brief(const struct checking *checking,
                       const struct cli_proof_reader *reader)
{
    const bool fits = !reader->needs_full && !reader->is_summary &&
                      !has_fault(checking) &&
                      !cli_receipts_have_late(&checking->receipts);

    if (!fits) {
        cli_note("The short chain can't show all of this proof, so here it is "
                 "in full.");
    }
    return fits;
}

static enum cli_exit tell_people(struct checking *checking)
{
    struct system_arena arena;
    struct cli_proof_reader reader = {
        .proof = judged(checking),
        .passages = &checking->passages,
        .arena = &arena,
        .folder = checking->folder >= 0 ? &checking->folder : NULL};
    struct store_check *check = NULL;
    struct cli_bodiless bodiless;
    struct cli_term term;
    enum assay_err err = cli_bodiless_of_proof(checking->proof, &bodiless);

    system_arena_init(&arena, CLI_PROOF_BLOCK_SIZE);
    if (err == ASSAY_OK) {
        err = cli_proof_shown(&reader, &check);
    }
    if (err == ASSAY_OK) {
        cli_term_open(&term, stdout, NULL);
        if (checking->is_brief && fits_brief(checking, &reader)) {
            write_brief(&term, checking, check);
        } else {
            write_full(&term, checking, &bodiless, &reader, check);
        }
        cli_term_close(&term);
    }
    system_arena_clear(&arena);
    return err == ASSAY_OK ? cli_report_output()
                           : cli_report_err("the proof", err, NULL);
}

static enum assay_err put_check(struct fmt_doc *doc, json_t *object,
                                struct cli_proof_reader *reader)
{
    struct store_check *check = NULL;
    struct store_check *shown = NULL;
    enum assay_err err =
        cli_proof_check(reader, &assay_proof_claim(reader->proof)->id, &check);

    if (err == ASSAY_OK) {
        err = cli_proof_check(reader, &check->leads_to->item->id, &shown);
    }
    if (err == ASSAY_OK) {
        fmt_doc_put_word(doc, object, "check_state",
                         store_state_name(check->state));
        fmt_doc_put(doc, object, "lead", present_lead_json(doc, check));
        present_check_put(doc, object, check, shown);
    }
    return err;
}

/* Without a summary, all that is current on the claim is listed. */
static void put_unweighed(struct fmt_doc *doc, json_t *object,
                          const struct assay_proof_verdict *verdicts,
                          size_t count)
{
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < count; i++) {
        const struct assay_proof_verdict *verdict = &verdicts[i];
        const struct store_item item = {.id = verdict->finding.id,
                                        .validity = verdict->item.validity,
                                        .team_name = verdict->item.team_name,
                                        .review = verdict->item.review,
                                        .rating = verdict->finding.rating,
                                        .word = verdict->word};

        if (verdict->finding.is_current) {
            fmt_doc_add(doc, list, present_check_verdict(doc, &item));
        }
    }
    fmt_doc_put_null(doc, object, "check_state");
    fmt_doc_put_null(doc, object, "lead");
    fmt_doc_put(doc, object, "verdicts", list);
    fmt_doc_put_null(doc, object, "check");
}

/* The claim as a file of records gives it, too. */
static enum assay_err add_claim(struct fmt_doc *doc, json_t *claims,
                                const struct assay_proof *proof)
{
    const struct assay_record *record = assay_proof_claim(proof);
    struct assay_proof_verdict *verdicts = NULL;
    struct assay_standing_result standing;
    struct system_arena arena;
    struct cli_proof_reader reader = {
        .proof = proof, .arena = &arena, .is_summary = true};
    struct assay_joined joined;
    struct assay_joint joint;
    size_t count = 0;
    json_t *object = fmt_doc_object(doc);
    enum assay_err err = assay_proof_verdicts_on(
        proof, &assay_proof_claim(proof)->id, &verdicts, &count, &standing);

    system_arena_init(&arena, CLI_PROOF_BLOCK_SIZE);
    if (err == ASSAY_OK) {
        fmt_doc_put_id(doc, object, "id", ASSAY_ID_CLAIM, record->id.hash);
        fmt_doc_put_text(doc, object, "text", present_fields_gist(record));
        fmt_doc_put(doc, object, "standing",
                    present_standing_json(doc, &standing));
        err = assay_proof_joint(proof, &joined, &joint);
    }
    if (err == ASSAY_OK) {
        fmt_doc_put(doc, object, "joint_standing",
                    joined.has_too_many ? json_null()
                                        : present_joint_json(doc, &joint));
        err = put_check(doc, object, &reader);
    }
    if (err == ASSAY_E_LIMIT) {
        put_unweighed(doc, object, verdicts, count);
        err = ASSAY_OK;
    }
    fmt_doc_add(doc, claims, object);
    system_arena_clear(&arena);
    free(verdicts);
    return err;
}

static void put_checks(struct fmt_doc *doc, json_t *document,
                       struct checking *checking)
{
    json_t *files = json_null();

    if (checking->proof != NULL && checking->folder >= 0) {
        checking->files =
            cli_folder_check(checking->folder, checking->proof, NULL);
        files = fmt_doc_object(doc);
        fmt_doc_put_number(doc, files, "sound", checking->files.sound);
        fmt_doc_put_number(doc, files, "changed", checking->files.changed);
        fmt_doc_put_number(doc, files, "missing", checking->files.missing);
    }
    if (has_fault(checking)) {
        fmt_doc_put_bool(doc, document, "is_good", false);
    }
    cli_receipts_put(&checking->receipts, doc, document);
    fmt_doc_put(doc, document, "passages",
                cli_passages_json(doc, checking->proof, &checking->passages));
    fmt_doc_put(doc, document, "saved_files", files);
    fmt_doc_put(
        doc, document, "second_opinion",
        checking->opinion.first == NULL
            ? json_null()
            : cli_opinion_json(&checking->opinion, &checking->receipts, doc));
}

/* The proof is NULL where it was refused for the fault. */
static enum cli_exit print_json(struct checking *checking,
                                const struct assay_fault *fault,
                                enum assay_err why)
{
    const struct assay_proof *proof = checking->proof;
    struct fmt_doc doc = {false};
    json_t *document = fmt_doc_begin(&doc, "assay-verify-file/1");
    json_t *faults = fmt_doc_list(&doc);
    json_t *claims = fmt_doc_list(&doc);
    struct store_import_report report = {
        .refused = proof == NULL ? 1 : 0,
        .is_cut = why == ASSAY_E_TRUNCATED,
        .cut_offset = fault->offset,
    };
    struct cli_bodiless bodiless = {0, 0};
    enum assay_err err = ASSAY_OK;

    fmt_doc_put(&doc, document, "faults", faults);
    fmt_doc_put(&doc, document, "claims", claims);
    if (proof == NULL) {
        cli_verify_add_fault(&doc, faults, fault->offset, NULL, fault->rule);
    } else {
        report.records = assay_proof_record_count(proof);
        report.added = report.records;
        err = add_claim(&doc, claims, judged(checking));
    }
    if (proof != NULL && err == ASSAY_OK) {
        err = cli_bodiless_of_proof(proof, &bodiless);
    }
    if (err != ASSAY_OK) {
        json_decref(document);
        return cli_report_err("the proof", err, NULL);
    }
    cli_verify_put_report(&doc, document, "proof", &report);
    cli_bodiless_put(&doc, document, &bodiless);
    fmt_doc_put_id(&doc, document, "proof_of", ASSAY_ID_CLAIM,
                   proof == NULL ? NULL : assay_proof_claim(proof)->id.hash);
    fmt_doc_put_bool(&doc, document, "has_more_claims", false);
    put_checks(&doc, document, checking);
    return cli_doc_print(&doc, document);
}

/* Says why a proof was refused. */
static enum cli_exit tell_fault(const char *path, enum assay_err err,
                                const struct assay_fault *fault)
{
    if (err == ASSAY_E_TRUNCATED) {
        cli_report("%s is incomplete. Get the file again.", path);
    } else {
        cli_report("%s is not a valid proof, because it was changed or damaged "
                   "(at byte %zu: %s). Get the file again.",
                   path, fault->offset, fault->rule);
    }
    return CLI_NO;
}

/* Whether an error is the file's, not the system's. */
static bool is_of_file(enum assay_err err)
{
    return cli_exit_of(err) == CLI_REFUSED || err == ASSAY_E_EXISTS;
}

/* Checks what stands beside the records, and asks other rooms. */
static enum cli_exit check_more(struct checking *checking)
{
    checking->receipts.proof = checking->proof;
    checking->receipts.ca_file = cli_args_value(checking->args, "ca");
    const enum assay_err err = cli_receipts_check(&checking->receipts);

    if (err == ASSAY_E_NOT_FOUND) {
        cli_report("no certificate can be read from %s. Give --ca a file in "
                   "the PEM format.",
                   checking->receipts.ca_file);
        return CLI_REFUSED;
    }
    if (err != ASSAY_OK) {
        return cli_report_err("the receipts", err, NULL);
    }
    return cli_verify_asks(checking->args)
               ? cli_opinion_ask(&checking->opinion, checking->proof,
                                 checking->args)
               : CLI_DONE;
}

static enum cli_exit tell_sound(struct checking *checking, bool is_json)
{
    enum cli_exit code = check_more(checking);

    if (code == CLI_DONE && is_json) {
        code = print_json(checking, &(struct assay_fault){0, ""}, ASSAY_OK);
    } else if (code == CLI_DONE) {
        code = tell_people(checking);
    }
    if (code != CLI_DONE) {
        return code;
    }
    if (has_fault(checking)) {
        return CLI_NO;
    }
    return cli_verify_asks(checking->args)
               ? cli_opinion_exit(&checking->opinion)
               : CLI_DONE;
}

/* Leaves no proof after a failure. */
static enum assay_err open_proof(struct assay_bytes file,
                                 struct checking *checking,
                                 struct assay_fault *fault_out)
{
    enum assay_err err = assay_proof_open(file, &checking->proof, fault_out);

    if (err == ASSAY_OK) {
        err = assay_passages_check(checking->proof, &checking->passages,
                                   fault_out);
    }
    if (err != ASSAY_OK) {
        assay_proof_free(checking->proof);
        checking->proof = NULL;
    }
    return err;
}

static enum cli_exit verify_bytes(struct assay_bytes file,
                                  struct checking *checking, bool is_json)
{
    const char *path = cli_args_positional(checking->args, 0);
    struct assay_fault fault = {0, ""};
    struct assay_team_proof team;
    enum cli_exit code = CLI_NO;
    const enum assay_err err = open_proof(file, checking, &fault);

    if (err == ASSAY_OK) {
        code = tell_sound(checking, is_json);
    } else if (!is_of_file(err)) {
        code = cli_report_err(path, err, NULL);
    } else if (checking->folder < 0 && !checking->is_fetched &&
               assay_team_proof_open(file, &team) == ASSAY_OK) {
        code = cli_verify_team(&team, checking->args, is_json);
    } else if (is_json) {
        code = print_json(checking, &fault, err);
        code = code == CLI_DONE ? CLI_NO : code;
    } else {
        code = tell_fault(path, err, &fault);
    }
    cli_opinion_clear(&checking->opinion);
    cli_receipts_clear(&checking->receipts);
    assay_proof_free(checking->proof);
    assay_buffer_clear(&checking->passages.buffer);
    return code;
}

static enum cli_exit verify(int fd, struct checking *checking, bool is_json)
{
    uint8_t *bytes = NULL;
    size_t len = 0;
    const enum assay_err err = read_file(fd, &bytes, &len);

    cli_interrupt_release(); /* Nothing is made that would have to go. */
    if (err != ASSAY_OK) {
        return cli_report_err(cli_args_positional(checking->args, 0), err,
                              NULL);
    }
    const enum cli_exit code =
        verify_bytes((struct assay_bytes){bytes, len}, checking, is_json);

    free(bytes);
    return code;
}

enum cli_exit cli_verify_proof(int fd, const struct cli_args *args,
                               bool is_json, bool is_brief)
{
    return verify(
        fd,
        &(struct checking){.args = args, .folder = -1, .is_brief = is_brief},
        is_json);
}

enum cli_exit cli_verify_folder(int folder, const struct cli_args *args,
                                bool is_json)
{
    struct stat status;
    int fd = -1;

    if (system_files_open(folder, WEB_FOLDER_PROOF, &fd, &status) != ASSAY_OK) {
        return cli_proofs_verify(folder, args, is_json);
    }
    const enum cli_exit code =
        verify(fd, &(struct checking){.args = args, .folder = folder}, is_json);

    system_files_close(fd);
    return code;
}

enum cli_exit cli_verify_page(const struct fmt_claim_page *page,
                              const struct cli_args *args, bool is_json,
                              bool is_brief)
{
    struct checking checking = {
        .args = args, .folder = -1, .is_fetched = true, .is_brief = is_brief};
    struct cli_held_proof answer = {.proof = NULL};
    enum cli_exit code = cli_room_proof_of_page(
        page, cli_args_has(args, "allow-private"), &answer);

    if (code == CLI_DONE) {
        code =
            verify_bytes(assay_buffer_bytes(&answer.file), &checking, is_json);
    }
    if (answer.is_called_stale) {
        cli_note(
            "The room says that a verdict is stale: a source was withdrawn, or "
            "a newer copy of it lacks the quote. The claim's page says which.");
    }
    cli_room_proof_clear(&answer);
    return code;
}
