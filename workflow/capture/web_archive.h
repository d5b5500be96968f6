/* SPDX-License-Identifier: Apache-2.0 */
/*
 * web_archive.h - chooses pages from a WARC or WACZ file, and keeps them.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_WEB_ARCHIVE_H
#define ASSAY_WORKFLOW_CAPTURE_WEB_ARCHIVE_H

#include "save.h"

/* Reads the regular file at fd, whichever of the two formats it has. Saves the
 * page at said.url, or else all pages. */
enum capture_reason capture_web_archive(struct capture_job *job,
                                        const char *path, int fd);

#endif
