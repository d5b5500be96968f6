/* SPDX-License-Identifier: Apache-2.0 */
/*
 * omitted.h - teams of which a room shows less than all (assay room omit,
 * assay room show --only), when that choice goes to another ledger.
 *
 * A desk takes it along as the hiding of the team, with a value that says what
 * may still be shown. So it counts only in that desk's room, and a program that
 * knows no limits hides more, never less. Errors are the view's. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_OMITTED_H
#define ASSAY_STORE_TEAMS_OMITTED_H

#include "choices.h"

#define STORE_LIMIT_SIZE 2
#define STORE_LIMIT_NONE (STORE_SHOWS_VERDICTS | STORE_SHOWS_OBJECTIONS)

/* Whether a hiding is such a limit. No reason begins with a zero. */
static inline bool
store_decision_is_limit(const struct store_decision *decision)
{
    return decision->value.len == STORE_LIMIT_SIZE &&
           decision->value.data[0] == 0;
}

/* The bits of STORE_LIMIT_NONE that a choice about a team leaves. */
uint8_t store_omitted_of_choice(const struct store_choice *choice);

/* Clears the bits of *shows that a desk has brought a limit for, unless this
 * ledger's operator has chosen since. */
ASSAY_MUST_CHECK
enum assay_err store_omitted_apply(struct store_view *view,
                                   const struct assay_id *desk,
                                   const struct assay_id *team,
                                   unsigned *shows);

/* Follows a later choice about a team from a copy of this ledger, as far as it
 * shows less. */
ASSAY_MUST_CHECK
enum assay_err store_omitted_take(struct store_batch *batch,
                                  const struct store_choice *theirs);

#endif
