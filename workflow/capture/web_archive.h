/* SPDX-License-Identifier: Apache-2.0 */
/*
 * web_archive.h - chooses pages from a WARC or WACZ file, and keeps them.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_WEB_ARCHIVE_H
#define ASSAY_WORKFLOW_CAPTURE_WEB_ARCHIVE_H

#include "save_page.h"

/* Reads the regular file at fd, whichever of the two formats it has. Keeps the
 * page of --url, or all pages; with --all, every copy or every document. */
enum cli_exit capture_web_archive(const struct capture_keeper *keeper,
                                  const char *path, int fd);

#endif
