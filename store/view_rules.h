/* SPDX-License-Identifier: Apache-2.0 */
/*
 * view_rules.h - what the rules say of a grant in a view. Not installed.
 */
#ifndef ASSAY_STORE_VIEW_RULES_H
#define ASSAY_STORE_VIEW_RULES_H

#include "log.h"

/* Whether new records may be signed under an authority, which may be NULL. */
static inline bool
store_authority_may_sign(const struct assay_authority *authority)
{
    return authority != NULL && authority->is_in_force && !authority->is_ended;
}

/* assay_validity_authority with the view's validity. Borrows from the view. */
ASSAY_MUST_CHECK
enum assay_err
store_view_authority(struct store_view *view, const struct assay_id *grant,
                     const struct assay_authority **authority_out);

/* As store_log_next_of, for the grants under which records may be signed. */
ASSAY_MUST_CHECK
enum assay_err store_view_next_signer(
    struct store_view *view, const struct store_log_query *query,
    uint64_t *after_log_lsn, const struct assay_authority **signer_out);

#endif
