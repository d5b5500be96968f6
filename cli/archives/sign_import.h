/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sign_import.h - writes the records of an import's new and changed checks.
 */
#ifndef ASSAY_CLI_ARCHIVES_SIGN_IMPORT_H
#define ASSAY_CLI_ARCHIVES_SIGN_IMPORT_H

#include "batch_signer.h"
#include "workflow/import/job.h"

/* Half of a wide batch, so that approving or taking back fits into one, too. */
#define CLI_IMPORT_RECORDS_MAX (STORE_WIDE_BATCH_RECORDS_MAX / 2)

/* At most how many records the plan needs. */
size_t cli_signing_count(const struct import_job *job);

/* Returns the id of the import record. The plan was made in the writer's batch,
 * and has something to write. Failures go to the writer. */
struct assay_id cli_signing_write(struct import_job *job,
                                  struct cli_batch_signer *writer);

/* Before that: leaves the marks of the rows that are not signed
 * (last_signed.h). */
void cli_signing_remember(struct import_job *job,
                          struct cli_batch_signer *writer);

#endif
