/* SPDX-License-Identifier: Apache-2.0 */
/*
 * verify.h - the three things that assay verify verifies: a record, a file of
 * records, a whole ledger. Each says its steps on standard output, for people
 * or as JSON (docs/engineers/json.md).
 */
#ifndef ASSAY_CLI_VERIFY_VERIFY_H
#define ASSAY_CLI_VERIFY_VERIFY_H

#include "../context.h"
#include "../terminal/term.h"
#include "formats/text/json_writer.h"
#include "store/transfer/transfer.h"

/* Faults that are told one by one as JSON; all are counted. */
#define CLI_VERIFY_FAULTS_MAX 1000

enum cli_step { CLI_STEP_GOOD, CLI_STEP_BAD, CLI_STEP_UNKNOWN };

/* For programs: static, stable. */
const char *cli_step_name(enum cli_step step);

/* Begins a paragraph with the mark of a step; the caller adds words of its own
 * and ends it. */
void cli_verify_mark(struct cli_term *term, enum cli_step step);

/* A paragraph that counts something, in the words for one or for many; none
 * where there is nothing. */
void cli_verify_count(struct cli_term *term, enum cli_step step, uint64_t count,
                      const char *one, const char *many);

/* Of a file: adds a fault; puts what it is ("proof", "record", "ledger") and
 * what became of its records. */
void cli_verify_add_fault(struct fmt_doc *doc, json_t *faults, uint64_t offset,
                          const struct assay_id *id, const char *sentence);
void cli_verify_put_report(struct fmt_doc *doc, json_t *document,
                           const char *kind,
                           const struct store_import_report *report);

/* Puts the members that only a claim's proof fills, as empty ones. */
void cli_verify_put_no_extras(struct fmt_doc *doc, json_t *document);

/* CLI_DONE where everything about the record is right and it stands. */
enum cli_exit cli_verify_record(struct store_view *view,
                                const struct assay_id *id, bool is_json);

/* The argument: a file of records, a proof or its folder, without any ledger
 * but one that is made for it and removed, whatever interrupts. CLI_DONE where
 * all of it is whole and verifies. */
enum cli_exit cli_verify_file(const struct cli_args *args, uint64_t now_s,
                              bool is_json);

/* Every record of the ledger. CLI_DONE where each is what was signed; that
 * some were revoked since is no fault. */
enum cli_exit cli_verify_all(struct store_view *view, bool is_json);

#endif
