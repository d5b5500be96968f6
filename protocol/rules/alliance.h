/* SPDX-License-Identifier: Apache-2.0 */
/*
 * alliance.h - which roster of a team holds (docs/engineers/records.md section
 * 13).
 */
#ifndef ASSAY_PROTOCOL_RULES_ALLIANCE_H
#define ASSAY_PROTOCOL_RULES_ALLIANCE_H

#include "../kinds/roster.h"
#include "validity.h"

/* Borrows from the view. */
struct assay_alliance {
    struct assay_record record;
    struct assay_roster roster;
};

/* The alliance that a team keeps. ASSAY_E_NOT_FOUND if it keeps none, or the
 * team is not held; else the view's errors and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err assay_alliance_find(const struct assay_log_view *view,
                                   struct assay_validity *validity,
                                   const struct assay_id *keeper,
                                   struct assay_alliance *alliance_out);

#endif
