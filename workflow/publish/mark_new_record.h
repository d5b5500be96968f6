/* SPDX-License-Identifier: Apache-2.0 */
/*
 * mark_new_record.h - decides whether a new record is public at once, or a
 * draft.
 */
#ifndef ASSAY_WORKFLOW_PUBLISH_MARK_NEW_RECORD_H
#define ASSAY_WORKFLOW_PUBLISH_MARK_NEW_RECORD_H

#include "store/write/author.h"

struct publish_author {
    struct assay_id team;
    bool makes_drafts; /* Of claims, sources, captures and verdicts. */
    bool may_replace;  /* The record needs a sign-off, or is about to be
                          published. */
    bool needs_editor; /* The author has no right to publish. */
};

enum publish_mark {
    PUBLISH_MARK_PUBLIC,
    PUBLISH_MARK_PUBLIC_CHECK, /* Public, and a part of a check. */
    PUBLISH_MARK_DRAFT,
    /* The record must not be signed: */
    PUBLISH_MARK_NEEDS_EDITOR,
    PUBLISH_MARK_UNDOES_PUBLISHING,
    PUBLISH_MARK_REPLACES_PUBLIC, /* A draft's envelope alone would do that. */
    PUBLISH_MARK_NAMES_TOO_MANY
};

/* Adds held-for to an unsigned record if it is a draft, released-by for other
 * teams' records that it names, a verdict's earlier versions, and the removals
 * that the author knows of. The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK enum assay_err
publish_mark(struct store_view *view, const struct publish_author *author,
             struct store_draft *record, enum publish_mark *mark_out);

#endif
