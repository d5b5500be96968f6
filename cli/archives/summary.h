/* SPDX-License-Identifier: Apache-2.0 */
/*
 * summary.h - what an import has done, or would do.
 */
#ifndef ASSAY_CLI_ARCHIVES_SUMMARY_H
#define ASSAY_CLI_ARCHIVES_SUMMARY_H

#include "../write/signer.h"
#include "workflow/import/rating_tally.h"

struct cli_summary {
    struct import_job *job;
    struct import_tally tally;
    const struct cli_signer *signer;
    const char *name;     /* Of the file. */
    const char *map_path; /* Each of these may be NULL. */
    const char *refused_path;
    const struct assay_id *import;
    bool is_dry;
    bool waits; /* The checks are not published yet. */
};

/* One screen on standard output. */
void cli_summary_print(const struct cli_summary *summary);

/* The first refused rows with their reasons, on standard error. */
void cli_summary_refusals(const struct cli_summary *summary);

/* All of it, with every row's remark. */
enum cli_exit cli_summary_json(const struct cli_summary *summary);

#endif
