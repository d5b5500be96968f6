/* SPDX-License-Identifier: Apache-2.0 */
/*
 * waiting_changes.h - tells the inbox what an import has left waiting.
 */
#ifndef ASSAY_CLI_ARCHIVES_WAITING_CHANGES_H
#define ASSAY_CLI_ARCHIVES_WAITING_CHANGES_H

#include "import_run.h"

/* After an import that is no dry run. Reports a failure. */
enum cli_exit cli_waiting_changes_save(const struct cli_import *import,
                                       const struct cli_args *args);

#endif
