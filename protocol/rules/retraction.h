/* SPDX-License-Identifier: Apache-2.0 */
/*
 * retraction.h - whether somebody who may has taken a record back.
 */
#ifndef ASSAY_PROTOCOL_RULES_RETRACTION_H
#define ASSAY_PROTOCOL_RULES_RETRACTION_H

#include "validity.h"

/* Whether a retraction is a black-out's: it only removes words. */
bool assay_retraction_blacks_out(const struct assay_record *retraction);

/* Whether the earlier wordings stay replaced despite a retraction. */
bool assay_retraction_still_replaces(const struct assay_record *retraction);

/*
 * Finds the retraction with the smallest id that counts for a record spoken
 * under of; a black-out's only if no other counts. A source's withdrawal goes
 * before an edit's retraction. For an overtaken version of a source, it is on
 * an earlier version. ASSAY_E_NOT_FOUND where there is none; other errors are
 * the view's and ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err assay_retraction_find(const struct assay_log_view *view,
                                     struct assay_validity *validity,
                                     const struct assay_record *record,
                                     const struct assay_authority *of,
                                     struct assay_record *retraction_out);

/* False if the record is public and the retraction is a supervised member's,
 * who can only discard drafts. The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err assay_retraction_reaches(const struct assay_log_view *view,
                                        struct assay_validity *validity,
                                        const struct assay_record *retraction,
                                        const struct assay_record *record,
                                        bool *reaches_out);

/* Whether one author may erase the reason of another's retraction. */
bool assay_retraction_may_erase_reason(const struct assay_authority *by,
                                       const struct assay_authority *of);

#endif
