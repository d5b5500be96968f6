/* SPDX-License-Identifier: Apache-2.0 */
/*
 * judged.h - when a desk last weighed the evidence of a check
 * (docs/engineers/records.md section 9.8). Not installed.
 *
 * Every edit signs the verdict again, even one that only corrects the speaker.
 * Such a version is no answer to the retraction of a page.
 */
#ifndef ASSAY_PROTOCOL_RULES_JUDGED_H
#define ASSAY_PROTOCOL_RULES_JUDGED_H

#include "validity.h"

/* Finds the version that brought a verdict's judgement, which may be the
 * verdict itself. Errors are the view's and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err assay_judged_find(const struct assay_log_view *view,
                                 struct assay_validity *validity,
                                 const struct assay_record *verdict,
                                 struct assay_id *version_out);

#endif
