/* SPDX-License-Identifier: Apache-2.0 */
/*
 * claimreview.h - verdicts as schema.org's ClaimReview and DataFeed
 * (docs/fact-checkers/importing.md). Only current, published verdicts go out,
 * and only if the view gives their body and their claim's. Errors are the
 * view's and ASSAY_E_NOMEM. The caller frees the results.
 */
#ifndef ASSAY_WORKFLOW_EXPORT_CLAIMREVIEW_H
#define ASSAY_WORKFLOW_EXPORT_CLAIMREVIEW_H

#include "protocol/buffer.h"
#include "protocol/kinds/verdict.h"
#include "store/view.h"

#include <jansson.h>

/* The description of a feed that leaves damaged checks out. */
#define EXPORT_FEED_DAMAGED                                                    \
    "Some content is left out, because the stored copy is damaged."

/* A review's url is the first that there is of: url, the verdict's article, and
 * its claim's page in the room. Without any, the review has no url. */
struct export_review_address {
    const char *url;      /* Of the page that carries the markup; or NULL. */
    const char *room_url; /* Ends in a slash; or NULL. */
    bool is_for_readers;  /* As in struct workflow_check. */
};

/* ASSAY_E_NOT_FOUND for a record that doesn't go out. */
ASSAY_MUST_CHECK
enum assay_err export_claimreview(struct store_view *view,
                                  const struct assay_id *verdict,
                                  const struct export_review_address *address,
                                  json_t **review_out);

/* Adds markup as JSON in ASCII, with "<", ">" and "&" escaped so that it can
 * stand in a page; or as a whole script element. */
void export_claimreview_json(json_t *markup, struct assay_buffer *text);
void export_claimreview_script(json_t *markup, struct assay_buffer *html);

struct export_selection;

struct export_feed_page {
    const struct export_selection *selection; /* NULL: all. */
    const char *room_url;                     /* As above. */
    bool is_for_readers;                      /* Likewise. */
    size_t limit;                             /* Of verdicts; 0: all. */
    uint64_t after; /* 0, or next of the page before. */
    uint64_t next;  /* Out; 0 at the end. */
};

/* A team's verdicts, member by member, oldest first. Their list is the last
 * member, and is empty without a page. ASSAY_E_NOT_FOUND if the team is not
 * held. */
ASSAY_MUST_CHECK
enum assay_err export_datafeed(struct store_view *view,
                               const struct assay_id *team,
                               struct export_feed_page *page,
                               json_t **feed_out);

/* Records that a team has in the view. */
struct export_feed_records {
    const struct assay_id *team;
    const char *room_url; /* As above. */
    const uint64_t *lsns;
    size_t count;
};

/* The part of that list which comes from these records, for readers. */
ASSAY_MUST_CHECK
enum assay_err
export_datafeed_elements(struct store_view *view,
                         const struct export_feed_records *records,
                         json_t **list_out);

/* "Mostly false", for a desk that has no word of its own. */
struct assay_bytes export_plain_word(enum assay_rating rating,
                                     char word_out[ASSAY_NAME_MAX]);

#endif
