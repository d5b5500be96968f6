/* SPDX-License-Identifier: Apache-2.0 */
/*
 * repeats.h - rows of one file that are the same check.
 */
#ifndef ASSAY_CLI_CHECKS_REPEATS_H
#define ASSAY_CLI_CHECKS_REPEATS_H

#include "job.h"

/* Leaves at most one row of each check new, whatever order the rows are in: the
 * latest. If the latest rows disagree on the rating, they are refused. */
void cli_repeats_settle(struct cli_job *job);

#endif
