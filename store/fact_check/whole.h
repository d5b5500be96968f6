/* SPDX-License-Identifier: Apache-2.0 */
/*
 * whole.h - a claim that a team has split, and its parts. Lists and the inbox
 * have such a claim once, and an act on it concerns the parts. Not installed.
 */
#ifndef ASSAY_STORE_FACT_CHECK_WHOLE_H
#define ASSAY_STORE_FACT_CHECK_WHOLE_H

#include "belonging.h"
#include "wordings.h"

struct store_whole_query {
    struct assay_id team;       /* Only its links count, */
    enum store_scope reader;    /* and for the desk also its drafts. */
    struct store_filter filter; /* The links and claims that may be followed. */
};

/* Finds the outermost claim that a claim is a part of, in its current wording.
 * Of several links, the first counts. Without any, and where links lead into a
 * circle, the result is the current wording of the claim itself. The errors of
 * store_wordings_find. */
ASSAY_MUST_CHECK
enum assay_err store_whole_find(struct store_view *view,
                                const struct store_whole_query *query,
                                const struct assay_id *claim,
                                struct assay_id *whole_out);

struct store_part_query {
    struct assay_id team;
    /* Another whole stays unless it is withdrawn or erased. For a takedown it
     * must not be a draft or down either, and for hiding not hidden either. */
    enum store_purpose purpose;
    const struct assay_id *keep; /* Parts that stay, in any wording. */
    size_t keep_count;
    bool has_former; /* Also those whose link is retracted. */
};

struct store_part {
    struct assay_id id; /* The newest wording that is published, if any is. */
    bool is_draft;
    bool is_foreign; /* It is another team's. */
    bool is_kept;
    bool is_shared; /* It is also a part of a claim that stays. */
};

struct store_part_list {
    struct store_part *items;
    size_t count;
};

/* Lists the parts of all wordings of a claim, and the parts of the team's own
 * parts, each once. Those that are withdrawn or erased are among them, but no
 * other team's drafts. Any other record has none. Free the items in any case.
 * The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_whole_list_parts(struct store_view *view,
                                      const struct store_part_query *query,
                                      const struct assay_id *claim,
                                      struct store_part_list *parts_out);

/* Finds the claim whose takedown holds a team's draft back, because the draft
 * is a part of it that no editor has kept (RECORDS 15.2). False for any other
 * record, and after an error, which the view keeps. */
bool store_whole_holds_back(struct store_view *view,
                            const struct assay_id *team,
                            const struct assay_record *draft,
                            struct assay_id *whole_out);

/* Finds the speaker of a claim's newest wording: for STORE_FOR_PUBLIC the
 * newest that is published, if any is. False unless that wording is live. The
 * view lends the name, which may be none. */
bool store_whole_speaker(struct store_view *view, const struct assay_id *claim,
                         enum store_scope reader,
                         struct assay_bytes *speaker_out);

/* Whether an act on the whole may take a part along. */
static inline bool store_part_goes_along(const struct store_part *part)
{
    return !part->is_foreign && !part->is_kept && !part->is_shared;
}

#endif
