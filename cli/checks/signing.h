/* SPDX-License-Identifier: Apache-2.0 */
/*
 * signing.h - writes the records of an import's new and changed checks.
 */
#ifndef ASSAY_CLI_CHECKS_SIGNING_H
#define ASSAY_CLI_CHECKS_SIGNING_H

#include "job.h"
#include "pen.h"

/* Half of a wide batch, so that approving or taking back fits into one, too. */
#define CLI_IMPORT_RECORDS_MAX (STORE_WIDE_BATCH_RECORDS_MAX / 2)

/* At most how many records the plan needs. */
size_t cli_signing_count(const struct cli_job *job);

/* Returns the id of the import record. The plan was made in the pen's batch,
 * and has something to write. Failures go to the pen. */
struct assay_id cli_signing_write(struct cli_job *job, struct cli_pen *pen);

#endif
