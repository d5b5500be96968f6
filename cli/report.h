/* SPDX-License-Identifier: Apache-2.0 */
/*
 * report.h - says on standard error what was wrong, where, and what to do.
 */
#ifndef ASSAY_CLI_REPORT_H
#define ASSAY_CLI_REPORT_H

#include "command.h"
#include "protocol/err.h"
#include "protocol/id.h"

/* "assay: " and a sentence made from format; control characters in what is
 * filled in are made harmless. Wrapped where standard error is a terminal, but
 * for a command to copy. */
__attribute__((format(printf, 1, 2))) void cli_report(const char *format, ...);

/* The same for an error code: what (for instance a path), the code's phrase,
 * the fault's rule where there is one (may be NULL), and advice where the code
 * has one. Returns the exit code that fits. Where it is standard output that
 * has failed, as cli_report_output. */
enum cli_exit cli_report_err(const char *what, enum assay_err err,
                             const struct assay_fault *fault);

/* Writes what waits for standard output. CLI_UNREAD, and nothing is said, where
 * whoever read it has gone, as "head" does; CLI_ENVIRONMENT where it cannot be
 * written for another reason, which is said. */
enum cli_exit cli_report_output(void);

/* Says of one record of a file where it is and why it was refused: the hook
 * that an import calls (store/transfer/transfer.h). context is not used. */
void cli_report_refused(void *context, uint64_t offset,
                        const struct assay_id *id, enum assay_err err,
                        const char *rule);

/* Names the damaged records that a command has met, if there are any. */
struct store_damaged;
void cli_report_damaged(const struct store_damaged *damaged);

/* The exit code of an error. */
enum cli_exit cli_exit_of(enum assay_err err);

/* A note that is not an error, on standard error. */
__attribute__((format(printf, 1, 2))) void cli_note(const char *format, ...);

#endif
