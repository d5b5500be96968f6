/* SPDX-License-Identifier: Apache-2.0 */
/*
 * archived_page.h - keeps one document of a web archive.
 */
#ifndef ASSAY_CLI_WEB_ARCHIVED_PAGE_H
#define ASSAY_CLI_WEB_ARCHIVED_PAGE_H

#include "../archive/catalog.h"
#include "fetch.h"
#include "keep.h"

/* An archive whose pages are being kept. */
struct cli_archived {
    const struct cli_keeper *keeper;
    const char *path;
    struct cli_catalog catalog;
    struct cli_visit visit; /* The redirects that led to the document. */
    bool takes_many;
    size_t kept_count;
};

/* Keeps the document, or prints the id under which the team has kept it before.
 * A damaged one is named, which is not a failure. */
enum cli_exit cli_archived_keep(struct cli_archived *archived,
                                const struct cli_entry *entry);

/* Reports why work on the archive ends. */
enum cli_exit cli_archived_report(const struct cli_archived *archived,
                                  enum assay_err err);

#endif
