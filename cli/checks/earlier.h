/* SPDX-License-Identifier: Apache-2.0 */
/*
 * earlier.h - which claims of an import were likely checked before.
 */
#ifndef ASSAY_CLI_CHECKS_EARLIER_H
#define ASSAY_CLI_CHECKS_EARLIER_H

#include "../context.h"
#include "job.h"

/* Compares the first new checks with the records up to last_lsn, and prints the
 * likely matches. It takes a moment at most, and is silent if it fails. */
void cli_earlier_show(struct cli_context *context, struct cli_job *job,
                      uint64_t last_lsn);

#endif
