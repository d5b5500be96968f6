/* SPDX-License-Identifier: Apache-2.0 */
/*
 * signed_article.h - the page of a desk's website that a verdict was signed
 * from.
 *
 * The ledger is the only memory of this, so it survives a restore and a move. A
 * verdict from a website cites a saved copy of its page, and a correction by
 * hand has the copy of the version before it. Any other verdict belongs to the
 * page at its own address.
 */
#ifndef ASSAY_WORKFLOW_SIGNED_ARTICLE_H
#define ASSAY_WORKFLOW_SIGNED_ARTICLE_H

#include "formats/tables/table.h"
#include "protocol/kinds/capture.h"
#include "store/chain/item.h"

/* Retractions are recognised by these reasons and ASSAY_ARTICLE_GONE, so they
 * must not change. */
#define WORKFLOW_ARTICLE_GONE_EARLIER                                          \
    "This is an earlier version of a check that has left the desk's website."
#define WORKFLOW_ROW_WITHDRAWN                                                 \
    "The desk's archive marks this check as withdrawn."
#define WORKFLOW_ARTICLE_UNCITED "The desk's article no longer cites it."

/* The versions of a check whose copies are searched for what a page has lost.
 */
#define WORKFLOW_ARTICLE_VERSIONS_MAX 32

/* Borrows from the view. */
struct workflow_article {
    struct assay_bytes url; /* None if the verdict has no page. */
    bool has_copy;
    struct assay_capture copy;
    struct assay_id copy_id;
    uint64_t source_lsn; /* Of the source with the copy; or 0. */
};

/* Records that can't be read count as missing. */
struct workflow_article workflow_article_of(struct store_view *view,
                                            const struct assay_record *verdict);

/* The same from a source; without a copy if it is any other record. */
struct workflow_article workflow_article_in(struct store_view *view,
                                            const struct assay_id *source);

/* Steps through the readable verdicts that one supersedes. Begin with 0. */
bool workflow_article_next_version(struct store_view *view,
                                   const struct assay_record *verdict,
                                   size_t *index, struct store_row *row_out,
                                   struct assay_verdict *body_out);

/* Replaces a verdict by the version just before it. False if there is none. */
bool workflow_article_step_back(struct store_view *view,
                                struct store_row *verdict);

/* Adds the rows of the copy, as today's reader finds them. False if its bytes
 * can't be had. */
bool workflow_article_read(struct store_view *view,
                           const struct workflow_article *article,
                           struct fmt_table *table);

/* What tells the age of a copy. The times are 0 where they are not known. */
struct workflow_age {
    uint64_t stated_s;   /* The time of modification in the page itself, */
    uint64_t modified_s; /* and in the server's answer. */
    uint64_t sent_s;     /* When it left the server, perhaps for a cache. */
};

struct workflow_age workflow_age_of_head(struct assay_bytes head,
                                         uint64_t fetched_s);

/* By the last answer in a saved WARC file. */
struct workflow_age workflow_age_of_warc(struct store_view *view,
                                         const struct assay_capture *warc);

/* By the answer that was saved with an article's copy. */
struct workflow_age workflow_age_of_copy(struct store_view *view,
                                         const struct workflow_article *article,
                                         uint64_t stated_s);

/* The first time that both have, and in which they differ, decides. */
bool workflow_age_is_older(struct workflow_age a, struct workflow_age b);

/* Whether a record was retracted for one of the reasons above. */
bool workflow_article_has_dropped(const struct store_item *item);

#endif
