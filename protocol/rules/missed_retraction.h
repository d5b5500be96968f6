/* SPDX-License-Identifier: Apache-2.0 */
/*
 * missed_retraction.h - a source's next version must not undo a decision about
 * the version before it (docs/engineers/records.md section 12.13). Not
 * installed; retraction.h answers with it.
 *
 * Whoever publishes a source's next version retracts the old one in the same
 * write, and refuses if it is retracted already. So a second retraction of the
 * old one, from another log, was signed on a node that was apart. It is part of
 * a colleague's edit if that log has also published a next version, and a
 * withdrawal otherwise. The rule reads only envelopes.
 */
#ifndef ASSAY_PROTOCOL_RULES_MISSED_RETRACTION_H
#define ASSAY_PROTOCOL_RULES_MISSED_RETRACTION_H

#include "validity.h"

/* Whether a retraction withdraws a record that was spoken under of. */
typedef enum assay_err (*assay_withdraws_fn)(
    const struct assay_log_view *view, struct assay_validity *validity,
    const struct assay_record *retraction, const struct assay_record *record,
    const struct assay_authority *of, bool *counts_out);

/* Finds the retraction of an earlier version that a source has missed.
 * ASSAY_E_NOT_FOUND if there is none; the view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err assay_missed_retraction_find(const struct assay_log_view *view,
                                            struct assay_validity *validity,
                                            const struct assay_record *source,
                                            const struct assay_authority *of,
                                            assay_withdraws_fn withdraws,
                                            struct assay_record *missed_out);

/* Replaces a source's retraction by its withdrawal with the smallest id, if it
 * has one. Readers then get that reason, and not that of an edit. */
ASSAY_MUST_CHECK
enum assay_err assay_missed_retraction_prefer(const struct assay_log_view *view,
                                              struct assay_validity *validity,
                                              const struct assay_record *source,
                                              const struct assay_authority *of,
                                              assay_withdraws_fn withdraws,
                                              struct assay_record *retraction);

#endif
