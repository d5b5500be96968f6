/* SPDX-License-Identifier: Apache-2.0 */
/*
 * endorsement.h - what an endorsement is worth as a sign-off of a verdict.
 */
#ifndef ASSAY_PROTOCOL_RULES_ENDORSEMENT_H
#define ASSAY_PROTOCOL_RULES_ENDORSEMENT_H

#include "standing.h"

/*
 * Says who endorses, whether that stands and whether it was retracted; the rest
 * is assay_standing_signoffs's. author speaks in the verdict, or is NULL where
 * that is not known. Errors are the view's and ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err assay_endorsement_judge(const struct assay_log_view *view,
                                       struct assay_validity *validity,
                                       const struct assay_record *endorsement,
                                       const struct assay_authority *author,
                                       struct assay_signoff *signoff_out);

/* How many sign-offs a verdict has. Errors as above. */
ASSAY_MUST_CHECK
enum assay_err assay_endorsement_count(const struct assay_log_view *view,
                                       struct assay_validity *validity,
                                       const struct assay_id *verdict,
                                       const struct assay_authority *author,
                                       size_t *count_out);

#endif
