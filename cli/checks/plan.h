/* SPDX-License-Identifier: Apache-2.0 */
/*
 * plan.h - decides what becomes of each row (docs/archives.md, "Importing
 * again").
 */
#ifndef ASSAY_CLI_CHECKS_PLAN_H
#define ASSAY_CLI_CHECKS_PLAN_H

#include "job.h"

/* Makes the entries, gives each its fate, and counts them. Writes nothing, and
 * keeps nothing of the view. Errors go to the job's table. */
void cli_plan_make(struct cli_job *job, struct store_view *view);

#endif
