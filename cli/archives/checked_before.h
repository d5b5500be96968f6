/* SPDX-License-Identifier: Apache-2.0 */
/*
 * checked_before.h - which claims of an import were likely checked before.
 */
#ifndef ASSAY_CLI_ARCHIVES_CHECKED_BEFORE_H
#define ASSAY_CLI_ARCHIVES_CHECKED_BEFORE_H

#include "../context.h"
#include "workflow/import/job.h"

/* Compares the first new checks with the records up to last_lsn, and prints the
 * likely matches. It takes a moment at most, and is silent if it fails. */
void cli_earlier_show(struct cli_context *context, struct import_job *job,
                      uint64_t last_lsn);

#endif
