/* SPDX-License-Identifier: Apache-2.0 */
/*
 * check_text.h - proposed checks, as readers will see them.
 */
#ifndef ASSAY_CLI_ARCHIVES_CHECK_TEXT_H
#define ASSAY_CLI_ARCHIVES_CHECK_TEXT_H

#include "../terminal/term.h"
#include "workflow/import/job.h"

/* Adds at most len_max bytes of a cell. A look that keeps texts gets as much as
 * a record can hold. */
void cli_check_put_cell(struct cli_term *term, struct import_job *job,
                        struct assay_bytes text, size_t len_max);

/* Writes each as a branch below the paragraph before. */
void cli_checks_put(struct cli_term *term, struct import_job *job,
                    const struct import_entry *const *entries, size_t count);

/* A date of a check with the month's name; the table keeps it. */
const char *cli_checks_day(struct fmt_table *table, struct assay_bytes date);

/* One check, from where the line stands. Its place is its row or page. */
void cli_check_put(struct cli_term *term, struct import_job *job,
                   const struct import_entry *entry, bool has_place);

#endif
