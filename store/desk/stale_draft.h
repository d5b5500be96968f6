/* SPDX-License-Identifier: Apache-2.0 */
/*
 * stale_draft.h - the one test before anything is published: is the version
 * that a draft builds on still the desk's last word? (RECORDS 12.14) Not
 * installed.
 *
 * A draft may wait for days, or come from a laptop that was apart. So nothing
 * is decided when it is written. Approving, publishing, scheduling, the node at
 * the scheduled hour and the lists of drafts all ask here. Readers never do:
 * their rules (protocol/rules/overtaken.h) are for what was published all the
 * same.
 *
 * A draft builds on up to three things, which are tested in this order: the
 * published verdict that it replaces, the published wording of its claim, and
 * the published sources of which it is or cites a version. A minor edit changes
 * no decision, so it makes a draft stale only if readers would get both.
 *
 * Errors are the view's and ASSAY_E_NOMEM.
 */
#ifndef ASSAY_STORE_DESK_STALE_DRAFT_H
#define ASSAY_STORE_DESK_STALE_DRAFT_H

#include "../lsn_set.h"
#include "stage.h"

/* What a draft has missed, the weightiest last. */
enum store_missed {
    STORE_MISSED_NOTHING,
    STORE_MISSED_CHANGE,     /* A correction, an update or a rewording. */
    STORE_MISSED_RETRACTION, /* Of the verdict. */
    STORE_MISSED_BLACKOUT,
    STORE_MISSED_REMOVAL /* Of the claim, so it can't be applied again. */
};

struct store_stale_draft {
    enum store_missed missed;
    bool lacks_minor_edit; /* It may go out, and overtakes that edit then. */
    /* The published versions that it builds on, whether it is stale or not: */
    bool has_verdict;
    struct assay_id verdict;
    bool has_wording;
    struct assay_id wording;
};

/* Tests one record of a team. It may be one of a plan, which is not stored. */
ASSAY_MUST_CHECK
enum assay_err store_stale_draft_of(struct store_view *view,
                                    const struct assay_id *team,
                                    const struct assay_record *draft,
                                    struct store_stale_draft *stale_out);

/* Only the answer; false after an error, which is noted in *err. */
bool store_is_stale_draft(struct store_view *view, const struct assay_id *team,
                          const struct assay_record *draft,
                          enum assay_err *err);

/* Whether a record still waits to be published or applied again. A wording does
 * even if another is current, unless that one was made from it. */
bool store_draft_is_open(struct store_view *view, const struct store_row *row,
                         const struct store_stage *stage);

/* Whether the next version of a record has its words. Only an update or a
 * correction with new reasons and a new headline has not. */
bool store_draft_repeats(const struct assay_record *next,
                         const struct assay_record *old);

/* Finds the first of some drafts that is stale; ASSAY_E_NOT_FOUND. Those after
 * fresh_lsn are being written, so they have missed nothing. */
ASSAY_MUST_CHECK
enum assay_err store_stale_draft_among(struct store_view *view,
                                       const struct assay_id *team,
                                       const struct store_lsn_set *drafts,
                                       uint64_t fresh_lsn,
                                       struct store_row *row_out);

#endif
