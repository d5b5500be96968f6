/* SPDX-License-Identifier: Apache-2.0 */
/*
 * team_name.h - what a team calls itself now.
 */
#ifndef ASSAY_PROTOCOL_RULES_TEAM_NAME_H
#define ASSAY_PROTOCOL_RULES_TEAM_NAME_H

#include "validity.h"

/*
 * The name in the last standing profile that has one, else in the founding
 * record; the view lends it. *from_out, which may be NULL, is the record that
 * says so. ASSAY_E_NOT_FOUND where neither is held, ASSAY_E_AUTH where team is
 * not a founding record's id; other errors are the view's and ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err assay_team_name(const struct assay_log_view *view,
                               struct assay_validity *validity,
                               const struct assay_id *team,
                               struct assay_bytes *name_out,
                               struct assay_id *from_out);

#endif
