/* SPDX-License-Identifier: Apache-2.0 */
/*
 * articles.h - a takedown also covers the address of the check's article. If a
 * new check names that address, only an editor may publish it. Errors are the
 * view's and ASSAY_E_NOMEM.
 */
#ifndef ASSAY_WORKFLOW_PUBLISH_ARTICLES_H
#define ASSAY_WORKFLOW_PUBLISH_ARTICLES_H

#include "protocol/buffer.h"
#include "store/view.h"

#define PUBLISH_ARTICLE_REFUSAL                                                \
    "This is the article of a check that is taken down, so only an editor "    \
    "can publish it. Ask an editor."

/* Set the view, and clear keys at the end. They are read at the first question
 * about a team. */
struct publish_articles {
    struct store_view *view;
    struct assay_id team;
    struct assay_buffer keys;
};

/* ASSAY_OK if the record is a verdict with the article of a check that this
 * team has taken down; else ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err publish_articles_find(struct publish_articles *articles,
                                     const struct assay_id *team,
                                     const struct assay_record *record);

/* ASSAY_E_AUTH if, in the records after an LSN, somebody who is no editor
 * publishes a new check with such an article. */
ASSAY_MUST_CHECK
enum assay_err publish_articles_guard(struct store_view *view,
                                      uint64_t after_lsn);

#endif
