/* SPDX-License-Identifier: Apache-2.0 */
/*
 * archived_page.h - keeps one document of a web archive.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_ARCHIVED_PAGE_H
#define ASSAY_WORKFLOW_CAPTURE_ARCHIVED_PAGE_H

#include "fetch.h"
#include "formats/warc/catalog.h"
#include "save_page.h"

/* An archive whose pages are being kept. */
struct capture_archived {
    const struct capture_keeper *keeper;
    const char *path;
    struct fmt_catalog catalog;
    struct capture_visit visit; /* The redirects that led to the document. */
    bool takes_many;
    size_t kept_count;
};

/* Keeps the document, or prints the id under which the team has kept it before.
 * A damaged one is named, which is not a failure. */
enum cli_exit capture_archived_keep(struct capture_archived *archived,
                                    const struct fmt_entry *entry);

/* Reports why work on the archive ends. */
enum cli_exit capture_archived_report(const struct capture_archived *archived,
                                      enum assay_err err);

#endif
