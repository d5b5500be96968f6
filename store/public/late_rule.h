/* SPDX-License-Identifier: Apache-2.0 */
/*
 * late_rule.h - which records are late for one signed removal (RECORDS 15.5).
 * Others ask late.h. Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_LATE_RULE_H
#define ASSAY_STORE_PUBLIC_LATE_RULE_H

#include "removal.h"
#include "visibility.h"

/* Makes the set, given all wordings of the removal's claim. Clear it in any
 * case. Failures are noted in the visibility. */
void store_late_rule_apply(struct store_visibility *visibility,
                           const struct store_lineage *wordings,
                           const struct store_removal *removal,
                           struct store_lsn_set *late_out);

#endif
