/* SPDX-License-Identifier: Apache-2.0 */
/*
 * signed_pages.h - the team's checks by the page that they were signed from
 * (../signed_article.h), for the import of a website. The job's table has the
 * memory and the errors, and its room has the view.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_SIGNED_PAGES_H
#define ASSAY_WORKFLOW_IMPORT_SIGNED_PAGES_H

#include "job.h"

struct import_page {
    struct assay_bytes url; /* Lent by the view, unless it is fetched. */
    struct import_known *checks;
    size_t first_row; /* If it was fetched. */
    size_t row_count;
    const struct import_absence *absence; /* Or NULL. */
    struct import_page *moved_to; /* The fetched page that it leads to. */
    /* From a fetched page on, the pages that lead to it. */
    struct import_page *next_former;
    struct import_copy *copies; /* Those read; its checks often share one. */
};

/* Notes the check in job->held, which no other replaces. */
void import_pages_add(struct import_job *job, struct import_known *known);

/* A code for a question about a record, the same in each ledger of the desk. */
uint32_t import_signed_code(struct import_job *job, uint64_t lsn);

/* After the last: notes which pages are fetched, absent or redirected, and sets
 * job->spare_count. Does nothing for files. */
void import_pages_link(struct import_job *job);

/* Made if need be. NULL for no address, or if memory ran out. */
struct import_page *import_page_at(struct import_job *job,
                                   struct assay_bytes url);

/* The page that a row was fetched from. */
struct import_page *import_page_of(struct import_job *job,
                                   const struct fmt_row *row);

/* Notes that a page has become another address of a fetched one. */
void import_page_forward(struct import_page *from, struct import_page *to);

/* The row that a version of a check was signed from, as cells.h reads it in the
 * saved copy; NULL without a readable one. With is_bare, that of a copy without
 * markup, whose check somebody has typed. */
const struct import_entry *import_signed_row(struct import_job *job,
                                             const struct import_known *check,
                                             const struct assay_record *version,
                                             bool is_bare);

#endif
