/* SPDX-License-Identifier: Apache-2.0 */
/*
 * warc_gzip.h - unpacks a WARC file that is packed with gzip, as a whole or
 * record by record.
 */
#ifndef ASSAY_CLI_ARCHIVE_WARC_GZIP_H
#define ASSAY_CLI_ARCHIVE_WARC_GZIP_H

#include "intake.h"

/* Adds the sound members to the intake's spool, and names the damaged ones.
 * Fails with the errors of the intake and of reading. */
ASSAY_MUST_CHECK
enum assay_err cli_warc_gunzip(struct cli_intake *intake,
                               struct cli_window *file);

#endif
