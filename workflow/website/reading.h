/* SPDX-License-Identifier: Apache-2.0 */
/*
 * reading.h - what a page amounts to, as short hashes that tell whether it
 * has changed. For this subfolder only.
 */
#ifndef ASSAY_WORKFLOW_WEBSITE_READING_H
#define ASSAY_WORKFLOW_WEBSITE_READING_H

#include "../signed_article.h"
#include "ask.h"
#include "formats/tables/table.h"

struct website_reading {
    uint64_t print; /* Of the markup. 0: the page is damaged. */
    uint64_t published_s;
    struct workflow_age age;
    size_t review_count;
    bool has_own_review; /* One names the page as its address. */
    bool is_challenge;   /* It reads like a firewall's or maintenance page. */
    bool has_password;
    uint64_t title;
    uint64_t claim; /* Of its own first review. */
    /* The prints that released versions have stored leave these out: */
    uint64_t details; /* Speakers, citations and appearances; 0 for none. */
    uint64_t corrections;
    uint64_t links[FMT_TABLE_LINKS_MAX];
    size_t link_count;
    uint64_t extras; /* Both in one; never 0. */
    /* Titles, reasons, dates and languages, also those that come from the page
     * around the markup; never 0. */
    uint64_t texts;
};

uint64_t website_text_print(struct assay_bytes text);

/* Of a table with the one page at url. */
struct website_reading website_read_table(const struct fmt_table *table,
                                          struct assay_bytes url);

struct website_reading website_read_page(struct website_run *run,
                                         const struct website_answer *answer);

/* Whether a page has other notes of correction than before, or lacks a link. */
bool website_reading_takes_back(const struct website_reading *now,
                                const struct website_reading *before);

#endif
