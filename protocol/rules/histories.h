/* SPDX-License-Identifier: Apache-2.0 */
/*
 * histories.h - two histories: one key has signed different verdicts on a
 * claim, on two branches of its log (docs/engineers/records.md section 14.4).
 * Not installed.
 */
#ifndef ASSAY_PROTOCOL_RULES_HISTORIES_H
#define ASSAY_PROTOCOL_RULES_HISTORIES_H

#include "logview.h"

/* Takes two published verdicts that stand. A proof shows two histories only
 * where both have the same seq. Errors are the view's and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err assay_histories_differ(const struct assay_log_view *view,
                                      const struct assay_record *a,
                                      const struct assay_record *b,
                                      bool *differ_out);

#endif
