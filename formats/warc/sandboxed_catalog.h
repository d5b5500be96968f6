/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sandboxed_catalog.h - unpacks and checks a web archive in the sandbox.
 *
 * The child is this program, started anew, so it has no keys or drafts. It gets
 * the archive and the reader's temporary file, and reports through a pipe:
 * progress and damage as they come, then where in the two files each document
 * lies. The parent takes the child for a stranger, and checks each message.
 * Where the system has no sandbox, the parent reads the archive itself.
 */
#ifndef ASSAY_FORMATS_WARC_SANDBOXED_CATALOG_H
#define ASSAY_FORMATS_WARC_SANDBOXED_CATALOG_H

#include "catalog.h"

/* Whether an archive begins like a WACZ file. */
bool fmt_catalog_is_zip(struct fmt_span file);

/* Fills and finishes an empty catalog from a whole WARC or WACZ file. The
 * errors of fmt_catalog_add and fmt_wacz_read. */
ASSAY_MUST_CHECK
enum assay_err fmt_sandboxed_catalog_read(struct fmt_catalog *catalog,
                                          struct fmt_span file);

#endif
