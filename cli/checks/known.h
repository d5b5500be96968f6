/* SPDX-License-Identifier: Apache-2.0 */
/*
 * known.h - what the ledger has already: the checks of the team that signs, and
 * the verdicts of the teams that count. Errors go to the job's table.
 */
#ifndef ASSAY_CLI_CHECKS_KNOWN_H
#define ASSAY_CLI_CHECKS_KNOWN_H

#include "job.h"

/* Puts the known checks into the job's slots. */
void cli_known_find(struct cli_job *job, struct store_view *view);

/* The newest with a key; the others follow by next. */
struct cli_known *cli_known_first(const struct cli_job *job,
                                  const struct assay_id *key);

/* Reads one into job->held; false after an error. */
bool cli_known_read(struct cli_job *job, struct store_view *view,
                    const struct cli_known *known);

/* Whether the check in job->held came from the file that is imported now. */
bool cli_known_is_from_file(struct cli_job *job, struct store_view *view,
                            const struct cli_known *known);

/* Whether a check came in before, and its words were erased since. */
bool cli_known_is_erased(struct cli_job *job, struct store_view *view,
                         const struct assay_id *key);

enum cli_source_state {
    CLI_SOURCE_NEW,
    CLI_SOURCE_HELD,
    CLI_SOURCE_DRAFT, /* A colleague's: citing it would publish its note. */
    CLI_SOURCE_GONE   /* Withdrawn or erased: it stays out. */
};

/* Looks for the source with an address among those of a claim. */
enum cli_source_state cli_known_source(struct cli_job *job,
                                       struct store_view *view,
                                       const struct assay_id *claim,
                                       struct assay_bytes url,
                                       struct assay_id *id_out);

#endif
