/* SPDX-License-Identifier: Apache-2.0 */
/*
 * wacz.h - reads a WACZ file: a ZIP file with WARC files, a list of pages, and
 * the hashes of both in datapackage.json.
 */
#ifndef ASSAY_FORMATS_WARC_WACZ_H
#define ASSAY_FORMATS_WARC_WACZ_H

#include "catalog.h"

/* The most that datapackage.json or a line of the list of pages may have. JSON
 * takes many times its size in memory. */
#define FMT_WACZ_JSON_MAX ((size_t)4 * 1024 * 1024)

/* Adds the members that match their hashes to the catalog, and names the
 * others. ASSAY_E_MALFORMED if the file is no ZIP file; the errors of
 * fmt_catalog_add. */
ASSAY_MUST_CHECK
enum assay_err fmt_wacz_read(struct fmt_catalog *catalog, struct fmt_span file);

#endif
