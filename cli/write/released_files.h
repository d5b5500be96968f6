/* SPDX-License-Identifier: Apache-2.0 */
/*
 * released_files.h - keeps an act from publishing a chat that a signed draft
 * names whole. A chat goes out only by its own id.
 */
#ifndef ASSAY_CLI_WRITE_RELEASED_FILES_H
#define ASSAY_CLI_WRITE_RELEASED_FILES_H

#include "../context.h"
#include "store/acts/begin.h"

/* Looks at what the act has released so far. CLI_REFUSED for such a file. */
enum cli_exit cli_released_files_check(struct cli_context *context,
                                       struct store_act *act);

#endif
