/* SPDX-License-Identifier: Apache-2.0 */
/*
 * removal.h - the retraction that stands for the removal of a whole check, of a
 * rating or of words, and says what its signer had seen (RECORDS 15.5). late.h
 * judges the rest. Errors are the view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_REMOVAL_H
#define ASSAY_STORE_PUBLIC_REMOVAL_H

#include "../chain/wordings.h"
#include "../lsn_set.h"
#include "../write/author.h"
#include "protocol/buffer.h"

enum store_removal_reach {
    STORE_REMOVES_CHECK,
    STORE_REMOVES_RATING,
    STORE_REMOVES_WORDS
};

/* Begin with zeros. */
struct store_removal {
    uint64_t lsn;
    struct store_row row;
    struct assay_id claim;
    struct assay_id team;
    enum store_removal_reach reach;
};

/* Moves to the next removal in force that names a claim, or is signed under a
 * grant. ASSAY_E_NOT_FOUND at the end. */
ASSAY_MUST_CHECK
enum assay_err store_removal_next(struct store_view *view,
                                  const struct assay_id *claim_or_grant,
                                  struct store_removal *removal);

/* ASSAY_E_NOT_FOUND only if a team, or with NULL any team, has no removal. It
 * takes a look-up for each log, and reads no record. */
ASSAY_MUST_CHECK
enum assay_err store_removal_may_exist(struct store_view *view,
                                       const struct assay_id *team);

/* Finds the claim that a record is, or is ultimately on. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_removal_claim_of(struct store_view *view,
                                      const struct assay_id *id,
                                      struct assay_id *claim_out);

/* Makes the set of a team's records among some wordings, their links and all
 * that is on them. Clear it in any case. */
ASSAY_MUST_CHECK
enum assay_err store_removal_gather(struct store_view *view,
                                    const struct store_lineage *wordings,
                                    const struct assay_id *team,
                                    struct store_lsn_set *set_out);

/* Adds a record's id to an array, unless the record is behind one of its ids in
 * its log. Add the newest records first. */
ASSAY_MUST_CHECK
enum assay_err store_removal_add_tip(struct store_view *view,
                                     const struct assay_record *record,
                                     struct assay_buffer *tips);

/* Makes an unsigned retraction the removal of a claim's check or of a verdict.
 * It stays as it is for other subjects, for a draft of a published check, and
 * unless an editor signs. */
ASSAY_MUST_CHECK
enum assay_err store_removal_mark(struct store_view *view,
                                  const struct assay_authority *by,
                                  const struct assay_id *subject,
                                  struct store_draft *retraction);

/* Names the team's removals of the checks that an unsigned record bears on. For
 * signers with the right to publish. */
ASSAY_MUST_CHECK
enum assay_err store_removal_acknowledge(struct store_view *view,
                                         const struct assay_id *team,
                                         struct store_draft *record);

#endif
