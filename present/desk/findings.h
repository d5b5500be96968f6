/* SPDX-License-Identifier: Apache-2.0 */
/*
 * findings.h - what the teams that a desk counts have found on its checks.
 */
#ifndef ASSAY_PRESENT_DESK_FINDINGS_H
#define ASSAY_PRESENT_DESK_FINDINGS_H

#include "desk.h"

struct present_finding {
    uint64_t arrived_lsn; /* Of the verdict, or of what published it. */
    uint64_t arrived_s;
    struct assay_id verdict;
    struct assay_id unmoved; /* That verdict at its article's first address. */
    struct assay_id claim;   /* The desk's. */
    bool contradicts;
    bool agrees; /* The desk has the very same rating. */
    bool has_own;
    struct assay_id own; /* The desk's verdict. */
};

typedef enum assay_err (*present_finding_fn)(
    void *context, const struct present_finding *finding);

/* Visits their current verdicts in any order, until a visit fails. */
enum assay_err present_findings_each(const struct present_desk *desk,
                                     present_finding_fn visit, void *context);

#endif
