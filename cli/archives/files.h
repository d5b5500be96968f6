/* SPDX-License-Identifier: Apache-2.0 */
/*
 * files.h - whole files, for imports and exports of checks.
 */
#ifndef ASSAY_CLI_ARCHIVES_FILES_H
#define ASSAY_CLI_ARCHIVES_FILES_H

#include "../command.h"
#include "protocol/buffer.h"

/* Says whether a file begins like one of records, and takes no byte from it.
 * Any other file may have checks. */
enum cli_exit cli_files_peek(int fd, const char *name, bool *has_records_out);

/* Reads up to the end. Whatever fails is reported, under the name. */
enum cli_exit cli_files_read(int fd, const char *name, size_t mib_max,
                             struct assay_buffer *bytes);

/* Replaces the file at path, or writes to standard output if path is NULL.
 * Whatever fails is reported. */
enum cli_exit cli_files_write(const char *path,
                              const struct assay_buffer *bytes);

#endif
