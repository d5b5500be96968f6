/* SPDX-License-Identifier: Apache-2.0 */
/*
 * summary.h - what an import has done, or would do.
 */
#ifndef ASSAY_CLI_ARCHIVES_SUMMARY_H
#define ASSAY_CLI_ARCHIVES_SUMMARY_H

#include "import_run.h"

/* One screen on standard output. */
void cli_summary_print(const struct cli_import *import, bool is_dry);

/* The files that gave no rows, with their reasons, on standard error. */
void cli_summary_files(const struct cli_import *import);

/* The same, and the first refused rows. Returns whether anything was refused.
 */
bool cli_summary_refusals(const struct cli_import *import);

/* All of it, with every row's remark. */
enum cli_exit cli_summary_json(const struct cli_import *import);

/* Names the changes that are left out, for an import that prints no summary. */
void cli_summary_left_out(const struct cli_import *import);

#endif
