/* SPDX-License-Identifier: Apache-2.0 */
/*
 * archived_page.h - keeps one document of a web archive.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_ARCHIVED_PAGE_H
#define ASSAY_WORKFLOW_CAPTURE_ARCHIVED_PAGE_H

#include "fetch.h"
#include "formats/warc/catalog.h"
#include "save.h"

/* Follows Assay's name in the tool of such a document's capture. */
#define CAPTURE_FROM_ARCHIVE " from a web archive"

/* An archive whose pages are being kept. */
struct capture_archived {
    struct capture_job *job;
    const char *path;
    struct fmt_catalog catalog;
    struct capture_visit visit; /* The redirects that led to the document. */
    bool takes_many;
    size_t saved_count;
};

/* Saves the document, unless the team has saved it before.
 * A damaged one is named, which is not a failure. */
enum capture_reason capture_archived_save(struct capture_archived *archived,
                                          const struct fmt_entry *entry);

/* Fails the job with an error, or with the reader's refusal. */
enum capture_reason
capture_archived_fail(const struct capture_archived *archived,
                      enum assay_err err);

#endif
