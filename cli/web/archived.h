/* SPDX-License-Identifier: Apache-2.0 */
/*
 * archived.h - chooses pages from a WARC or WACZ file, and keeps them.
 */
#ifndef ASSAY_CLI_WEB_ARCHIVED_H
#define ASSAY_CLI_WEB_ARCHIVED_H

#include "keep.h"

/* Reads the regular file at fd, whichever of the two formats it has. Keeps the
 * page of --url, or all pages; with --all, every copy or every document. */
enum cli_exit cli_archived_capture(const struct cli_keeper *keeper,
                                   const char *path, int fd);

#endif
