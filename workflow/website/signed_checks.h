/* SPDX-License-Identifier: Apache-2.0 */
/*
 * signed_checks.h - what the team has signed from each article. The table
 * signed is only an index into the ledger (../signed_article.h). Have no view
 * open. For this subfolder only.
 */
#ifndef ASSAY_WORKFLOW_WEBSITE_SIGNED_CHECKS_H
#define ASSAY_WORKFLOW_WEBSITE_SIGNED_CHECKS_H

#include "reading.h"

/* Indexes the verdicts that have come since the last visit. Their articles are
 * read in turn from then on, also if no list names them. */
void website_signed_update(struct website_run *run);

/* Empties the index, so that the next visit makes it again. */
void website_signed_forget(struct website *site);

struct website_signed {
    size_t check_count; /* Neither withdrawn nor replaced. */
    bool may_withdraw;  /* One of them would be asked about if the page went. */
    bool was_withdrawn; /* All were withdrawn because it had gone. */
    bool has_moved;     /* All were replaced by checks of other pages. */
    /* Of those with a saved copy, compared with today's page: */
    size_t copy_count;
    size_t readable_count;
    size_t same_count;   /* The markup and the texts are the same. */
    bool has_same_texts; /* In any copy; see struct website_reading. */
    bool had_markup;
    bool is_newer; /* One is newer than the page. */
    bool has_same_title;
    bool is_taken_back; /* See website_reading_takes_back. */
    bool may_have_lost; /* Something that any version's copy has. */
};

/* Reads the copies only if page is not NULL. */
struct website_signed website_signed_of(struct website_run *run,
                                        uint64_t article,
                                        const struct website_reading *page);

/* An article that this visit has not read, and from which the claim with this
 * print was signed; or 0. */
uint64_t website_signed_twin(struct website_run *run, uint64_t claim);

#endif
