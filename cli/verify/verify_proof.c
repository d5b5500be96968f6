/* SPDX-License-Identifier: Apache-2.0 */
#include "verify_proof.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "../render/json.h"
#include "../report.h"
#include "bodiless.h"
#include "formats/text/display.h"
#include "store/transfer/transfer.h"
#include "verify.h"
#include "web/json/chain.h"
#include "web/json/fields.h"

/* ["assay-records", 2 */
static const char head[] = "\x82\x6d"
                           "assay-records\x02";
#define HEAD_LEN (sizeof(head) - 1)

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
             "stolen key may be missing. To see the current state in a ledger "
             "that has the claim: assay chain %s",
             id);
    cli_end(term);
}

static enum cli_exit tell_people(const struct assay_proof *proof)
{
    struct cli_bodiless bodiless;
    struct cli_term term;
    enum assay_err err = cli_bodiless_of_proof(proof, &bodiless);

    if (err != ASSAY_OK) {
        return cli_report_err("the proof", err, NULL);
    }
    cli_term_open(&term, stdout, NULL);
    write_counts(&term, proof, &bodiless);
    err = cli_proof_tell(&term, proof);
    write_limits(&term, proof);
    cli_term_close(&term);
    return err == ASSAY_OK ? cli_report_output()
                           : cli_report_err("the proof", err, NULL);
}

static json_t *verdict_of(struct fmt_doc *doc,
                          const struct assay_proof_verdict *verdict)
{
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_id(doc, object, "id", ASSAY_ID_VERDICT,
                   verdict->finding.id.hash);
    fmt_doc_put_word(doc, object, "rating",
                     assay_rating_name(verdict->finding.rating));
    fmt_doc_put_text(doc, object, "word", verdict->word);
    fmt_doc_put_id(doc, object, "team", ASSAY_ID_TEAM,
                   verdict->finding.team.hash);
    fmt_doc_put_text(doc, object, "team_name", verdict->item.team_name);
    fmt_doc_put_bool(doc, object, "is_under_review",
                     verdict->item.review.is_open);
    return object;
}

/* The claim as a file of records gives it, too. */
static enum assay_err add_claim(struct fmt_doc *doc, json_t *claims,
                                const struct assay_proof *proof)
{
    const struct assay_record *record = assay_proof_claim(proof);
    struct assay_proof_verdict *verdicts = NULL;
    struct assay_standing_result standing;
    struct assay_joined joined;
    struct assay_joint joint;
    size_t count = 0;
    json_t *object = fmt_doc_object(doc);
    json_t *list = fmt_doc_list(doc);
    enum assay_err err =
        assay_proof_verdicts(proof, &verdicts, &count, &standing);

    if (err == ASSAY_OK) {
        fmt_doc_put_id(doc, object, "id", ASSAY_ID_CLAIM, record->id.hash);
        fmt_doc_put_text(doc, object, "text", web_fields_gist(record));
        fmt_doc_put(doc, object, "standing", web_standing_json(doc, &standing));
        err = assay_proof_joint(proof, &joined, &joint);
    }
    if (err == ASSAY_OK) {
        fmt_doc_put(doc, object, "joint_standing",
                    joined.has_too_many ? json_null()
                                        : web_joint_json(doc, &joint));
    }
    for (size_t i = 0; i < count; i++) {
        if (verdicts[i].finding.is_current) {
            fmt_doc_add(doc, list, verdict_of(doc, &verdicts[i]));
        }
    }
    fmt_doc_put(doc, object, "verdicts", list);
    fmt_doc_add(doc, claims, object);
    free(verdicts);
    return err;
}

/* proof is NULL where it was refused for the fault. */
static enum cli_exit print_json(const struct assay_proof *proof,
                                const struct assay_fault *fault,
                                enum assay_err why)
{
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
        err = add_claim(&doc, claims, proof);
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

enum cli_exit cli_verify_proof(int fd, const char *path, bool is_json)
{
    struct assay_proof *proof = NULL;
    struct assay_fault fault = {0, ""};
    uint8_t *bytes = NULL;
    size_t len = 0;
    enum cli_exit code = CLI_NO;
    enum assay_err err = read_file(fd, &bytes, &len);

    if (err == ASSAY_OK) {
        err =
            assay_proof_open((struct assay_bytes){bytes, len}, &proof, &fault);
    }
    if (err != ASSAY_OK && !is_of_file(err)) {
        code = cli_report_err(path, err, NULL);
    } else if (is_json) {
        enum cli_exit printed = print_json(proof, &fault, err);

        code = printed != CLI_DONE || err == ASSAY_OK ? printed : CLI_NO;
    } else {
        code = err == ASSAY_OK ? tell_people(proof)
                               : tell_fault(path, err, &fault);
    }
    assay_proof_free(proof);
    free(bytes);
    return code;
}
