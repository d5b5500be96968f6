/* SPDX-License-Identifier: Apache-2.0 */
/*
 * supervision.h - keeps a member without the right to publish from publishing
 * all the same (docs/engineers/records.md section 12.7).
 *
 * A writer marks such a member's records as drafts. But the member's own node
 * may run an older or an altered program, so every ledger treats the records as
 * drafts whether they are marked or not. The member's grant turns this on, and
 * older grants don't: what was published under them stays as it is. Errors are
 * the view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_PROTOCOL_RULES_SUPERVISION_H
#define ASSAY_PROTOCOL_RULES_SUPERVISION_H

#include "validity.h"

/* Whether records of a kind speak for the desk. All do, also unknown ones, but
 * for a member's own name and node, and the list of an import. */
bool assay_supervision_covers_kind(uint64_t kind);

/* Whether a record needs somebody else to publish it. */
ASSAY_MUST_CHECK
enum assay_err assay_supervision_covers(const struct assay_log_view *view,
                                        struct assay_validity *validity,
                                        const struct assay_record *record,
                                        bool *covers_out);

#endif
