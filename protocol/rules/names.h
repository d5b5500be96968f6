/* SPDX-License-Identifier: Apache-2.0 */
/*
 * names.h - what a member is called, and who may take the name out
 * (docs/engineers/records.md section 12.4). Errors are the view's and
 * ASSAY_E_NOMEM.
 */
#ifndef ASSAY_PROTOCOL_RULES_NAMES_H
#define ASSAY_PROTOCOL_RULES_NAMES_H

#include "validity.h"

/* Finds the byline of a member; ASSAY_E_NOT_FOUND if there is none, or if it
 * was retracted. */
ASSAY_MUST_CHECK
enum assay_err assay_names_byline(const struct assay_log_view *view,
                                  struct assay_validity *validity,
                                  const struct assay_authority *member,
                                  struct assay_record *byline_out);

/* The name to show, borrowed from the view; none for a root, and where only the
 * role is known. */
ASSAY_MUST_CHECK
enum assay_err assay_names_of(const struct assay_log_view *view,
                              struct assay_validity *validity,
                              const struct assay_authority *member,
                              struct assay_bytes *name_out);

/* As assay_validity_may_retract, for erasing: a member record can lose its
 * body, though it can't be retracted. */
bool assay_may_erase(const struct assay_authority *by,
                     const struct assay_record *target,
                     const struct assay_authority *of);

#endif
