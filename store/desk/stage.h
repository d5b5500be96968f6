/* SPDX-License-Identifier: Apache-2.0 */
/*
 * stage.h - how far a record is on its way to being published. Errors are
 * the view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_DESK_STAGE_H
#define ASSAY_STORE_DESK_STAGE_H

#include "../view.h"

struct store_stage {
    const struct assay_authority *author; /* NULL only if it is dropped. */
    bool waits;       /* Its words are for the desk alone. */
    bool is_dropped;  /* It fell, or was retracted, erased or replaced. */
    bool is_replaced; /* Only the last of these. */
};

ASSAY_MUST_CHECK
enum assay_err store_stage_of(struct store_view *view,
                              const struct store_row *row,
                              struct store_stage *stage_out);

/* The same by id, with the record; ASSAY_E_NOT_FOUND. id may not lie in
 * *row_out. */
ASSAY_MUST_CHECK
enum assay_err store_stage_find(struct store_view *view,
                                const struct assay_id *id,
                                struct store_row *row_out,
                                struct store_stage *stage_out);

/* The sign-offs of a verdict that count, up to as many as it needs. */
struct store_approvals {
    const struct assay_authority *by[ASSAY_SIGNOFFS_MAX];
    size_t count;
    size_t lacking;
};

ASSAY_MUST_CHECK
enum assay_err store_stage_approvals(struct store_view *view,
                                     const struct assay_id *verdict,
                                     const struct assay_authority *author,
                                     struct store_approvals *approvals_out);

/* Whether somebody is among those who have signed off. */
bool store_approvals_have(const struct store_approvals *approvals,
                          const struct assay_authority *person);

#endif
