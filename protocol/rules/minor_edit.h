/* SPDX-License-Identifier: Apache-2.0 */
/*
 * minor_edit.h - edits that a desk has marked as minor
 * (docs/engineers/records.md section 12.12). Not installed.
 *
 * Only a person can tell a slip of the pen from another meaning. But a changed
 * rating, speaker or number is never minor, so writers refuse the mark, and
 * readers who can compare both versions ignore it.
 */
#ifndef ASSAY_PROTOCOL_RULES_MINOR_EDIT_H
#define ASSAY_PROTOCOL_RULES_MINOR_EDIT_H

#include "../kinds/claim.h"
#include "../kinds/source.h"
#include "validity.h"

/* Each gives the name of a field that makes the edit more than minor; or NULL.
 */
const char *assay_minor_claim_obstacle(const struct assay_claim *now,
                                       const struct assay_claim *then);
const char *assay_minor_verdict_obstacle(const struct assay_verdict *now,
                                         const struct assay_verdict *then);
const char *assay_minor_source_obstacle(const struct assay_source *now,
                                        const struct assay_source *then);

/* Whether a claim calls itself a minor edit of another, and their texts, if
 * both can be read, allow that. */
bool assay_minor_is_wording_of(const struct assay_record *claim,
                               const struct assay_record *earlier);

/* Finds the version of which a verdict is a minor edit, whether the two were
 * public or not. ASSAY_E_NOT_FOUND, the view's errors and ASSAY_E_NOMEM;
 * *earlier_out is then undefined. */
ASSAY_MUST_CHECK
enum assay_err assay_minor_edit_of(const struct assay_log_view *view,
                                   struct assay_validity *validity,
                                   const struct assay_record *verdict,
                                   struct assay_record *earlier_out);

#endif
