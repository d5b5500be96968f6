/* SPDX-License-Identifier: Apache-2.0 */
/*
 * mark_new_record.h - decides whether a new record is public at once, or a
 * draft.
 */
#ifndef ASSAY_STORE_PUBLISH_MARK_NEW_RECORD_H
#define ASSAY_STORE_PUBLISH_MARK_NEW_RECORD_H

#include "../write/author.h"

struct store_mark_author {
    struct assay_id team;
    bool makes_drafts; /* Of claims, sources, captures and verdicts. */
    bool may_replace;  /* The record needs a sign-off, or is about to be
                          published. */
    bool needs_editor; /* The author has no right to publish. */
};

enum store_marking {
    STORE_MARKED_PUBLIC,
    STORE_MARKED_PUBLIC_CHECK, /* Public, and a part of a check. */
    STORE_MARKED_DRAFT,
    /* The record must not be signed: */
    STORE_MARKED_NEEDS_EDITOR,
    STORE_MARKED_UNDOES_PUBLISHING,
    STORE_MARKED_REPLACES_PUBLIC, /* A draft's envelope alone would do that. */
    STORE_MARKED_NAMES_TOO_MANY
};

/* Adds held-for to an unsigned record if it is a draft, released-by for other
 * teams' records that it names, a verdict's earlier versions, and the versions
 * and removals that the author knows of. The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK enum assay_err
store_mark_new_record(struct store_view *view,
                      const struct store_mark_author *author,
                      struct store_draft *record, enum store_marking *mark_out);

#endif
