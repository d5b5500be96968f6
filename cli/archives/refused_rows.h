/* SPDX-License-Identifier: Apache-2.0 */
/*
 * refused_rows.h - the refused rows of an import, as a sheet that can be
 * corrected and imported in turn.
 */
#ifndef ASSAY_CLI_ARCHIVES_REFUSED_ROWS_H
#define ASSAY_CLI_ARCHIVES_REFUSED_ROWS_H

#include "workflow/import/job.h"

/* Writes them to path. If that is NULL, the file is in the current folder, is
 * named after input, and replaces no other. Returns the path; NULL after a
 * failure, which was reported. */
const char *cli_refusals_save(struct import_job *job, const char *path,
                              const char *input);

#endif
