/* SPDX-License-Identifier: Apache-2.0 */
/*
 * wacz.h - reads a WACZ file: a ZIP file with WARC files, a list of pages, and
 * the hashes of both in datapackage.json.
 */
#ifndef ASSAY_CLI_ARCHIVE_WACZ_H
#define ASSAY_CLI_ARCHIVE_WACZ_H

#include "catalog.h"

/* The most that datapackage.json or a line of the list of pages may have. JSON
 * takes many times its size in memory. */
#define CLI_WACZ_JSON_MAX ((size_t)4 * 1024 * 1024)

/* Adds the members that match their hashes to the catalog, and names the
 * others. ASSAY_E_MALFORMED if the file is no ZIP file; the errors of
 * cli_catalog_add. */
ASSAY_MUST_CHECK
enum assay_err cli_wacz_read(struct cli_catalog *catalog, struct cli_span file);

#endif
