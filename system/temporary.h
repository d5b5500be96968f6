/* SPDX-License-Identifier: Apache-2.0 */
/*
 * temporary.h - private files and folders under $TMPDIR, else /tmp.
 */
#ifndef ASSAY_SYSTEM_TEMPORARY_H
#define ASSAY_SYSTEM_TEMPORARY_H

#include "protocol/err.h"

#include <stdio.h>

/* The folder that has them, for a message or a library. Not to be freed. */
const char *system_temporary_parent(void);

/* Makes the folder assay-PURPOSE.XXXXXX with mode 0700. The caller frees its
 * path. ASSAY_E_NOMEM, ASSAY_E_IO. */
ASSAY_MUST_CHECK
enum assay_err system_temporary_folder(const char *purpose, char **path_out);

/* The same at a path that ends with XXXXXX, which it fills in. ASSAY_E_IO. */
ASSAY_MUST_CHECK
enum assay_err system_temporary_folder_at(char *path);

/* Removes a folder with all that is in it. ASSAY_E_IO if something is left. */
ASSAY_MUST_CHECK
enum assay_err system_temporary_remove(const char *dir);

/* Opens the new file assay-PURPOSE.XXXXXX with mode 0600. The caller removes
 * it, and frees its path. ASSAY_E_NOMEM, ASSAY_E_IO. */
ASSAY_MUST_CHECK
enum assay_err system_temporary_named_file(const char *purpose, int *fd_out,
                                           char **path_out);

/* Opens a file that is gone once it is closed. ASSAY_E_NOMEM, ASSAY_E_IO. */
ASSAY_MUST_CHECK
enum assay_err system_temporary_file(int *fd_out);

/* The same as a stream for reading and writing. */
ASSAY_MUST_CHECK
enum assay_err system_temporary_stream(FILE **file_out);

#endif
