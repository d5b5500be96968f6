/* SPDX-License-Identifier: Apache-2.0 */
/*
 * decisions.h - which of a desk's signed decisions are in force: takedowns,
 * ended partnerships and moves (docs/engineers/records.md section 15).
 *
 * A decision acts by its envelope, and holds until an editor undoes that very
 * record. So no clock and no order of arrival plays a part, and if one editor
 * takes a check down while another shows it again, it stays down. Errors are
 * the view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_PROTOCOL_RULES_DECISIONS_H
#define ASSAY_PROTOCOL_RULES_DECISIONS_H

#include "validity.h"

/* Set kind and on, and leave the rest zero. */
struct assay_decision {
    enum assay_kind kind;
    struct assay_id on;
    uint64_t cursor;
    struct assay_record record;
    const struct assay_authority *by; /* Of any team. */
};

/* Finds the author of a decision; ASSAY_E_NOT_FOUND unless it is in force. */
ASSAY_MUST_CHECK
enum assay_err assay_decision_author(const struct assay_log_view *view,
                                     struct assay_validity *validity,
                                     const struct assay_record *record,
                                     const struct assay_authority **by_out);

/* Moves to the next decision in force of that kind on that record.
 * ASSAY_E_NOT_FOUND at the end. */
ASSAY_MUST_CHECK
enum assay_err assay_decision_next(const struct assay_log_view *view,
                                   struct assay_validity *validity,
                                   struct assay_decision *decision);

#endif
