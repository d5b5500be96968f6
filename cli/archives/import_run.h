/* SPDX-License-Identifier: Apache-2.0 */
/*
 * import_run.h - an import of fact checks from its inputs to the signature: the
 * same for the command line and for the desk app. Whatever fails is reported.
 */
#ifndef ASSAY_CLI_ARCHIVES_IMPORT_RUN_H
#define ASSAY_CLI_ARCHIVES_IMPORT_RUN_H

#include "../write/signer.h"
#include "inputs.h"
#include "map_file.h"
#include "workflow/import/preview.h"

struct cli_import {
    struct cli_context *context;
    struct import_job *job;
    struct cli_inputs inputs;
    struct cli_map_file map_file;
    struct cli_signer signer;
    /* Once there is a plan: */
    struct import_tally tally;
    struct import_preview preview;
    bool waits;          /* The checks are not published yet. */
    uint64_t before_lsn; /* The last record before the import. */
    bool is_written;
    struct assay_id id;
    const char *refused_path; /* Or NULL. */
};

/* Clear it in any case. */
enum cli_exit cli_import_init(struct cli_import *import,
                              struct cli_context *context);
void cli_import_clear(struct cli_import *import);

/* After reading: the table's first error. */
enum cli_exit cli_import_outcome(const struct cli_import *import);

/* The field that no column has though a check needs it, or for the app
 * "encoding"; else NULL. */
const char *cli_import_lacks(const struct cli_import *import);

/* With the signer chosen: makes the checks public as soon as they are signed.
 */
enum cli_exit cli_import_publish_at_once(struct cli_import *import);

/* Makes the plan, in place of an earlier one. */
enum cli_exit cli_import_plan(struct cli_import *import);

/* Makes it again, and signs it with a signer that is unlocked. */
enum cli_exit cli_import_sign(struct cli_import *import);

#endif
