/* SPDX-License-Identifier: Apache-2.0 */
/*
 * import_file.h - the command import, for a file of fact checks.
 */
#ifndef ASSAY_CLI_ARCHIVES_IMPORT_FILE_H
#define ASSAY_CLI_ARCHIVES_IMPORT_FILE_H

#include "../context.h"

/* fd is the open file that the first argument names. */
enum cli_exit cli_import_file(struct cli_context *context,
                              const struct cli_args *args, int fd);

#endif
